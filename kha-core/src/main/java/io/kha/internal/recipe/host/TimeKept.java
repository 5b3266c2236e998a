package io.kha.internal.recipe.host;

import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/**
 * Has a new host of the RHEL family keep its time, where no service does: certificates and etcd need clocks that agree. Debian starts
 * systemd-timesyncd by itself.
 */
public final class TimeKept extends NamedStep {
    public static final String PACKAGE = "chrony";

    private static final String CHRONY = "chronyd.service";
    private static final List<String> SERVICES = List.of(
            CHRONY, "ntpd.service", "ntpsec.service", "openntpd.service", "systemd-timesyncd.service", "ptp4l.service");

    public TimeKept() {
        super(StepId.HOST_TIME, "the host's clock is synchronized");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>(OsRelease.READS);
        reads.add(Roles.KUBELET);
        SERVICES.forEach(name -> reads.add(new Read.Unit(name)));
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var distribution = Distribution.of(seen);
        if (!distribution.isRedHat()
                || seen.get(Roles.KUBELET).exists()
                || SERVICES.stream().anyMatch(name -> seen.unit(name).enabled().startsWith("enabled"))) {
            return Decision.satisfied();
        }
        var ops = new ArrayList<Op>();
        if (!seen.unit(CHRONY).exists()) {
            ops.add(distribution.install(List.of(PACKAGE)));
        }
        ops.add(new Op.Unit(CHRONY, Op.Unit.Action.START));
        ops.add(new Op.Unit(CHRONY, Op.Unit.Action.ENABLE)); // last, because it tells that all was done
        return Decision.change("no service sets the clock", ops);
    }
}
