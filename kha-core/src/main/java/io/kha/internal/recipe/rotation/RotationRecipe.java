package io.kha.internal.recipe.rotation;

import static io.kha.internal.recipe.base.Order.oneAtATime;
import static io.kha.step.Placement.on;
import static io.kha.step.Placement.onApi;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Rotation;
import io.kha.internal.recipe.backup.SnapshotBefore;
import io.kha.internal.recipe.backup.SnapshotOccasion;
import io.kha.internal.recipe.backup.TimerFiles;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Order;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.certificates.KubectlUsers;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.node.NodeFilesWhole;
import io.kha.internal.step.BuiltInStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The recipes of a rotation's stages. */
public final class RotationRecipe {
    static final List<RotatedKey> ALL =
            Stream.of(Rotation.Key.values()).map(RotatedKey::new).toList();

    private RotationRecipe() {}

    /**
     * Only reaches the hosts. A stage needs them all, and its own plan would wait for a dead one several times: for the downloads, over
     * SSH, and through etcd and the API.
     */
    public static Recipe hostsAnswer(Rotation stage) {
        return Recipe.of(List.of(on(Cluster::hosts, new Answers(StepId.STAGE_ALLOWED.in(stage), "the host answers"))));
    }

    private record Answers(String id, String title) implements BuiltInStep {
        @Override
        public List<Read<?>> reads(Scope scope) {
            return Ownership.READS;
        }

        @Override
        public Decision decide(Seen seen, Fleet fleet) {
            return Decision.satisfied();
        }
    }

    /** Each step ends on all hosts before the next begins. */
    public static Recipe of(Rotation stage, Rotation.Key... named) {
        var keys = Set.copyOf(List.of(named));
        var all = new ArrayList<>(List.of(
                on(Where::nodes, new NodeFilesWhole()),
                on(cluster -> Lists.with(cluster.hosts(), Fleet.API), new RotationAllowed(stage, keys))));
        if (stage == Rotation.TRUST_BOTH) {
            all.addAll(SnapshotBefore.placements(new SnapshotOccasion.BeforeRotation()));
        }
        all.add(on(Cluster::masters, new RotationNoted(stage, false, keys)));
        all.addAll(work(stage));
        all.add(on(Cluster::masters, new RotationNoted(stage, true, keys)));
        if (stage == Rotation.DISTRUST_OLD) {
            var files = new RotationCleared(StepId.STAGE_CLEARED.in(stage), "the rotation's files are gone", files());
            var note = new RotationCleared(
                    StepId.STAGE_OVER.in(stage), "the rotation's state file is removed", List.of(Notes.ROTATION));
            all.addAll(List.of(on(Cluster::hosts, files), on(Cluster::masters, note)));
        }
        return Recipe.of(Order.inTurn(List.of(), all));
    }

    /** What a rotation leaves on hosts. One that an earlier release began has a marker for the objects, and lists of its own. */
    private static List<String> files() {
        var files = new LinkedHashSet<String>();
        ALL.forEach(key -> files.addAll(key.temporary()));
        Stream.of(Rotation.values())
                .flatMap(stage -> work(stage).stream().map(Placement::step))
                .filter(RotationStep.class::isInstance)
                .forEach(step -> files.add(((RotationStep) step).marker()));
        files.addAll(List.of(RotationStep.MARKERS + "objects", PodsListed.LIST.path()));
        Stream.of(Rotation.values())
                .forEach(stage -> files.add(PodsListed.earlierList(stage).path()));
        return List.copyOf(files);
    }

    private static List<Placement> work(Rotation stage) {
        Function<Cluster, List<Host>> oneMaster = cluster -> cluster.masters().subList(0, 1);
        var all = new ArrayList<Placement>();
        if (stage == Rotation.TRUST_BOTH) {
            ALL.forEach(key -> all.add(on(
                    Cluster::masters,
                    new RotationStep(
                            stage,
                            key.step(),
                            "the new key is stored on the master, but not used yet",
                            work -> work.make(key)))));
        }
        if (stage == Rotation.ISSUE_NEW) {
            all.add(on(
                    Cluster::masters,
                    new RotationStep(
                            stage, StepId.STAGE_SIGNING, "the master signs with the new keys", RotationWork::signing)));
            all.add(on(
                    Where::nodes,
                    new RotationStep(
                            stage,
                            StepId.STAGE_CERTIFICATES,
                            "the certificates that kha issues for the node are reissued",
                            RotationWork::certificates)));
        }
        if (stage == Rotation.DISTRUST_OLD) {
            all.add(on(
                    oneMaster,
                    new RotationStep(
                            stage,
                            StepId.STAGE_TOKENS,
                            "token Secrets are signed with the new key",
                            RotationWork::tokens)));
        }
        var state = switch (stage) {
            case TRUST_BOTH -> " the old and the new keys";
            case ISSUE_NEW -> " what the new keys have signed";
            case DISTRUST_OLD -> " only the new keys";
        };
        var verb = stage == Rotation.ISSUE_NEW ? " use" : " trust";
        all.addAll(List.of(
                oneAtATime(
                        Cluster::etcdMembers,
                        new RotationStep(
                                stage, StepId.STAGE_ETCD, "etcd's members" + verb + state, RotationWork::etcd)),
                oneAtATime(
                        Cluster::masters,
                        new RotationStep(
                                stage,
                                StepId.STAGE_CONTROL_PLANE,
                                "the masters" + verb + state,
                                RotationWork::controlPlane)),
                on(Cluster::masters, new KubectlUsers()),
                oneAtATime(
                        Where::nodes,
                        new RotationStep(stage, StepId.STAGE_NODES, "the nodes" + verb + state, RotationWork::node)),
                on(Cluster::hosts, new RotationProven(stage))));
        if (stage != Rotation.ISSUE_NEW) {
            all.add(onApi(new AuthoritiesPublished(stage, "the API publishes" + state)));
        }
        all.add(on(oneMaster, new PodsListed(stage)));
        all.add(onApi(new WorkloadsRestarted(stage, "the pods" + verb + state)));
        if (stage == Rotation.DISTRUST_OLD) {
            all.add(oneAtATime(
                    Cluster::etcdMembers,
                    new RotationStep(
                            stage,
                            StepId.STAGE_TIMER,
                            "scheduled snapshots record that the keys have changed",
                            work -> TimerFiles.rotated(work.seen(), work.fleet()))));
        }
        return all;
    }

    /** What the steps of a plan show; empty if the plan is no stage of a rotation. */
    public static Optional<List<Object>> stageAndKeys(Plan plan) {
        var ids = plan.steps().stream().map(PlannedStep::id).collect(Collectors.toSet());
        return StepId.stage(plan.steps()).map(stage -> {
            var keys = ALL.stream().filter(key -> ids.contains(key.step().in(stage)));
            return Stream.<Object>concat(Stream.of(stage), keys.map(RotatedKey::key))
                    .toList();
        });
    }
}
