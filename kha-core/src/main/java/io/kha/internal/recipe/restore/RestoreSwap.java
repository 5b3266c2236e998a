package io.kha.internal.recipe.restore;

import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdContainer;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdMembership;
import io.kha.internal.recipe.etcdmember.EtcdProgram;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.state.Machine;
import io.kha.internal.render.EtcdArguments;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.render.EtcdUser;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.CommandAnswer;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The operations that change the data in a member's folder: for a restore, for undoing one, and for giving one up. */
record RestoreSwap(Restore restore, Seen seen, Fleet fleet) {
    static final FileState FOLDER = new FileState(FileState.Kind.DIRECTORY, "0700", NeededOps.ROOT, 0, "", null, null);
    static final String ETCDUTL = EtcdProgram.path("etcdutl", true);

    private String data() {
        return fleet.cluster().etcd().dataDir();
    }

    /** Touches nothing that runs. Afterwards the member has the folder {@code restored}, whose absence later shows a missing disk. */
    List<Op> prepare() {
        var cluster = fleet.cluster();
        var ops = new ArrayList<Op>();
        if (restore.kind() != Restore.Kind.RESTORE) {
            return Stream.of(data(), data() + "/" + Names.RESTORED)
                    .filter(path -> !seen.file(path).exists())
                    .<Op>map(path -> new Op.MakeDirectory(path, "0700", NeededOps.ROOT))
                    .toList();
        }
        var backup = restore.backup().orElseThrow();
        // The data that another restore has prepared is about to go.
        ops.addAll(NeededOps.text(seen, Restore.NOTE.path(), Restore.Stage.BEGUN.note(restore.id())));
        ops.addAll(etcdutl());
        // The member may still run, as its own user.
        var isEtcds = EtcdUser.isWanted(cluster) || seen.file(data()).owner().equals(EtcdUser.OWNER);
        ops.add(new Op.MakeDirectory(data(), "0700", isEtcds ? EtcdUser.OWNER : NeededOps.ROOT));
        ops.add(NeededOps.written(Notes.SENT_BACKUP, "0600", backup.snapshot()));
        // A token of its own makes another etcd, with which no old member can talk.
        ops.add(HostScript.of(
                        "restore-prepare",
                        data(),
                        Notes.SENT_BACKUP,
                        String.valueOf(backup.bytes()),
                        "--name=" + seen.host().name(),
                        "--initial-advertise-peer-urls=" + EtcdMembership.peer(seen.host(), cluster),
                        "--initial-cluster="
                                + EtcdArguments.of(cluster, seen.host(), Restore.members(fleet), false)
                                        .members(),
                        "--initial-cluster-token=kha-" + restore.id(),
                        "--bump-revision=" + restore.bump(),
                        "--mark-compacted")
                .defining(
                        "tool",
                        cluster.etcd().isStacked() ? StackedEtcd.imageTools(cluster) : Etcdctl.tools(seen, fleet))
                .attached(
                        Duration.ofHours(1),
                        Map.of(
                                Read.file(data() + "/" + Names.RESTORED),
                                FOLDER,
                                Read.file(data() + "/" + Names.RESTORED + "/member"),
                                FOLDER)));
        ops.add(HostScript.of("restore-alarms", data()).attached(Duration.ofMinutes(10), Map.of()));
        return List.copyOf(ops);
    }

    private List<Op> etcdutl() {
        var cluster = fleet.cluster();
        var etcdutl = Machine.files(seen, fleet.inventory()).programs().get("etcdutl");
        return etcdutl == null || Runtimes.runsEtcd(cluster)
                ? List.of()
                : NeededOps.file(seen, ETCDUTL, "0755", etcdutl);
    }

    /** Fails where a rebuild or {@link #prepare} would. */
    List<Op> trial(boolean leaves, boolean fetches) {
        var cluster = fleet.cluster();
        var etcd = cluster.etcd();
        boolean asks = fetches
                && (etcd.isStacked()
                        || Runtimes.runs(cluster.runtime(), etcd)
                        || !EtcdProgram.installsEtcd(seen, fleet));
        var extent = !asks ? "room" : etcd.isStacked() && etcd.image().isEmpty() ? "image" : "tool";
        long bytes = leaves ? 0 : restore.backup().orElseThrow().bytes();
        var script = HostScript.of("restore-try", data(), String.valueOf(bytes), extent);
        if (!asks) {
            return List.of(script.attached(Duration.ofHours(1), Map.of()));
        }
        var tool = new ArrayList<>(etcd.isStacked() ? StackedEtcd.imageTools(cluster) : Etcdctl.tools(seen, fleet));
        tool.replaceAll(word -> word.replace(StackedEtcd.MANIFEST.path(), "/dev/null")); // the wipe removes it
        return Lists.with(etcdutl(), script.defining("tool", tool).attached(Duration.ofHours(1), Map.of()));
    }

    List<Op> swap() {
        var keeps = restore.kind() == Restore.Kind.RESTORE || UndoObstacles.hasData(restore, seen, fleet);
        var makes = new HashMap<>(ApiLists.DISTURBED);
        // Any object may be another afterwards, and a saved plan has to hold while the API is stopped.
        makes.putAll(ApiLists.EVERYTHING);
        makes.put(Read.file(data() + "/member"), keeps ? FOLDER : FileState.ABSENT);
        if (restore.kind() == Restore.Kind.UNDO) {
            // The former etcd may have other members than the one that answers while the plan is made.
            var member = EtcdMember.of(seen.host(), fleet);
            Stream.of(member.membersRead(), member.healthRead())
                    .forEach(read -> makes.put(read, new CommandAnswer(1, "", "")));
        }
        var ops = new ArrayList<Op>();
        if (keeps && restore.kind() != Restore.Kind.GIVE_UP) {
            ops.addAll(NeededOps.text(seen, Notes.ETCD_FORMED, ""));
        }
        var script = switch (restore.kind()) {
            case RESTORE -> HostScript.of("restore-swap", data());
            case UNDO ->
                HostScript.of(
                        "restore-undo",
                        data(),
                        FormerCluster.of(fleet).orElseThrow().id());
            case GIVE_UP -> HostScript.of("restore-discard", data(), Notes.SENT_BACKUP);
        };
        if (!keeps && !fleet.cluster().etcd().isStacked()) {
            ops.addAll(forgetMembership());
        }
        ops.add(script.attached(Duration.ofMinutes(10), makes));
        return ops;
    }

    /** Makes a member without the former data look like a new host, which {@code EtcdJoined} adds in the place of its former self. */
    private List<Op> forgetMembership() {
        var ops = new ArrayList<Op>();
        if (Runtimes.runsEtcd(fleet.cluster())) {
            ops.addAll(
                    seen.get(EtcdContainer.READ).exists() ? NeededOps.containerRemoved(EtcdContainer.NAME) : List.of());
        } else if (seen.unit(EtcdUnit.NAME).exists()) {
            ops.addAll(List.of(
                    new Op.Unit(EtcdUnit.NAME, Op.Unit.Action.DISABLE),
                    new Op.Unit(EtcdUnit.NAME, Op.Unit.Action.STOP)));
        }
        ops.addAll(NeededOps.removed(seen, EtcdUnit.ENVIRONMENT, Notes.ETCD_FORMED));
        return ops;
    }
}
