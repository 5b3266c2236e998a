package io.kha.internal.recipe;

import io.kha.Host;
import io.kha.KhaException;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Inventory;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A snapshot of etcd on a member's host, for as long as the controller reads it. The snapshot is compressed and split into pieces that
 * every transport can read.
 *
 * @param wanted false to remove the snapshot
 */
public record SnapshotKept(String name, boolean wanted) implements Step {
    @Override
    public String id() {
        return "backup/snapshot";
    }

    @Override
    public String title() {
        return "a snapshot is on the host while kha reads it";
    }

    private String folder() {
        return "/var/lib/kha/snapshot-" + name;
    }

    /** The file with the number of pieces, which is written last. */
    public Read.File count() {
        return Read.text(folder() + "/count");
    }

    public Read.File piece(int index) {
        return Read.secret(folder() + String.format(Locale.ROOT, "/%06d", index));
    }

    /** The reads for {@link #source} and {@link BackupContents#of}. */
    public static List<Read<?>> firstReads(Scope scope) {
        var reads = new ArrayList<Read<?>>(BackupAllowed.reads(scope));
        if (scope.cluster().masters().contains(scope.host())) {
            reads.addAll(BackupContents.reads(scope.cluster()));
            reads.addAll(ControlPlaneUpgraded.versionReads());
        }
        if (scope.cluster().etcdMembers().contains(scope.host())) {
            reads.add(EtcdMember.of(scope).healthRead());
            reads.addAll(RestoreProgress.READS);
        }
        return reads;
    }

    /** A member that has just shown, with a quorum, that its data is current. */
    public static Host source(Fleet fleet, Inventory inventory) {
        return fleet.cluster().etcdMembers().stream()
                .filter(host -> Leaving.isOurs(host, fleet)
                        && new EtcdMember(fleet.cluster(), host, inventory).healthy(fleet.seen(host)))
                .findFirst()
                .orElseThrow(() -> new KhaException(RestoreFinished.cause(fleet)
                        .orElse("no member of etcd is healthy, so a backup could be out of date: verify the cluster")));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Stream.concat(EtcdMember.of(scope).reads().stream(), Stream.of(count()))
                .toList();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (seen.get(count()).exists() == wanted) {
            return Decision.satisfied();
        }
        var cluster = fleet.cluster();
        var etcdctl = new Etcdctl(cluster, List.of("etcdctl"))
                .command(Etcdctl.url(seen.host().address(), cluster));
        return Decision.change(
                "a backup is made",
                HostScript.of(
                                "snapshot",
                                wanted ? "take" : "remove",
                                folder(),
                                cluster.etcd().dataDir())
                        .with(etcdctl)
                        .defining("tool", Etcdctl.tools(seen, fleet))
                        .attached(Duration.ofHours(1), Map.of()));
    }
}
