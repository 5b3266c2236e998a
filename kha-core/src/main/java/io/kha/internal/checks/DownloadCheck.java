package io.kha.internal.checks;

import io.kha.Downloads;
import io.kha.Secret;
import io.kha.Setting;
import io.kha.internal.model.Draft;
import io.kha.internal.releases.Artifact;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.userfiles.GivenManifest;
import io.kha.internal.userfiles.ReadErrors;
import io.kha.internal.util.Logins;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.SecretRule;
import io.kha.internal.util.Shown;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the settings of downloads. No message repeats what may be a password. */
final class DownloadCheck implements Check {
    private static final String WHERE = "downloads";

    @Override
    public void check(Draft draft, Findings findings) {
        var downloads = draft.downloads();
        if (downloads == null) {
            return;
        }
        if (draft.version().filter(version -> !Artifacts.existFor(version)).isPresent()) {
            findings.error(
                    WHERE,
                    "kha downloads binaries only for Kubernetes 1.24 and later",
                    KeyEdits.remove("downloads").and(Remedies.manual(", and name the source of the binaries")));
        }
        downloads.mirror().ifPresent(address -> address(WHERE + ".mirror", address, findings));
        downloads.sites().forEach((site, address) -> {
            if (Artifact.SITES.contains(site)) {
                address(WHERE + ".sites." + site, address, findings);
            } else {
                findings.error(
                        WHERE + ".sites",
                        "kha downloads nothing from " + Shown.quoted(Logins.masked(site)),
                        "name one of " + String.join(", ", Artifact.SITES));
            }
        });
        downloads
                .bundle()
                .filter(Files::isDirectory)
                .ifPresent(folder -> findings.error(
                        WHERE + ".bundle",
                        Shown.quoted(folder.toString()) + " is a directory",
                        "name the bundle's file, even if it does not exist yet"));
        downloads
                .bundle()
                .filter(file -> !Files.exists(file) && lacksManifest(draft))
                .ifPresent(file -> findings.error(
                        WHERE + ".bundle",
                        Shown.quoted(file.toString())
                                + " does not exist, so kha tried to download the manifests from their URLs",
                        "on an air-gapped machine, copy the bundle to this path"));
        login(downloads, findings);
        downloads.proxy().ifPresent(proxy -> AccessCheck.proxy(WHERE + ".proxy", proxy, findings));
        downloads.versions().forEach((component, version) -> version(component, version, findings));
        downloads.digests().forEach((file, digest) -> digest(file, digest, findings));
    }

    private static boolean lacksManifest(Draft draft) {
        var settings = new ArrayList<Setting>(draft.addons().all());
        Optional.ofNullable(draft.cloudProvider()).ifPresent(settings::add);
        Optional.ofNullable(draft.network()).ifPresent(network -> {
            settings.add(network);
            settings.addAll(network.addons());
        });
        return settings.stream().map(ReadErrors::code).anyMatch(GivenManifest::isDownloadFailure);
    }

    private static void address(String where, String address, Findings findings) {
        if (address.contains("@")) {
            findings.error(
                    where,
                    "the address contains credentials",
                    "remove the credentials from the address, and set " + findings.syntax(Remedy.USER_AND_PASSWORD));
        } else if (!NameForms.web(address)) {
            findings.error(
                    where,
                    Shown.quoted(SecretRule.masked(address)) + " is not an http or https address without a query",
                    Corrections.web(where, address));
        }
    }

    private static void login(Downloads downloads, Findings findings) {
        if (downloads.user().isEmpty() && downloads.password().isEmpty()) {
            return;
        }
        AccessCheck.login(
                WHERE, downloads.user().orElse(""), downloads.password().orElse(Secret.of("")), findings);
        var mirrors = Stream.concat(downloads.mirror().stream(), downloads.sites().values().stream())
                .toList();
        if (mirrors.isEmpty()) {
            findings.error(
                    WHERE + ".user",
                    "credentials are given, but no mirror",
                    "set the mirror, or remove the credentials");
        } else if (mirrors.stream().anyMatch(address -> address.startsWith("http:"))) {
            findings.warning(
                    WHERE + ".password", "the password goes to a mirror without encryption", "use an https address");
        }
    }

    private static void version(String component, String version, Findings findings) {
        if (!Artifact.components().contains(component)) {
            findings.error(
                    WHERE + ".versions",
                    Shown.quoted(component) + " is not a component whose version can be set separately",
                    "name one of " + String.join(", ", Artifact.components()));
        } else if (!version.matches("(0|[1-9]\\d{0,3})(\\.(0|[1-9]\\d{0,3})){2}")) {
            findings.error(
                    WHERE + ".versions." + component,
                    Shown.quoted(version) + " is not a version",
                    "give all three parts, as the project's releases have them");
        }
    }

    private static void digest(String file, String digest, Findings findings) {
        if (!Artifact.isAddress(file)) {
            findings.error(
                    WHERE + ".digests",
                    Shown.quoted(Logins.masked(file)) + " is not a file that kha downloads",
                    "write its address at the project's own site, such as dl.k8s.io/release/v1.36.2/bin/linux/amd64/kubelet");
        } else if (!digest.matches("[0-9a-f]{64}")) {
            findings.error(
                    WHERE + ".digests." + file,
                    Shown.quoted(digest) + " is not a SHA-256 digest",
                    "give the 64 digits that `sha256sum` prints");
        }
    }
}
