package io.kha.internal.recipe.node;

import io.kha.Cluster;
import io.kha.internal.recipe.host.ImageNames;
import io.kha.internal.recipe.state.Machine;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Loads images that the runtime does not have, from the controller's archives. */
public final class ImagesLoaded extends NamedStep implements Reviewer {
    public ImagesLoaded() {
        super(StepId.IMAGES_LOADED, "images are preloaded");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return scope.cluster().images().archives().isEmpty()
                        && scope.inventory().archives().isEmpty()
                ? List.of()
                : Lists.with(Machine.reads(scope.inventory()), images(scope.cluster()));
    }

    private static Read.Images images(Cluster cluster) {
        return new Read.Images(cluster.runtime().engine());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return fleet.inventory().archives().isEmpty()
                ? Decision.satisfied()
                : decide(seen, fleet, seen.get(images(fleet.cluster())).names(), "images are missing");
    }

    /** A runtime that does not run yet may have no images. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return decide(seen, fleet, Set.of(), "only missing images, which are known once the runtime runs");
    }

    private static Decision decide(Seen seen, Fleet fleet, Set<String> there, String reason) {
        var cluster = fleet.cluster();

        var present = there.stream().map(ImageNames::full).collect(Collectors.toSet());
        var ops = new ArrayList<Op>();
        for (var archive : Machine.files(seen, fleet.inventory()).archives()) {
            var needed = archive.images().stream()
                    .filter(name -> ImageNames.isNeeded(name, seen.host(), cluster))
                    .anyMatch(name -> !present.contains(ImageNames.full(name)));
            var pinned =
                    archive.images().stream().filter(name -> name.contains("@")).findFirst();
            if (needed && pinned.isPresent() && cluster.runtime().engine() == Engine.DOCKER) {
                return Decision.refused(
                        seen.host().name(),
                        "Docker cannot load an image under a name with a digest: " + Shown.plain(pinned.get()),
                        "name the image by its tag and create the archive again, or use containerd");
            }
            if (needed) {
                ops.add(new Op.LoadImages(cluster.runtime().engine(), archive.file(), archive.images()));
            }
        }
        return Decision.of(reason, ops);
    }

    @Override
    public Review review() {
        return new Review(Topic.IMAGES, plan -> SandboxImage.warnings(plan.fleet()));
    }
}
