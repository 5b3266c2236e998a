package io.kha.internal.recipe.node;

import io.kha.Downloads;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.host.ImageNames;
import io.kha.internal.recipe.state.Machine;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Loads images that the runtime does not have from the controller's archives, and pins them, so that the kubelet does not delete them. */
public final class ImagesLoaded extends NamedStep implements Reviewer {
    public ImagesLoaded() {
        super(StepId.IMAGES_LOADED, "images are preloaded");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var notes = List.<Read<?>>of(Read.text(Notes.PINNED_IMAGES), ArrivingImages.NOTE, ArrivingImages.SINCE_BOOT);
        return scope.cluster().images().archives().isEmpty()
                        && scope.inventory().archives().isEmpty()
                ? notes
                : Lists.concat(
                        notes, Machine.reads(scope.inventory()), List.of(ArrivingImages.images(scope.cluster())));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var whole =
                fleet.inventory().archives().isEmpty() ? Set.<String>of() : ArrivingImages.whole(seen, fleet.cluster());
        return decide(seen, fleet, whole, "images are missing");
    }

    /** A runtime that does not run yet may have no images. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return decide(seen, fleet, Set.of(), "only missing images, which are known once the runtime runs");
    }

    private static Decision decide(Seen seen, Fleet fleet, Set<String> whole, String reason) {
        var cluster = fleet.cluster();
        if (fleet.inventory().archives().isEmpty()
                && (!cluster.images().archives().isEmpty()
                        || cluster.downloads().flatMap(Downloads::bundle).isPresent())) {
            return Decision.satisfied(); // the job has not read the archives
        }
        var engine = cluster.runtime().engine();
        var loads = new ArrayList<Op>();
        var all = new TreeSet<String>();
        var pinned = new TreeSet<String>();
        var inventory = fleet.inventory();
        for (var archive : (inventory.archives().isEmpty() ? inventory : Machine.files(seen, inventory)).archives()) {
            var needed = archive.images().stream()
                    .filter(name -> ImageNames.isNeeded(name, seen.host(), cluster))
                    .map(ImageNames::full)
                    .toList();
            all.addAll(archive.images());
            pinned.addAll(needed);
            if (whole.containsAll(needed)) {
                continue;
            }
            var byDigest =
                    archive.images().stream().filter(name -> name.contains("@")).findFirst();
            if (byDigest.isPresent() && engine == Engine.DOCKER) {
                return Reported.refused(
                        fleet,
                        seen.host().name(),
                        "Docker cannot load an image under a name with a digest",
                        Shown.plain(byDigest.get()),
                        Remedies.of("name the image by its tag and create the archive again, or use containerd"));
            }
            loads.add(new Op.LoadImages(engine, archive.file(), archive.images()));
        }
        var note = pinned.isEmpty()
                ? seen.get(Read.text(Notes.PINNED_IMAGES)).exists()
                        ? List.<Op>of(new Op.Remove(Notes.PINNED_IMAGES))
                        : List.<Op>of()
                : NeededOps.text(seen, Notes.PINNED_IMAGES, String.join("\n", pinned) + "\n");
        if (loads.isEmpty() && note.isEmpty()) {
            return Decision.satisfied();
        }
        var ops = new ArrayList<Op>();
        boolean noted = ArrivingImages.areNoted(seen);
        if (noted || !loads.isEmpty()) {
            ops.add(ArrivingImages.expected(seen, cluster, all));
            ops.addAll(loads);
        }
        // Docker keeps the layers of a load that did not end, and removes them only with an image that has them.
        if (noted
                && engine == Engine.DOCKER
                && !seen.get(ArrivingImages.SINCE_BOOT).exists()) {
            ops.addAll(List.copyOf(ops));
        }
        ops.add(ArrivingImages.arrived(cluster, pinned));
        ops.addAll(note);
        return Decision.change(
                loads.isEmpty() ? "the host has not recorded which images are from the archives" : reason, ops);
    }

    @Override
    public Review review() {
        return new Review(Topic.IMAGES, plan -> SandboxImage.warnings(plan.fleet()));
    }
}
