package io.kha.internal.checks;

import io.kha.AptPrograms;
import io.kha.Programs;
import io.kha.Version;
import io.kha.internal.model.Draft;
import io.kha.internal.releases.AptPackages;
import io.kha.internal.releases.Architecture;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.userfiles.ProgramFolder;
import io.kha.internal.userfiles.ReadErrors;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.Shown;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks that the controller finds the programs where the definition says. */
final class ProgramCheck implements Check {

    private static final Pattern PACKAGE_VERSION = Pattern.compile("[0-9][A-Za-z0-9.+~:*-]{0,127}");

    private static final Pattern MINOR = Pattern.compile("1\\.([0-9]{1,4})");

    @Override
    public void check(Draft draft, Findings findings) {
        switch (draft.programs()) {
            case Programs.Folder folder -> {
                var needed = ProgramFolder.needed(Optional.ofNullable(draft.binaries()), draft.serviceProxy());
                // One whole folder will do: an architecture that only workers have needs no control plane.
                // The plan knows the hosts.
                var all = Architecture.all(folder.path());
                folder(
                        all.stream()
                                .filter(each -> needed.stream()
                                        .allMatch(name ->
                                                ProgramFolder.find(each, name).isPresent()))
                                .findFirst()
                                .orElse(all.getFirst()),
                        needed,
                        findings);
            }
            case Programs.Archive archive -> {
                findings.text("programs", archive.path().toString());
                if (!Architecture.all(archive.path()).stream().allMatch(Files::isRegularFile)) {
                    findings.missing(
                            "programs",
                            Shown.quoted(archive.path().toString()) + " is not a file",
                            "give the path of kubernetes-server-linux-<arch>.tar.gz");
                }
                archive.cni().ifPresent(cni -> Paths.exists("programs.cni", cni, findings));
            }
            case AptPrograms apt
            when Draft.namesNoSource(apt) -> {
                if (draft.version().filter(v -> !Artifacts.existFor(v)).isPresent()) {
                    findings.error("programs", "kha downloads no Kubernetes before 1.24", otherSource(findings));
                }
            }
            case AptPrograms _
            when draft.binaries() != null ->
                findings.error(
                        "programs",
                        "a cluster without kubeadm (`binaries`) needs kube-apiserver, which Kubernetes' own packages lack",
                        Remedies.of("remove `programs`, and kha downloads the binaries", Remedies.remove("programs"))
                                .or("or give the release's server archive: ", findings.edit(Remedy.SET_ARCHIVE))
                                .or("or use a directory, or binaries that are already on the hosts"));
            case AptPrograms apt -> apt(apt, draft, findings);
            case Programs.Present _ -> {}
        }
    }

    private static void folder(Path path, List<String> needed, Findings findings) {
        findings.text("programs", path.toString());
        if (!Files.isDirectory(path)) {
            findings.missing(
                    "programs",
                    Shown.quoted(path.toString()) + " is not a directory",
                    "give the path of a directory with "
                            + String.join(", ", needed).replaceFirst(", (\\S+)$", " and $1"));
            return;
        }
        var missing = needed.stream()
                .filter(p -> ProgramFolder.find(path, p).isEmpty())
                .toList();
        if (!missing.isEmpty()) {
            findings.missing(
                    "programs",
                    Shown.quoted(path.toString()) + " lacks " + String.join(", ", missing),
                    "put them into this directory, or into kubernetes/server/bin inside it");
        }
    }

    private static String otherSource(Findings findings) {
        return "use " + findings.syntax(Remedy.OTHER_PROGRAMS);
    }

