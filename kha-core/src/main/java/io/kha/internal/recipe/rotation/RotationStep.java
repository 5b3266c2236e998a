package io.kha.internal.recipe.rotation;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Rotation;
import io.kha.internal.recipe.backup.TimerFiles;
import io.kha.internal.recipe.base.BatchedStep;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.binaries.UnitCertificates;
import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Work of a stage that is done once on a host. A marker file tells the last stage for which it was done. */
record RotationStep(Rotation stage, StepId step, String title, Function<RotationWork, List<Op>> work)
        implements BatchedStep, Disruptive {
    static final String MARKERS = RotationNote.READ.path() + "-";

    @Override
    public String id() {
        return step.in(stage);
    }

    String marker() {
        return MARKERS + step.withoutGroup();
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        return switch (step) {
            case STAGE_SIGNING -> Set.of(Outage.NEW_SIGNER);
            case STAGE_ETCD ->
                stage == Rotation.ISSUE_NEW
                        ? Set.of()
                        : cluster.etcd().isStacked()
                                ? Set.of(Outage.ETCD_RESTART, Outage.APISERVER_RESTART)
                                : Set.of(Outage.ETCD_RESTART);
            case STAGE_CONTROL_PLANE ->
                stage == Rotation.DISTRUST_OLD
                        ? Set.of(Outage.APISERVER_RESTART, Outage.OLD_KEYS_DISTRUSTED)
                        : Set.of(Outage.APISERVER_RESTART);
            default -> Set.of();
        };
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(new RotationProven(stage).reads(scope));
        reads.addAll(List.of(Read.text(marker()), RotationWork.UNFINISHED.read()));
        if (step == StepId.STAGE_ETCD) {
            reads.addAll(List.of(
                    EtcdMember.of(scope).membersRead(), EtcdMember.of(scope).healthRead()));
            reads.addAll(EtcdMember.of(scope).reads());
        }
        if (step == StepId.STAGE_TIMER) {
            reads.addAll(List.of(TimerFiles.FOLDERS, TimerFiles.ROTATIONS));
        }
        reads.addAll(Components.of(scope.cluster()).reads(scope));
        UnitCertificates.all(scope.host(), scope.cluster()).forEach(leaf -> reads.addAll(leaf.reads()));
        Stream.of(CaFiles.values()).forEach(ca -> reads.add(Read.file(ca.key())));
        return reads;
    }

    /** A master whose join waits for this stage has keys, but none of kubeadm's programs yet. */
    private boolean isLeftToJoin(Seen seen, Cluster cluster) {
        return (step == StepId.STAGE_CONTROL_PLANE
                        || step == StepId.STAGE_NODES
                        || (step == StepId.STAGE_ETCD && cluster.etcd().isStacked()))
                && RotationJoined.isUnjoinedMaster(seen, cluster);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var note = RotationNote.of(fleet).filter(now -> now.stage() == stage && !now.isOver());
        var marker = NeededOps.text(seen, marker(), stage + "\n");
        var ops = note.isEmpty() || marker.isEmpty() || isLeftToJoin(seen, fleet.cluster())
                ? List.<Op>of()
                : work.apply(new RotationWork(stage, note.get().keys(), seen, fleet));
        return ops.isEmpty()
                ? Decision.satisfied()
                : Decision.change(
                        "this rotation stage has not been applied here yet",
                        Stream.concat(ops.stream(), marker.stream()).toList());
    }
}
