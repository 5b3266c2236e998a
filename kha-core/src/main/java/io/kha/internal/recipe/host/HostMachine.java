package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Downloads;
import io.kha.Host;
import io.kha.internal.model.Charts;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Machine;
import io.kha.internal.releases.Architecture;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.releases.Release;
import io.kha.internal.releases.ReleaseFile;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Whether the definition has programs and images for a host's processor. */
final class HostMachine {
    private HostMachine() {}

    /** The reads for {@link #finding}. */
    static List<Read<?>> reads(Inventory files) {
        boolean matters = files.isMixed()
                || !files.binaries().machines().isEmpty()
                || files.archives().stream().anyMatch(it -> !it.machines().isEmpty());
        return matters ? List.of(Machine.READ) : List.of();
    }

    /** The refusal, without a question to hosts that are sent nothing for a certain processor. */
    static Optional<Decision> finding(Seen seen, Fleet fleet) {
        return reads(fleet.inventory()).isEmpty() ? Optional.empty() : refusal(seen, fleet);
    }

    static Optional<Decision> refusal(Seen seen, Fleet fleet) {
        var machine = Machine.of(seen);
        var files = Machine.files(seen, fleet.inventory());
        var others = new TreeMap<>(files.binaries().machines());
        others.entrySet()
                .removeIf(p -> p.getValue().equals(machine) || !sent(p.getKey(), seen.host(), fleet.cluster()));
        var binaries = Set.copyOf(others.keySet());
        fleet.inventory().foreignImages(machine).forEach((image, its) -> {
            if (Where.isNode(fleet.cluster(), seen.host())
                    && ImageNames.isNeeded(image, seen.host(), fleet.cluster())) {
                others.put("image " + image, its);
            }
        });
        if (others.isEmpty()) {
            return Optional.empty();
        }
        var lacking = lackingInBundle(machine, fleet);
        if (lacking.isPresent()) {
            return Optional.of(Decision.refused(
                    seen.host().name(),
                    "the host is " + machine + ", but the bundle has nothing for " + lacking.get(),
                    "name a new file in downloads.bundle, and write it with " + lacking.get() + " in "
                            + Remedy.BUNDLE_ARCHITECTURES.in(fleet)));
        }
        var first = others.firstEntry();
        return Optional.of(Decision.refused(
                seen.host().name(),
                "the host is " + machine + ", but " + first.getKey() + " is for " + first.getValue()
                        + (others.size() > 1 ? " (and " + (others.size() - 1) + " more)" : ""),
                binaries.contains(first.getKey())
                        ? "provide binaries for " + machine + placeholder(machine)
                        : "provide images for " + machine));
    }

    /** A processor's architecture, if the definition has a bundle that was written without it. */
    private static Optional<Architecture> lackingInBundle(String machine, Fleet fleet) {
        var cluster = fleet.cluster();
        var files = fleet.inventory();
        return cluster.downloads()
                .flatMap(Downloads::bundle)
                .flatMap(_ -> Artifacts.ARCHITECTURES.stream()
                        .filter(each -> each.machine().equals(machine))
                        .filter(each -> Artifacts.of(cluster).stream()
                                .noneMatch(artifact -> ReleaseFile.of(cluster, artifact, each)
                                        .in(files)
                                        .isIn(files)))
                        .findFirst());
    }

    private static String placeholder(String machine) {
        return Stream.of(Architecture.values())
                .filter(each -> each.machine().equals(machine))
                .map(each -> "; for hosts of several architectures, write " + Architecture.PLACEHOLDER
                        + " in the path where it now has " + each)
                .findFirst()
                .orElse("");
    }

    /** Refuses a node whose processor differs from the first master's, if the release has an image name for each architecture. */
    static Optional<Decision> mixedTooEarly(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (Release.of(cluster).mixesArchitectures()
                || cluster.binaries().isPresent()
                || !Where.isNode(cluster, seen.host())) {
            return Optional.empty();
        }
        return fleet.answering(cluster.masters()).stream()
                .findFirst()
                .filter(master -> !Machine.of(fleet.seen(master)).equals(Machine.of(seen)))
                .map(master -> Decision.refused(
                        seen.host().name(),
                        "the host is " + Machine.of(seen) + ", unlike " + master
                                + ", and kubeadm before 1.12 has images for one architecture only",
                        "use hosts of one architecture, or Kubernetes 1.12 or later"));
    }

    /** Whether a file is sent to a host: etcd's programs to members, the control plane to masters, all others to nodes. */
    private static boolean sent(String name, Host host, Cluster cluster) {
        if (name.startsWith("etcd")) {
            return cluster.etcdMembers().contains(host);
        }
        return (ImageNames.CONTROL_PLANE.contains(name) || name.equals(Charts.HELM)
                        ? cluster.masters()
                        : Where.nodes(cluster))
                .contains(host);
    }
}
