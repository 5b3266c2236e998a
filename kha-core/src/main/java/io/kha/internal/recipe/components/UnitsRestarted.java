package io.kha.internal.recipe.components;

import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.Host;
import io.kha.Loss;
import io.kha.internal.recipe.base.BatchedStep;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.binaries.HostUnit;
import io.kha.internal.recipe.binaries.UnitHealth;
import io.kha.internal.recipe.pki.OwnEncryption;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.DefinedFiles;
import io.kha.internal.recipe.state.FilesInTurn;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.step.StepWithId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Restarts the programs whose version, settings or certificates have changed, host by host. The step is done on a host only when the
 * programs are well, so a setting with which they do not start stays on one host, also after an interruption.
 */
public record UnitsRestarted(StepId stepId, String title, List<UnitProgram> programs)
        implements StepWithId, BatchedStep, Disruptive, Destructive {

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                HostUnit.reads(programs, scope),
                List.of(unfinished().read()),
                isControlPlane() ? Lists.concat(FilesInTurn.reads(scope), OwnEncryption.reads(scope)) : List.of());
    }

    private boolean isControlPlane() {
        return programs.contains(UnitProgram.APISERVER);
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        return isControlPlane() ? OwnEncryption.losses(id(), seen, fleet.cluster()) : List.of();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return decide(seen, fleet, true);
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return decide(seen, fleet, false);
    }

    private Unfinished unfinished() {
        return marker(programs.getFirst());
    }

    /** The marker of the step whose first program this is. */
    public static Unfinished marker(UnitProgram first) {
        return new Unfinished("restart-" + first.stem());
    }

    private Decision decide(Seen seen, Fleet fleet, boolean known) {
        var units = HostUnit.of(programs, seen.host(), fleet);
        var files = isControlPlane() ? FilesInTurn.changed(seen.host(), fleet) : Map.<String, ConfigFile>of();
        var changes = Lists.concat(DefinedFiles.placed(seen, fleet, files), HostUnit.ops(units, seen, known));
        var healthy = units.stream()
                .map(unit -> unit.health().await())
                .filter(wait -> !changes.contains(wait))
                .toList();
        if (changes.isEmpty() && !seen.get(unfinished().read()).exists()) {
            return units.stream().allMatch(unit -> unit.health().isWell(seen))
                    ? Decision.satisfied()
                    : Decision.change("a component is not healthy", healthy);
        }
        var restarted = programs.stream()
                .filter(program -> changes.contains(Units.restart(program)))
                .toList();
        var ops = new ArrayList<Op>();
        if (restarted.contains(UnitProgram.APISERVER)) {
            if (!ControlPlane.allAnswer(fleet) && Pending.upgrade(fleet)) {
                return ControlPlane.needsAll(fleet, "an upgrade");
            }
            var refusal = OwnEncryption.refusal(seen, fleet);
            if (refusal.isPresent()) {
                return refusal.get();
            }
            var masters = fleet.answering(fleet.cluster().masters());
            Predicate<Host> well =
                    master -> new UnitHealth(UnitProgram.APISERVER, master, fleet.cluster()).isWell(fleet.seen(master));
            if (masters.size() > 1 && masters.stream().filter(well).toList().equals(List.of(seen.host()))) {
                return Reported.refused(
                        fleet,
                        seen.host().name(),
                        "the only apiserver that is ready would restart",
                        Remedies.of(
                                "run ",
                                Remedies.command(
                                        masters.stream().filter(well.negate()).toList(),
                                        "systemctl stop kube-apiserver"),
                                Remedy.APPLY.as(
                                        " on the other masters. An apply starts stopped units first, with the definition's settings")));
            }
            ops.addAll(Components.awaitOthers(seen, fleet, well.negate()));
        }
        ops.addAll(unfinished().around(Lists.concat(changes, healthy, atWork(units, seen, changes.isEmpty()))));
        return Decision.change(
                changes.isEmpty()
                        ? "an earlier run did not finish"
                        : restarted.isEmpty()
                                ? "files differ"
                                : "a restart is due: "
                                        + restarted.stream()
                                                .map(UnitProgram::toString)
                                                .collect(Collectors.joining(", ")),
                ops);
    }

    /** What healthy programs have to show beyond that. A node that was not Ready before may be waiting for its network. */
    private static List<Op> atWork(List<HostUnit> units, Seen seen, boolean interrupted) {
        var first = units.getFirst();
        return switch (first.program()) {
            case APISERVER ->
                units.stream().skip(1).map(unit -> unit.health().awaitLeader()).toList();
            case KUBELET ->
                interrupted || seen.get(first.health().nodeReady(0)).ok()
                        ? List.of(first.health().awaitNode())
                        : List.of();
            default -> List.of();
        };
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        return ops.contains(Units.restart(UnitProgram.APISERVER)) ? Set.of(Outage.APISERVER_RESTART) : Set.of();
    }
}
