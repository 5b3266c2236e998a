package io.kha.internal.recipe.node;

import io.kha.Downloads;
import io.kha.Host;
import io.kha.Problem;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.host.ImageNames;
import io.kha.internal.recipe.runtime.RuntimeCheck;
import io.kha.internal.recipe.runtime.RuntimeReady;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.render.ContainerdConfig;
import io.kha.step.Fleet;
import io.kha.step.UnknownRead;
import io.kha.transport.Engine;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Warns of a containerd that starts pods with another {@code pause} than the archives have. It is no refusal, because a host with Internet
 * pulls the image.
 */
public final class SandboxImage {
    private static final int NAMED = 5;

    private SandboxImage() {}

    /** One warning for each image that hosts lack. */
    public static List<Problem> warnings(Fleet fleet) {
        var archived = fleet.inventory().archives().stream()
                .flatMap(archive -> archive.images().stream())
                .toList();
        var pause = archived.stream().filter(name -> name.contains("/pause:")).findFirst();
        if (fleet.cluster().runtime().engine() != Engine.CONTAINERD || pause.isEmpty()) {
            return List.of();
        }
        Map<String, List<String>> lacking = new TreeMap<>();
        for (var node : fleet.answering(Where.nodes(fleet.cluster()))) {
            lacked(node, fleet, archived).ifPresent(image -> lacking.computeIfAbsent(image, i -> new ArrayList<>())
                    .add(node.name()));
        }
        return lacking.entrySet().stream()
                .map(each -> Problem.warning(
                        String.join(", ", each.getValue().stream().limit(NAMED).toList())
                                + (each.getValue().size() > NAMED ? ", .." : ""),
                        "containerd starts every pod with the image " + each.getKey() + ", but the archives have "
                                + pause.get() + "; no pod starts unless the host can pull that image",
                        "name " + pause.get() + " in " + ContainerdConfig.PATH
                                + " (sandbox_image, or pinned_images.sandbox in a file of version 3) and restart containerd; or add "
                                + each.getKey()
                                + (fleet.cluster()
                                                .downloads()
                                                .flatMap(Downloads::bundle)
                                                .isPresent()
                                        ? " to the bundle"
                                        : " to the archives")))
                .toList();
    }

    private static Optional<String> lacked(Host node, Fleet fleet, List<String> archived) {
        var cluster = fleet.cluster();
        var seen = fleet.seen(node);
        try {
            if (RuntimeReady.hasNoConfiguration(seen, cluster) || Pending.moveToContainerd(seen, cluster)) {
                return Optional.empty(); // kha's configuration names the archives' image
            }
            return RuntimeCheck.sandboxImage(seen)
                    .filter(image -> !cluster.images().mirrors().containsKey(ImageNames.registry(image)))
                    .filter(image -> cluster.images()
                            .repository()
                            .filter(own -> image.startsWith(own + "/"))
                            .isEmpty())
                    .filter(image -> Stream.concat(archived.stream(), loaded(node, fleet))
                            .map(ImageNames::full)
                            .noneMatch(ImageNames.full(image)::equals));
        } catch (UnknownRead u) {
            return Optional.empty(); // the steps that need these answers say that they are missing
        }
    }

    private static Stream<String> loaded(Host node, Fleet fleet) {
        try {
            return fleet.seen(node).get(new Read.Images(Engine.CONTAINERD)).names().stream();
        } catch (UnknownRead u) {
            return Stream.empty(); // containerd does not run yet
        }
    }
}
