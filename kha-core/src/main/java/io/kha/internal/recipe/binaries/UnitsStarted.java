package io.kha.internal.recipe.binaries;

import io.kha.internal.recipe.endpoint.EndpointReached;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.step.StepWithId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Starts programs that are off. Programs that run are restarted by a later step. */
public record UnitsStarted(StepId stepId, String title, List<UnitProgram> programs) implements StepWithId {
    @Override
    public List<Read<?>> reads(Scope scope) {
        return HostUnit.reads(programs, scope);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return decide(seen, fleet, true);
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return decide(seen, fleet, false);
    }

    private Decision decide(Seen seen, Fleet fleet, boolean known) {
        var all = HostUnit.of(programs, seen.host(), fleet);
        // A first start may have ended at a bad setting of a program that the missing ones need.
        var first = !seen.unit(all.getLast().program().unit()).exists();
        var off = all.stream().filter(unit -> first || unit.isOff(seen)).toList();
        var older = off.stream()
                .filter(unit -> !first && Pending.unitUpgrade(unit.program(), seen, fleet.cluster()))
                .toList();
        var ops = new ArrayList<Op>();
        older.forEach(unit -> ops.add(new Op.Unit(unit.program().unit(), Op.Unit.Action.START))); // upgraded in turn
        var others = off.stream().filter(unit -> !older.contains(unit)).toList();
        if (fleet.leavesEdits(seen.host())) {
            others.forEach(unit -> ops.addAll(unit.startAsItIs(seen)));
        } else {
            ops.addAll(HostUnit.ops(others, seen, known));
        }
        if (!ops.isEmpty() && programs.equals(UnitProgram.NODE)) {
            ops.addFirst(EndpointReached.await(fleet.cluster()));
        }
        return Decision.of(
                "not running: "
                        + off.stream().map(unit -> unit.program().toString()).collect(Collectors.joining(", ")),
                ops);
    }
}