    private static void apt(AptPrograms apt, Draft draft, Findings findings) {
        if (apt.uri().isEmpty()
                && draft.version().filter(v -> !Artifacts.existFor(v)).isPresent()) {
            findings.error("programs", "pkgs.k8s.io has no packages of Kubernetes before 1.24", otherSource(findings));
        }
        apt.uri().ifPresent(uri -> uri(uri, findings));
        if (apt.isUnsigned() && (apt.uri().isEmpty() || apt.key().isPresent())) {
            findings.error(
                    "programs.unsigned",
                    "unsigned is allowed only for a package mirror that has no key",
                    Remedies.either(
                            "set the mirror with uri and no key",
                            KeyEdits.remove("unsigned", "programs.apt.unsigned")));
        } else if (apt.isUnsigned()) {
            findings.warning(
                    "programs",
                    "the packages are not verified, so whoever controls the network or the mirror controls the hosts",
                    "set the repository's key, if there is one");
        }
        if (apt.uri().isEmpty()
                && apt.key().isEmpty()
                && draft.version().filter(v -> !Artifacts.existFor(v)).isEmpty()) { // also while the version is missing
            findings.error(
                    "programs.key",
                    "no key is given to verify the packages of pkgs.k8s.io",
                    "run `curl -fsSL -o kubernetes.asc "
                            + draft.version()
                                    .map(v -> AptPackages.debUri(apt, new Release(v).orNewest()))
                                    .orElse("https://pkgs.k8s.io/core:/stable:/v1.<minor>/deb/")
                            + "Release.key` and "
                            + findings.syntax(Remedy.APT_KEY)
                            + "; or install Kubernetes from another source: "
                            + findings.syntax(Remedy.PROGRAMS_WITHOUT_APT));
        }
        if (!ReadErrors.of(apt).isEmpty()) {
            findings.error("programs.key", Shown.plain(ReadErrors.of(apt)), "give the repository's Release.key");
        } else {
            apt.key()
                    .filter(k -> !armoured(k))
                    .ifPresent(_ -> findings.error(
                            "programs.key",
                            "the key is not an OpenPGP public key",
                            "give the repository's Release.key, or the text from BEGIN to END PGP PUBLIC KEY BLOCK"));
        }
        apt.version().ifPresent(version -> {
            if (!PACKAGE_VERSION.matcher(version).matches()) {
                findings.error(
                        "programs.version",
                        Shown.quoted(version) + " is not a package version",
                        "write it as the package manager lists it, such as "
                                + draft.version().map(Object::toString).orElse("1.37.4") + "-1.1");
            } else if (draft.version()
                    .filter(v -> !version.matches(Pattern.quote(v.toString()) + "([^0-9].*)?"))
                    .isPresent()) {
                findings.error(
                        "programs.version",
                        Shown.quoted(version) + " is not a package version of Kubernetes "
                                + draft.version().get()
                                + rule(version, draft.version().get()),
                        Remedies.either(
                                KeyEdits.remove("the package version", "programs.apt.version"),
                                "use one of that release"));
            }
        });
    }

    /** The rule of Kubernetes that forbids newer packages; empty for others. */
    private static String rule(String version, Version kubernetes) {
        var minor = MINOR.matcher(version);
        return minor.lookingAt() && Integer.parseInt(minor.group(1)) > kubernetes.minor()
                ? ": one of the packages is the kubelet, which must not be newer than the API"
                : "";
    }

    private static boolean armoured(String key) {
        var text = key.strip();
        return text.startsWith("-----BEGIN PGP PUBLIC KEY BLOCK-----")
                && text.endsWith("-----END PGP PUBLIC KEY BLOCK-----")
                && text.lines().allMatch(l -> l.codePoints().noneMatch(Shown::isControl));
    }

    private static void uri(String text, Findings findings) {
        if (text.contains("@")) {
            // The message does not repeat the URI: the part before the @ may have a password.
            findings.error(
                    "programs.uri", "the URI contains a user name", "use a repository that needs no credentials");
        } else if (!NameForms.web(text)) {
            findings.error(
                    "programs.uri",
                    Shown.quoted(text) + " is not an http or https URI without a query",
                    Corrections.web("programs.apt.uri", text));
        }
    }
}
