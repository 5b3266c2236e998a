package io.kha.internal.recipe.restore;

import io.kha.Diagnostic;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.node.ImagesLoaded;
import io.kha.internal.recipe.node.ImagesPulled;
import io.kha.internal.recipe.node.KubernetesFiles;
import io.kha.internal.recipe.node.KubernetesPackages;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.upgrade.KubeletAsked;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Recipe;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/**
 * Gets what a host will need after its wipe, while a failure still leaves the cluster as it runs. Like an upgrade it replaces kubeadm first,
 * which alone knows the names of its images.
 */
final class RebuildTried extends FixedReadsStep implements MaintenanceStep, Reviewer {
    private final Restore restore;
    private final Recipe recipe;

    RebuildTried(Restore restore, Recipe recipe) {
        super(StepId.RESTORE_TRIED, "the host can be rebuilt", List.of(Read.text(Notes.RESTORE_TRIED), Misfits.WIPING));
        this.restore = restore;
        this.recipe = recipe;
    }

    private boolean isDue(Seen seen, Fleet fleet) {
        var misfits = new Misfits(restore, fleet);
        return misfits.mayRebuild()
                && !seen.get(Misfits.WIPING).exists()
                && misfits.reason(seen.host()).isPresent();
    }

    /** Changes of sources follow the wipe, and may be what makes a download work. */
    private boolean canFetch(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        boolean runs = !Where.runtimes(cluster).contains(seen.host())
                || (seen.unit(Runtimes.unit(cluster.runtime())).isActive() && !Pending.moveToContainerd(seen, cluster));
        return runs
                && recipe.placements().stream()
                        .filter(it -> Trait.SETS_SOURCES.isOf(it.step().id()))
                        .filter(it -> it.where().apply(cluster).contains(seen.host()))
                        .allMatch(it -> it.step().decide(seen, fleet) instanceof Decision.Satisfied);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var note = NeededOps.text(seen, Notes.RESTORE_TRIED, restore.id() + "\n");
        if (note.isEmpty() || !isDue(seen, fleet)) {
            return Decision.satisfied();
        }
        var cluster = fleet.cluster();
        var ops = new ArrayList<Op>();
        boolean leaves = cluster.leaving().contains(seen.host());
        boolean fetches = !leaves && canFetch(seen, fleet);
        if (fetches && Where.isNode(cluster, seen.host()) && cluster.binaries().isEmpty()) {
            ops.addAll(KubernetesFiles.kubeadm(seen, fleet));
            // The usual steps refuse what these would.
            var parts = List.of(
                    KubernetesPackages.withoutKubelet(seen, fleet),
                    new ImagesLoaded().decide(seen, fleet),
                    ImagesPulled.asIfNew(seen, fleet));
            Lists.only(Decision.Change.class, parts).forEach(part -> ops.addAll(part.ops()));
            ops.addAll(KubeletAsked.packageTried(seen, fleet));
        }
        if ((leaves || cluster.etcdMembers().contains(seen.host()))
                && seen.file(cluster.etcd().dataDir()).exists()) {
            ops.addAll(new RestoreSwap(restore, seen, fleet).trial(leaves, fetches));
        }
        return Decision.of("the host is about to be wiped", ops.isEmpty() ? ops : Lists.concat(ops, note));
    }

    @Override
    public Review review() {
        return new Review(Topic.RESET, plan -> Known.orElse(() -> warnings(plan.fleet()), List.of()));
    }

    private List<Diagnostic> warnings(Fleet fleet) {
        return fleet.answering(Where.mastersAndEtcd(fleet.cluster())).stream()
                .filter(host -> isDue(fleet.seen(host), fleet) && !canFetch(fleet.seen(host), fleet))
                .map(
                        host -> Reported.warning(
                                        fleet,
                                        host.name(),
                                        "kha cannot test the download of packages and images before it wipes the host",
                                        Remedies.of(
                                                "check that the host can download the packages and images of the backup's Kubernetes version"))
                                .withDetail(
                                        ". ",
                                        "Either the container runtime is stopped, or the host's files, proxy, repositories, mirrors or registry credentials change"))
                .toList();
    }
}
