package io.kha.internal.recipe.runtime;

import io.kha.Cluster;
import io.kha.Version;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.releases.Architecture;
import io.kha.internal.releases.Artifact;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.releases.ReleaseFile;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The two projects whose releases make up a containerd that kha sends. Their programs come before those of packages in the PATH. */
public enum RuntimeProject {
    RUNC("/usr/local/sbin/runc"),
    /** The shim is last: a new containerd works with an old shim, but an old one does not with a new shim. */
    CONTAINERD("/usr/local/bin/containerd", "/usr/local/bin/ctr", "/usr/local/bin/containerd-shim-runc-v2");

    static final String VERSION = "(?:(?:0|[1-9]\\d{0,3})\\.){2}(?:0|[1-9]\\d{0,3})";

    private static final Pattern TOLD = Pattern.compile("\\sv?(" + VERSION + ")");

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> paths;

    RuntimeProject(String... paths) {
        this.paths = List.of(paths);
    }

    /** The programs on a host; the first has the project's name. */
    List<String> paths() {
        return paths;
    }

    /** The name of a program in the inventory. */
    static String file(String path) {
        return Artifacts.RUNTIME + path.substring(path.lastIndexOf('/') + 1);
    }

    public Artifact artifact() {
        return Artifact.named(toString());
    }

    /** The version that the definition downloads, which is the same for all architectures. */
    Version wanted(Cluster cluster) {
        return Version.parse(
                ReleaseFile.of(cluster, artifact(), Architecture.AMD64).version());
    }

    /** The version that hosts are sent. It is older than the wanted one if an earlier kha wrote the bundle. */
    Version atHand(Fleet fleet) {
        return Artifacts.ARCHITECTURES.stream()
                .map(each -> ReleaseFile.of(fleet.cluster(), artifact(), each).in(fleet.inventory()))
                .map(file -> Version.parse(file.version()))
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Whether an earlier kha chose this version, and the definition leaves the choice to kha. */
    boolean wasChosen(Version version, Cluster cluster) {
        return ReleaseFile.of(cluster, artifact(), Architecture.AMD64).earlier().stream()
                .anyMatch(file -> file.version().equals(version.toString()));
    }

    Read.Command question() {
        return Read.command(toString(), "--version");
    }

    /** The version of the program that is first in the PATH, without what a distribution appends. */
    Optional<Version> told(Seen seen) {
        return told(seen, question());
    }

    /** The first version in a command's output. */
    static Optional<Version> told(Seen seen, Read.Command question) {
        var said = CommandOutput.inTime(seen, question);
        return TOLD.matcher(said.out()).results().findFirst().map(found -> Version.parse(found.group(1)));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
