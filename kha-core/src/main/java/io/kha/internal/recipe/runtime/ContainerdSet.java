package io.kha.internal.recipe.runtime;

import io.kha.Cluster;
import io.kha.ContainerdSettings;
import io.kha.Host;
import io.kha.internal.adoption.HostSettings;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.DefinedFiles;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.render.ContainerdRegistries;
import io.kha.internal.render.TomlText;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Writes {@link ContainerdFile}'s settings into a configuration that exists. It comes before containerd is started, so that it can mend one
 * with which containerd fails. A new host's containerd is restarted at once, and a node's by {@link ContainerdRestarted}. That step also
 * writes what may have to be taken back, so that it reaches no node before the one before runs with it.
 */
public final class ContainerdSet extends NamedStep implements MaintenanceStep, Reviewer {
    private static final String PATH = ContainerdConfig.PATH;

    /** The keys that kha sets only for a setting of a definition. */
    private static final Set<String> OF_DEFINITION =
            Set.of("root", "default_runtime_name", "runtime_type", "BinaryName");

    public ContainerdSet() {
        super(StepId.RUNTIME_SETTINGS, "containerd is configured");
    }

    public static List<Host> hosts(Cluster cluster) {
        return cluster.runtime().engine() == Engine.CONTAINERD ? Where.nodes(cluster) : List.of();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(reads(scope.cluster()));
        reads.add(HostSettings.REGISTRIES); // saves the plan that adds a host a round trip
        scope.cluster()
                .node(scope.host())
                .system()
                .containerd()
                .runtimes()
                .values()
                .forEach(runtime -> reads.addAll(FurtherRuntimes.places(runtime)));
        return reads;
    }

    @Override
    public Review review() {
        return new Review(Topic.FILES_OF_FLAGS, FurtherRuntimes::problems);
    }

    static List<Read<?>> reads(Cluster cluster) {
        return Lists.concat(
                Roles.reads(),
                List.of(
                        Read.text(PATH),
                        new Read.Unit(ContainerdNeed.SERVICE),
                        ContainerdRestarted.DUE,
                        DefinedFiles.NOTE),
                DefinedFiles.reads(DropIns.files(cluster)));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var now = new TomlText(seen.text(PATH));
        boolean isNode = seen.get(Roles.KUBELET).exists();
        boolean moves = Pending.moveToContainerd(seen, cluster);
        var edited = getsFirst(seen, cluster)
                ? Optional.of(new TomlText(ContainerdFile.first(true, seen, fleet)))
                : edited(seen, fleet);
        if (edited.isEmpty() && isDefined(seen, cluster)) {
            return ImageMirrors.notRegular(seen, PATH).orElseGet(() -> notEditable(seen, fleet));
        }
        var wanted = edited.orElse(now);
        boolean otherRoot = !ContainerdFile.root(wanted).equals(ContainerdFile.root(now));
        boolean hasRoot = ContainerdFile.settings(seen, cluster).root().isPresent();
        if (isNode && otherRoot && (!moves || hasRoot)) {
            return otherRoot(seen, fleet, ContainerdFile.root(now), ContainerdFile.root(wanted));
        }
        var refusal = DropIns.refusal(seen, cluster, wanted);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (isNode
                && mayBeTakenBack(seen, fleet)
                && seen.unit(ContainerdNeed.SERVICE).isActive()) {
            return Decision.satisfied();
        }
        var ops = new ArrayList<>(writes(seen, fleet));
        // A node that has booted with files that containerd refuses cannot wait for its turn: the next step needs
        // containerd.
        if (isNode ? ContainerdRestarted.hasCopy(seen) : ContainerdRestarted.isDue(seen, ops)) {
            // Another folder has other images.
            ops.addAll(ContainerdRestarted.ops(
                    seen,
                    fleet,
                    !isNode && (otherRoot || hasRoot)
                            ? Map.of(new Read.Images(Engine.CONTAINERD), Op.Unsettled.UNSETTLED)
                            : Map.of()));
        }
        return Decision.of("settings are missing or differ", ops);
    }

    private static boolean getsFirst(Seen seen, Cluster cluster) {
        return Pending.moveToContainerd(seen, cluster) || RuntimeReady.hasNoConfiguration(seen, cluster);
    }

