package io.kha.internal.definition;

import static io.kha.internal.definition.Scalars.PATH;
import static io.kha.internal.definition.Scalars.SWITCH;
import static io.kha.internal.definition.Scalars.TEXT;

import io.kha.AptPrograms;
import io.kha.Programs;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/** The keys for the source of the Kubernetes programs. */
final class ProgramSettings {
    private static final Section<AptPrograms, AptPrograms> REPOSITORY = Section.of(Programs::apt)
            .optional(
                    "uri",
                    "https://mirror.example.org/kubernetes/",
                    "A repository other than pkgs.k8s.io. The repository must be flat: without distributions and components.",
                    TEXT,
                    AptPrograms::uri,
                    AptPrograms::uri)
            .optional(
                    "key",
                    "{file: kubernetes.asc}",
                    "The public key of the repository, its Release.key.",
                    ContentCodec.APT_KEY,
                    AptPrograms::key,
                    AptPrograms::key)
            .optional(
                    "version",
                    "1.36.2-1.1",
                    "The version of the packages. Default: the newest package of the Kubernetes version.",
                    TEXT,
                    AptPrograms::version,
                    AptPrograms::version)
            .key(
                    "unsigned",
                    "true",
                    "Whether packages are installed without verifying their signatures. Default: false.",
                    SWITCH,
                    AptPrograms::isUnsigned,
                    (apt, on) -> on ? apt.unsigned() : apt);

    private static final Section<Programs.Folder, Programs.Folder> FOLDER = Section.by(
            Path.of(""),
            "folder",
            "kubernetes",
            "A directory on the machine that runs kha, containing kubeadm, kubelet, kubectl, and the CNI plugins in the subdirectory cni. kha replaces {arch} in the path with each host's architecture, amd64 or arm64.",
            PATH,
            Programs.Folder::path,
            Programs.Folder::new);

    private static final Section<Programs.Archive, Programs.Archive> ARCHIVE = Section.by(
                    Path.of(""),
                    "archive",
                    "kubernetes-server-linux-amd64.tar.gz",
                    "The official kubernetes-server or kubernetes-node archive on the machine that runs kha. kha replaces {arch} in the path with each host's architecture, amd64 or arm64.",
                    PATH,
                    Programs.Archive::path,
                    Programs::archive)
            .optional(
                    "cni",
                    "cni-plugins-linux-amd64-v1.8.0.tgz",
                    "A directory or archive with the CNI plugin binaries. Not needed if the hosts already have them.",
                    PATH,
                    Programs.Archive::cni,
                    Programs.Archive::cni);

    private static final Section<AptPrograms, AptPrograms> APT = Section.by(
            Programs.apt(),
            "apt",
            "{key: {file: kubernetes.asc}}",
            "A repository of Debian packages. Default: pkgs.k8s.io.",
            new SectionCodec<>(REPOSITORY),
            Function.identity(),
            Function.identity());

    static final ChoiceCodec<Programs> PROGRAMS = ChoiceCodec.<Programs>correcting(
                    text -> meant(text).map(Correction::of))
            .or(APT, as(AptPrograms.class))
            .or(FOLDER, as(Programs.Folder.class))
            .or(ARCHIVE, as(Programs.Archive.class))
            .or("present", Programs.present());

    private ProgramSettings() {}

    private static Optional<String> meant(String text) {
        if (text.matches(".*\\.(tar|tar\\.gz|tgz)")) {
            return text.contains("://") ? Optional.empty() : Optional.of("{archive: " + text + "}");
        }
        if (text.matches("https?://.*")) {
            return Optional.of("{apt: {uri: \"" + text + "\"}}");
        }
        return text.contains("/") ? Optional.of("{folder: " + text + "}") : Optional.empty();
    }

    private static <K extends Programs> Function<Programs, Optional<K>> as(Class<K> kind) {
        return programs -> Optional.of(programs).filter(kind::isInstance).map(kind::cast);
    }
}
