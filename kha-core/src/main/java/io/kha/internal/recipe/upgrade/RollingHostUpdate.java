package io.kha.internal.recipe.upgrade;

import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.host.NewHostUpdated;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reboot;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Updates the packages of drained hosts, and reboots those that need it. Kubernetes' own packages are held. */
public final class RollingHostUpdate extends DrainingStep {
    public RollingHostUpdate() {
        super(StepId.UPGRADE_HOST, "the host's packages are updated as the definition requests", "update");
    }

    @Override
    Optional<String> reason(Seen seen, Fleet fleet) {
        return Pending.hostUpdate(seen, fleet.cluster()).map("the host has not had the update "::concat);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var members = fleet.cluster().etcdMembers();
        if (!members.contains(seen.host()) || reason(seen, fleet).isEmpty()) {
            return super.decide(seen, fleet);
        }
        // The plan itself counts the members that are absent or leaving.
        var member = EtcdMember.of(seen.host(), fleet);
        return member.membership(seen).forgotten(fleet.cluster()).isEmpty()
                ? super.decide(seen, fleet)
                : member.strangers(seen, fleet).orElseThrow();
    }

    @Override
    List<Op> work(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var name = Pending.hostUpdate(seen, cluster);
        var member = EtcdMember.of(seen.host(), fleet);
        var votes = cluster.etcdMembers().contains(seen.host());
        var ops = new ArrayList<Op>();
        if (name.isPresent()) {
            var others = votes ? member.awaitOthers(seen, fleet) : List.<Op>of();
            ops.addAll(others); // an update of Docker restarts a member too
            ops.addAll(NewHostUpdated.update(seen, cluster));
            ops.addAll(others);
            ops.add(HostScript.of(Reboot.SCRIPT, name.get()).attached(Duration.ofMinutes(3), Map.of()));
            ops.addAll(Pending.hostUpdateDone(seen, cluster));
        }
        if (votes) {
            ops.add(member.awaitHealthy());
        }
        return ops;
    }
}
