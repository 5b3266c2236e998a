package io.kha.internal.recipe.node;

import io.kha.Cluster;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.host.ImageNames;
import io.kha.internal.recipe.runtime.ContainerdPlaced;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Pulls Kubernetes' images one by one before kubeadm makes a node or upgrades the cluster, so that they neither count against kubeadm's limits
 * nor stay broken after a power cut. The images that have Kubernetes' version tell whether that is due: only kubeadm knows the others' tags.
 */
public final class ImagesPulled extends NamedStep implements MaintenanceStep {
    /** For the largest image at 60 kB/s. */
    private static final Duration LIMIT = Duration.ofMinutes(30);

    private final boolean forUpgrade;

    /** @param forUpgrade whether the step is for the nodes of a cluster that is upgraded, whose runtimes may have to be replaced first */
    public ImagesPulled(boolean forUpgrade) {
        super(forUpgrade ? StepId.UPGRADE_IMAGES : StepId.IMAGES_PULLED, "Kubernetes' images are pulled");
        this.forUpgrade = forUpgrade;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var notes = List.<Read<?>>of(ArrivingImages.NOTE, Read.text(Notes.PINNED_IMAGES));
        return pulls(scope.cluster())
                ? Lists.concat(notes, Pending.versionReads(), List.of(ArrivingImages.images(scope.cluster())))
                : notes;
    }

    private static boolean pulls(Cluster cluster) {
        return cluster.binaries().isEmpty()
                && Release.of(cluster).isMaintained()
                && cluster.kubeadm().ignorePreflight().stream().noneMatch("ImagePull"::equalsIgnoreCase);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return decide(seen, fleet, () -> ArrivingImages.whole(seen, fleet.cluster()), "images are missing");
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return decide(seen, fleet, Set::of, "only missing images, which are known once the runtime runs");
    }

    private Decision decide(Seen seen, Fleet fleet, Supplier<Set<String>> whole, String reason) {
        var cluster = fleet.cluster();
        boolean pulls = pulls(cluster) && Where.isNode(cluster, seen.host());
        boolean isNew = pulls && !seen.get(Roles.KUBELET).exists();
        if (forUpgrade != (pulls && !isNew && Pending.upgrade(fleet.advisory()))) {
            return Decision.satisfied();
        }
        return pulled(isNew || (forUpgrade && !ContainerdPlaced.isBehind(seen, fleet)), seen, fleet, whole, reason);
    }

    /** For a node that is about to be made again. */
    public static Decision asIfNew(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        return pulled(pulls(cluster), seen, fleet, () -> ArrivingImages.whole(seen, cluster), "images are missing");
    }

    private static Decision pulled(boolean due, Seen seen, Fleet fleet, Supplier<Set<String>> whole, String reason) {
        var cluster = fleet.cluster();
        var names = new ArrayList<>(due ? needed(seen, cluster) : List.of());
        fleet.inventory().archives().stream()
                .flatMap(archive -> archive.images().stream())
                .forEach(archived -> names.removeIf(name -> is(archived, name, cluster)));
        var missing = names.stream()
                .filter(name -> isVersioned(name) && whole.get().stream().noneMatch(image -> is(image, name, cluster)))
                .toList();
        if (!missing.isEmpty()) {
            names.removeIf(ImagesPulled::isVersioned); // these go last, so that an interrupted run leaves the step due
            return Decision.change(
                    reason,
                    Lists.concat(names, missing).stream()
                            .map(name -> pull(name, cluster))
                            .toList());
        }
        return ArrivingImages.areNoted(seen)
                ? Decision.change(
                        "an interrupted run may have left broken images",
                        ArrivingImages.expected(seen, cluster, List.of()),
                        ArrivingImages.arrived(
                                cluster, seen.text(Notes.PINNED_IMAGES).lines().toList()))
                : Decision.satisfied();
    }

    private static List<String> needed(Seen seen, Cluster cluster) {
        return NeededImages.ofKubeadm(cluster).stream()
                .filter(name -> cluster.masters().contains(seen.host())
                        || name.equals("pause")
                        || (name.startsWith("kube-proxy:")
                                && cluster.serviceProxy().isKubeProxy()))
                .map(name -> name.equals("etcd") ? cluster.etcd().image().orElse(name) : name)
                .toList();
    }

    private static boolean isVersioned(String name) {
        return name.startsWith("kube-") && !name.contains("/");
    }

    private static boolean is(String reference, String needed, Cluster cluster) {
        if (needed.contains("/")) {
            return ImageNames.full(reference).equals(ImageNames.full(needed));
        }
        return NeededImages.is(reference, needed)
                && cluster.images()
                        .repository()
                        .map(own -> ImageNames.full(reference).startsWith(ImageNames.full(own + "/")))
                        .orElse(true);
    }

    private static Op pull(String name, Cluster cluster) {
        var client = cluster.runtime().engine() == Engine.DOCKER
                ? "docker"
                : Release.of(cluster).needsCrictl() ? "crictl" : "cri";
        return ArrivingImages.script(
                        "pull-image",
                        name,
                        isVersioned(name) ? "need" : "try",
                        client,
                        "v" + cluster.kubernetes(),
                        cluster.images().repository().orElse(""))
                .attached(LIMIT, ArrivingImages.ended(Map.of(ArrivingImages.images(cluster), Op.Unsettled.UNSETTLED)));
    }
}
