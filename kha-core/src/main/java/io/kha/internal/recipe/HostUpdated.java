package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Updates the packages of drained hosts, and reboots those that need it. Kubernetes' own packages are held. */
public final class HostUpdated extends DrainingStep {
    /** The name of the last update that the host has had. */
    static final Read.File DONE = Read.text("/var/lib/kha/updated");

    private static final String REBOOT = "reboot-if-needed";

    HostUpdated() {
        super("update");
    }

    @Override
    public String id() {
        return "upgrade/host";
    }

    @Override
    public String title() {
        return "the host has had the definition's update";
    }

    /** Whether an operation may reboot its host, so that a broken connection is expected. */
    public static boolean reboots(Op.Exec exec) {
        return exec.argv().indexOf(REBOOT) == 2;
    }

    /** Notes on a host that it has had an update. */
    static List<Op> noted(Cluster cluster) {
        return cluster.maintenance().hostUpdate().stream()
                .<Op>map(name -> new Op.WriteFile(DONE.path(), "0644", NeededOps.ROOT, Content.of(name + "\n")))
                .toList();
    }

    static Optional<String> missing(Seen seen, Cluster cluster) {
        return cluster.maintenance().hostUpdate().filter(name -> !seen.text(DONE.path())
                .equals(name + "\n"));
    }

    @Override
    Optional<String> reason(Seen seen, Fleet fleet) {
        return missing(seen, fleet.cluster()).map("the host has not had the update "::concat);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var members = fleet.cluster().etcdMembers();
        if (!members.contains(seen.host()) || reason(seen, fleet).isEmpty()) {
            return super.decide(seen, fleet);
        }
        return fleet.answering(members).size() < members.size()
                ? Decision.refused(
                        "etcd",
                        "an update may reboot members, and some members do not answer",
                        "make these members reachable, or replace them before the update")
                : new EtcdMember(fleet.cluster(), seen.host(), fleet.inventory())
                        .strangers(seen)
                        .orElseGet(() -> super.decide(seen, fleet));
    }

    @Override
    List<Op> work(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var name = missing(seen, cluster);
        var member = new EtcdMember(cluster, seen.host(), fleet.inventory());
        var votes = cluster.etcdMembers().contains(seen.host());
        var ops = new ArrayList<Op>();
        if (name.isPresent()) {
            var others = votes ? member.awaitOthers(seen) : List.<Op>of();
            ops.addAll(others); // an update of Docker restarts a member too
            ops.add(SystemUpdated.update(seen));
            ops.addAll(others);
            ops.add(HostScript.of(REBOOT, name.get()).attached(Duration.ofMinutes(3), Map.of()));
            ops.addAll(noted(cluster));
        }
        if (votes) {
            ops.add(member.awaitHealthy());
        }
        return ops;
    }
}
