package io.kha.internal.recipe.hardening;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.upgrade.KubeletUpgraded;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.EtcdUser;
import io.kha.internal.render.HardenedFiles;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.shell.Words;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes etcd's user, has the kubelet close the benchmark's files at each start, and corrects their modes and owners now. Restarts nothing. */
public final class HostHardened extends NamedStep implements Reviewer {
    /** Marks a host on which {@link HardeningUndone} has work when the definition drops its hardening. */
    public static final Read.File NOTE = Read.text(Notes.SETTINGS + "hardening");

    private static final Unfinished UNFINISHED = new Unfinished("hardening");
    private static final Read.Command GROUP = Read.command("getent", "group", EtcdUser.NAME);
    private static final Read.Command USER = Read.command("getent", "passwd", EtcdUser.NAME);

    public HostHardened() {
        super(StepId.HARDENING_HOST, "file permissions, owners and users follow the CIS benchmark");
    }

    public static List<Host> hosts(Cluster cluster) {
        return cluster.hardening().isPresent() ? cluster.hosts() : List.of();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(Drift.reads(scope.host(), scope.cluster()));
        reads.addAll(Roles.reads());
        reads.add(new Read.Unit(Names.KUBELET));
        reads.addAll(List.of(NOTE, Read.text(HardenedFiles.DROP_IN), Read.file(Notes.ETCD_FORMED), UNFINISHED.read()));
        if (scope.cluster().etcdMembers().contains(scope.host())) {
            reads.addAll(List.of(GROUP, USER));
            passed(scope.cluster()).forEach(folder -> reads.add(Read.file(folder)));
        }
        return reads;
    }

    /** The folders that a member as a unit goes through. A pod has its folders mounted. */
    private static List<String> passed(Cluster cluster) {
        return Stream.of(cluster.etcd().dataDir(), PkiFiles.ETCD_FOLDER)
                .filter(_ -> !cluster.etcd().isStacked())
                .flatMap(path -> IntStream.range(1, path.length())
                        .filter(i -> path.charAt(i) == '/')
                        .mapToObj(i -> path.substring(0, i)))
                .toList();
    }

    private static boolean isClosed(FileState folder) {
        return folder.kind() == FileState.Kind.DIRECTORY
                && !folder.owner().startsWith(EtcdUser.NAME + ":")
                && (Integer.parseInt(folder.mode(), 8) & (folder.owner().matches(".*:(root|etcd)") ? 010 : 01)) == 0;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var host = seen.host();
        var reasons = new ArrayList<String>();
        var ops = new ArrayList<>(NeededOps.text(seen, NOTE.path(), ""));
        if (cluster.etcdMembers().contains(host)) {
            var closed = passed(cluster).stream()
                    .filter(folder -> isClosed(seen.file(folder)))
                    .findFirst();
            if (closed.isPresent()) {
                return Reported.refused(
                        fleet,
                        host.name(),
                        "the user " + EtcdUser.NAME + " could not reach etcd's files in " + closed.get()
                                + ", which has the mode "
                                + seen.file(closed.get()).mode(),
                        Remedies.of(
                                "run ",
                                Remedies.command(seen.host(), "chmod a+x " + Words.quote(closed.get()))
                                        .as("`chmod a+x " + closed.get() + "`"),
                                " on the host"));
            }
            ops.addAll(account(seen));
        }
        if (Where.isNode(cluster, host)) {
            var dropIn =
                    new ArrayList<>(NeededOps.text(seen, HardenedFiles.DROP_IN, HardenedFiles.dropIn(cluster, host)));
            if (!dropIn.isEmpty() || seen.get(UNFINISHED.read()).exists()) {
                if (seen.unit(Names.KUBELET).exists()) { // a unit that comes later is read with its drop-ins
                    dropIn.add(new Op.Unit(Names.KUBELET, Op.Unit.Action.RELOAD));
                }
                ops.addAll(UNFINISHED.around(dropIn));
            }
        }
        if (!ops.isEmpty()) {
            reasons.add("the host is not hardened");
        }
        // On a new host the units do this when they start.
        if (Where.isNode(cluster, host)
                ? Roles.isNode(seen)
                : seen.file(Notes.ETCD_FORMED).exists()) {
            // Amid an upgrade the kubelet's restart is still to come, and the saved plan has to go on as it is.
            var upgrading = Roles.isNode(seen)
                    && (new KubeletUpgraded().hasBegun(seen)
                            || Components.of(cluster).hasOtherKubelet(seen, fleet));
            for (var drift : upgrading ? Drift.ofEtcd(seen, cluster) : Drift.on(seen, cluster)) {
                reasons.add(drift.what());
                ops.add(Drift.run(drift.mending()));
            }
        }
        return Decision.of(String.join("; ", reasons), ops);
    }

    @Override
    public Review review() {
        return new Review(Topic.DISRUPTION, RefusedWorkloads::warnings);
    }

    /** The package of Debian makes the same account, and takes one that exists. */
    private static List<Op> account(Seen seen) {
        var ops = new ArrayList<Op>();
        if (!seen.get(GROUP).ok()) {
            ops.add(Drift.run(List.of("groupadd", "--system", EtcdUser.NAME)));
        }
        if (!seen.get(USER).ok()) {
            ops.add(Drift.run(List.of(
                    "useradd",
                    "--system",
                    "--gid=" + EtcdUser.NAME,
                    "--no-create-home",
                    "--home-dir=/var/lib/etcd",
                    "--shell=/usr/sbin/nologin",
                    EtcdUser.NAME)));
        }
        return ops;
    }
}