    static Optional<TomlText> edited(Seen seen, Fleet fleet) {
        var now = new TomlText(seen.text(PATH));
        return ContainerdFile.wanted(now.text(), seen, fleet, hasFormat4(now, seen, fleet))
                .filter(_ -> ImageMirrors.notRegular(seen, PATH).isEmpty());
    }

    private static boolean isDefined(Seen seen, Cluster cluster) {
        return !ContainerdFile.settings(seen, cluster).equals(ContainerdSettings.asFound())
                || !DropIns.of(cluster).isEmpty();
    }

    /** Whether this definition or the last one has a part in the configuration, so that containerd may refuse it. */
    static boolean mayBeTakenBack(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        return isDefined(seen, cluster)
                || !DropIns.dropped(seen, fleet).isEmpty()
                || ContainerdRestarted.hasCopy(seen)
                || hasKeysOfDefinition(
                        Settled.unlessPending(() -> seen.text(PATH))
                                .orElseGet(
                                        () -> fleet.advisory().seen(seen.host()).text(PATH)),
                        fleet);
    }

    /** Several decisions on each host ask this, and most hosts have the same text. */
    private static boolean hasKeysOfDefinition(String text, Fleet fleet) {
        return fleet.cachedForRun(
                List.of(OF_DEFINITION, text),
                () -> new TomlText(text).set().stream().anyMatch(key -> OF_DEFINITION.contains(key.getLast())));
    }

    /** Writes what differs. Before that, a containerd that runs gets the note of its restart, and a copy of what may be taken back. */
    static List<Op> writes(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        boolean runs = seen.unit(ContainerdNeed.SERVICE).isActive();
        boolean keeps = runs && mayBeTakenBack(seen, fleet);
        var ops = new ArrayList<>(DefinedFiles.placed(seen, fleet, DropIns.files(cluster)));
        ops.addAll(DropIns.dropped(seen, fleet));
        if (!getsFirst(seen, cluster)) {
            edited(seen, fleet)
                    .filter(wanted -> !wanted.saysTheSameAs(new TomlText(seen.text(PATH))))
                    .ifPresent(wanted -> ops.add(NeededOps.rewritten(seen, PATH, wanted.text())));
        } else if (keeps && RuntimeReady.hasNoConfiguration(seen, cluster)) {
            ops.add(RuntimeReady.firstConfiguration(seen, fleet));
        }
        if (keeps && !ops.isEmpty()) {
            ops.addAll(0, ContainerdRestarted.kept(seen, cluster));
        } else if (runs && !ops.isEmpty() && !seen.get(Roles.KUBELET).exists()) {
            // A node takes kha's own settings at containerd's next start: a new kha alone restarts nothing.
            ops.addAll(0, NeededOps.text(seen, Notes.CONTAINERD_RESTART, ""));
        }
        return ops;
    }

    /** While a node's new programs wait for their drain, that step changes the format, as its plan has shown. */
    private static boolean hasFormat4(TomlText now, Seen seen, Fleet fleet) {
        return ContainerdFile.takesFormat4(seen, fleet.cluster())
                && (ContainerdRegistries.format(now.text()) >= 4
                        || ContainerdPlaced.reasonToDrain(seen, fleet).isEmpty());
    }

    private static Decision notEditable(Seen seen, Fleet fleet) {
        return Reported.refused(
                fleet,
                seen.host().name(),
                Diagnostics.of("kha cannot add the definition's settings to " + PATH)
                        .withDetail(
                                ", ",
                                "which has inline tables, dotted keys, strings of several lines, or no `version` of 2 or more"),
                Remedies.of(
                        "write the file with its version and a header for each table, as `containerd config default` does"));
    }

    private static Decision otherRoot(Seen seen, Fleet fleet, String has, String wanted) {
        return Reported.refused(
                fleet,
                seen.host().name(),
                "containerd has the node's images and containers in " + has
                        + ", and would lose them with the directory " + wanted,
                Remedies.of(
                                "set system.containerd.root to ",
                                has,
                                fleet.cluster().node(seen.host()).pool().isPresent() ? " for this host's pool" : "",
                                Remedies.set("system.containerd.root", has)
                                        .when(fleet.cluster()
                                                .node(seen.host())
                                                .pool()
                                                .isEmpty()))
                        .or("or ", Remedies.rejoin(fleet.cluster(), seen.host())));
    }
}
