package io.kha.internal.recipe.kubeadm;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.releases.Release;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.render.SettingLines;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The settings that a node of kubeadm runs with. A group gets a note on the node when it first changes; until then the documents of init and join tell. */
public final class SettingNotes {
    private SettingNotes() {}

    public static String path(SettingGroup group) {
        return Notes.SETTINGS + group;
    }

    /** Selects hosts only in clusters that can change their settings in this way. */
    public static Function<Cluster, List<Host>> on(Function<Cluster, List<Host>> hosts) {
        return Where.kubeadm(Where.when(cluster -> Release.of(cluster).isMaintained(), hosts));
    }

    public static List<SettingGroup> groups(Host node, Cluster cluster) {
        return cluster.masters().contains(node) ? List.of(SettingGroup.values()) : SettingGroup.NODE;
    }

    public static List<Read<?>> reads(Scope scope) {
        return groups(scope.host(), scope.cluster()).stream()
                .<Read<?>>map(group -> Read.text(path(group)))
                .toList();
    }

    public static boolean isNoted(SettingGroup group, Seen seen) {
        return seen.get(Read.text(path(group))).isFile();
    }

    /** The lines in force; empty if no host tells, or if this plan only makes the cluster. */
    public static Optional<Set<String>> inForce(SettingGroup group, Seen seen, Fleet fleet) {
        if (isNoted(group, seen)) {
            return Optional.of(seen.text(path(group)).lines().collect(Collectors.toSet()));
        }
        return original(group, seen, fleet);
    }

    /** The lines before the first change. */
    public static Optional<Set<String>> original(SettingGroup group, Seen seen, Fleet fleet) {
        return Settled.unlessPending(() -> document(group, seen, fleet))
                .flatMap(text -> fleet.cached(text, () -> SettingLines.in(text, fleet.cluster())))
                .map(settings -> settings.lines(group));
    }

    /** What the definition says. */
    public static SettingLines wanted(Fleet fleet) {
        return fleet.cached(SettingLines.class, () -> SettingLines.of(fleet.cluster()));
    }

    /** What the definition says of a node. */
    public static Set<String> wanted(SettingGroup group, Host node, Fleet fleet) {
        return group == SettingGroup.KUBELET_FLAGS
                ? SettingLines.kubeletFlags(fleet.cluster(), node)
                : wanted(fleet).lines(group);
    }

    private static String document(SettingGroup group, Seen seen, Fleet fleet) {
        if (group != SettingGroup.KUBELET_FLAGS) {
            return InitDocument.text(fleet);
        }
        var joined = seen.text(Names.JOIN_DOCUMENT);
        return joined.isEmpty() && fleet.cluster().masters().contains(seen.host())
                ? seen.text(Names.INIT_DOCUMENT)
                : joined;
    }

    public static List<Op> write(SettingGroup group, Set<String> lines, Seen seen) {
        return NeededOps.file(
                seen,
                path(group),
                "0600",
                Content.of(lines.stream().sorted().map(line -> line + "\n").collect(Collectors.joining())));
    }
}
