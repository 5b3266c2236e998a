package io.kha.internal.download;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.util.Shown;
import java.util.Optional;
import java.util.regex.Pattern;

/** The name of an image, completed as {@code ParseDockerRef} of distribution/reference does: a digest wins over a tag. */
public record Reference(String registry, String repository, String tag, Optional<String> digest) {
    private static final String WORD = "[a-z0-9]++(?:(?:__|[._]|-++)[a-z0-9]++)*+";
    private static final Pattern REGISTRY =
            Pattern.compile("(?:[A-Za-z0-9][A-Za-z0-9.-]*+|\\[[\\p{XDigit}:]++])(?::\\d{1,5})?");
    private static final Pattern REST =
            Pattern.compile("(" + WORD + "(?:/" + WORD + ")*+)(?::(\\w[\\w.-]{0,127}))?(?:@(sha256:[0-9a-f]{64}))?");

    /** Throws a {@link KhaException} for what is no such name. */
    public static Reference of(String image) {
        var first = image.substring(0, Math.max(0, image.indexOf('/')));
        var named = first.contains(".") || first.contains(":") || first.equals("localhost");
        var rest = REST.matcher(named ? image.substring(first.length() + 1) : image);
        if (image.length() > 512 || (named && !REGISTRY.matcher(first).matches()) || !rest.matches()) {
            throw ErrorCode.INVALID_DEFINITION.exception(
                    Shown.quoted(image) + " is not the name of an image",
                    "give one such as"
                            + " registry.example.org/team/app:1.2 or registry.example.org/team/app@sha256:..");
        }
        var registry = named && !first.equals("index.docker.io") ? first : "docker.io";
        var official = registry.equals("docker.io") && !rest.group(1).contains("/");
        return new Reference(
                registry,
                (official ? "library/" : "") + rest.group(1),
                rest.group(2) == null ? "latest" : rest.group(2),
                Optional.ofNullable(rest.group(3)));
    }

    /** What follows the repository. */
    String version() {
        return digest.map("@"::concat).orElse(":" + tag);
    }

    @Override
    public String toString() {
        return registry + "/" + repository + version();
    }
}
