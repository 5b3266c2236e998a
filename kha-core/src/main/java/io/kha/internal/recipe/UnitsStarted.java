package io.kha.internal.recipe;

import io.kha.internal.render.UnitProgram;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Starts programs that are off, on all hosts at once. Programs that run are left to {@link UnitsRestarted}. */
record UnitsStarted(String id, String title, List<UnitProgram> programs) implements Step {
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
        var off = HostUnit.of(programs, seen.host(), fleet).stream()
                .filter(unit -> unit.isOff(seen))
                .toList();
        var ops = new ArrayList<>(HostUnit.ops(off, seen, known));
        if (!ops.isEmpty() && programs.equals(UnitProgram.NODE)) {
            ops.add(0, EndpointReached.await(fleet.cluster()));
        }
        return Decision.of(
                "not running: "
                        + off.stream().map(unit -> unit.program().toString()).collect(Collectors.joining(", ")),
                ops);
    }
}
