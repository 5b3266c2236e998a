package io.kha.internal.model;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * A manifest, read or downloaded when the definition named it: a plan and its apply have the same text.
 *
 * @param source the file or the URL; empty for a given text
 * @param text empty if it could not be had
 * @param trouble why it could not be had or is no manifest; else empty
 */
public record GivenManifest(String source, String text, String trouble) {
    private static final int LIMIT = ManifestShape.LONGEST;
    private static final int CONNECT = 10_000;
    private static final int READ = 30_000;

    /** A text. It ends with a line end, by which a definition tells it from the name of a file. */
    public static GivenManifest of(String text) {
        if (Objects.requireNonNull(text, "manifest").length() > LIMIT) {
            return new GivenManifest("", "", "the manifest has more than " + LIMIT + " characters");
        }
        var whole = GivenText.unmarked(text.endsWith("\n") ? text : text + "\n");
        return new GivenManifest("", whole, ManifestShape.trouble(whole));
    }

    public static GivenManifest read(Path file) {
        var given = GivenFile.read(Objects.requireNonNull(file, "manifest"), LIMIT);
        return of(file.toAbsolutePath().toString(), given.bytes(), given.trouble());
    }

    /** Downloads one by http or https. */
    public static GivenManifest download(URI url) {
        var source = Objects.requireNonNull(url, "manifest").toString();
        if (!source.matches("(?i)https?://[^/]+.*")) {
            return new GivenManifest(source, "", "not an http or https URL: " + source);
        }
        try {
            var connection = (HttpURLConnection) url.toURL().openConnection();
            connection.setConnectTimeout(CONNECT);
            connection.setReadTimeout(READ);
            int status = connection.getResponseCode();
            if (status != HttpURLConnection.HTTP_OK) {
                return new GivenManifest(source, "", source + " answered " + status);
            }
            try (var in = connection.getInputStream()) {
                var bytes = in.readNBytes(LIMIT + 1);
                return bytes.length > LIMIT
                        ? new GivenManifest(source, "", source + " has more than " + (LIMIT >> 20) + " MiB")
                        : of(source, bytes, "");
            }
        } catch (IOException | IllegalArgumentException e) {
            return new GivenManifest(source, "", "cannot download " + source + " (" + e + ")");
        }
    }

    private static GivenManifest of(String source, byte[] bytes, String trouble) {
        var unreadable =
                trouble.isEmpty() ? GivenText.trouble(bytes).map("the manifest's "::concat) : Optional.of(trouble);
        if (unreadable.isPresent()) {
            return new GivenManifest(source, "", unreadable.get());
        }
        var text = GivenText.of(bytes);
        return new GivenManifest(source, text, ManifestShape.trouble(text));
    }
}
