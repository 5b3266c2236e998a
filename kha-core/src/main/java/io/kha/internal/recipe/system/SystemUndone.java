package io.kha.internal.recipe.system;

import io.kha.Host;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;

/** What a reset takes back of the definition's system. Packages, services and loaded modules stay. The reset's script deletes the notes. */
public final class SystemUndone {
    public static final List<Read<?>> READS =
            Lists.concat(SystemSysctl.UNDO_READS, SystemPorts.UNDO_READS, List.of(Read.file(Names.SYSTEM_MODULES)));

    private SystemUndone() {}

    public static List<Op> ops(Host host, Fleet fleet) {
        var seen = fleet.beforePlan().seen(host);
        return Lists.concat(
                SystemPorts.undone(seen, fleet.cluster()),
                SystemSysctl.undone(seen, fleet.cluster()),
                NeededOps.removed(seen, Names.SYSTEM_MODULES));
    }
}
