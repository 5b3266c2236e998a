package io.kha.internal.checks;

import io.kha.internal.model.Draft;
import io.kha.internal.releases.Architecture;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.IoErrors;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.SecretRule;
import io.kha.internal.util.Shown;
import io.kha.internal.util.YesNo;
import io.kha.transport.Engine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Checks the names of the image repository and of mirrors, and that image archives exist. */
final class ImageCheck implements Check {
    private static final String DOCKER_HUB = "docker.io";

    /** Ends of names of archives that kha does not read, to what unpacks them. */
    private static final Map<String, String> PACKED =
            Map.of(".tar.zst", "unzstd", ".tar.xz", "unxz", ".tar.bz2", "bunzip2");

    @Override
    public void check(Draft draft, Findings findings) {
        draft.images()
                .repository()
                .filter(r -> !NameForms.repository(r))
                .ifPresent(r -> findings.error(
                        "images.repository",
                        Shown.quoted(r) + " is not a repository name",
                        NameForms.REPOSITORY_REMEDY));
        draft.images()
                .repository()
                .filter(YesNo::declines)
                .ifPresent(r -> findings.error(
                        "images.repository",
                        Shown.quoted(r) + " would be used as the name of a registry, and does not turn the setting off",
                        KeyEdits.remove("the setting to use Kubernetes' own registry")));
        int i = 0;
        for (Path path : draft.images().archives()) {
            var where = "images.archives[" + i++ + "]";
            Paths.exists(where, path, findings);
            Architecture.all(path).stream()
                    .filter(each -> Files.isDirectory(each) && Files.isReadable(each))
                    .forEach(folder -> leftOut(where, folder, findings));
        }
        draft.images().mirrors().forEach((registry, addresses) -> mirrors(registry, addresses, draft, findings));
    }

    private static void mirrors(String registry, List<String> addresses, Draft draft, Findings findings) {
        var where = "images.mirror";
        var path = where + "." + Shown.plain(registry);
        var docker = draft.effectiveRuntime().filter(runtime -> runtime.engine() == Engine.DOCKER);
        if (!NameForms.registry(registry)) {
            findings.error(
                    where,
                    Shown.quoted(registry) + " is not the name of a registry",
                    "write the name as in images, without https:// and without a path, for example docker.io");
        } else if (registry.endsWith("." + DOCKER_HUB) || registry.equals("hub.docker.com")) {
            findings.error(
                    where,
                    "images of Docker Hub have the registry docker.io, not " + registry,
                    KeyEdits.rename(path, "docker.io"));
        } else if (docker.isPresent() && !registry.equals(DOCKER_HUB)) {
            findings.error(
                    where,
                    "Docker has mirrors only for docker.io, not for " + registry,
                    KeyEdits.remove("this mirror", path)
                            .and(Remedies.manual(", and use the mirror's host in the image names ("
                                    + findings.syntax(Remedy.REPOSITORY) + " for the Kubernetes images)"))
                            .or("or use ", Remedy.CONTAINERD.as("containerd")));
        }
        for (var address : addresses) {
            if (address.contains("@")) { // the part before the @ may have a password
                findings.error(
                        where,
                        "the address of a mirror contains a user name",
                        "remove the credentials from the address, and set them with "
                                + findings.syntax(Remedy.REGISTRY_LOGIN));
            } else if (!NameForms.web(address)) {
                findings.error(
                        where,
                        Shown.quoted(SecretRule.masked(address)) + " is not an http or https address without a query",
                        Corrections.web(
                                addresses.size() == 1 ? path : path + "[" + addresses.indexOf(address) + "]", address));
            } else if (docker.isPresent() && address.indexOf('/', address.indexOf("//") + 2) > 0) {
                findings.error(
                        where,
                        "Docker does not support a mirror with a path: " + Shown.plain(address),
                        "use a mirror with a dedicated host name, or use containerd");
            }
        }
    }

    /** A folder may hold other archives too: one that is not read is no error, and none that was unpacked beside itself is told of. */
    private static void leftOut(String where, Path folder, Findings findings) {
        try (var files = Files.list(folder)) {
            for (var file : files.sorted().toList()) {
                PACKED.forEach((end, unpack) -> {
                    var name = file.getFileName().toString();
                    var unpacked = name.replaceFirst("\\.[^.]*$", "");
                    if (name.endsWith(end) && !Files.exists(folder.resolve(unpacked))) {
                        findings.warning(
                                where,
                                file + " is left out: it is compressed in a way that kha does not read",
                                "unpack it with `" + unpack + " " + file + "`");
                    }
                });
                if (file.getFileName().toString().matches("[^.].*\\.(tar|tar\\.gz|tgz)")
                        && Files.isRegularFile(file)
                        && !isArchive(file)) {
                    findings.warning(
                            where,
                            file + " is left out: it is "
                                    + (!Files.isReadable(file)
                                            ? "not readable"
                                            : Files.size(file) == 0 ? "empty" : "not a tar archive"),
                            "save or download the archive again");
                }
            }
        } catch (IOException e) {
            findings.error(where, "cannot list " + folder + ": " + IoErrors.reason(e), "let this user read it");
        }
    }

    /** Whether a file begins as tar or gzip do, and not as the page that a failed download leaves. */
    private static boolean isArchive(Path file) throws IOException {
        if (!Files.isReadable(file)) {
            return false;
        }
        try (var in = Files.newInputStream(file)) {
            var head = new String(in.readNBytes(262), StandardCharsets.ISO_8859_1);
            return head.startsWith("\u001f\u008b") || head.startsWith("ustar", 257);
        }
    }
}
