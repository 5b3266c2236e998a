package io.kha.internal.recipe.node;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Downloads;
import io.kha.Host;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.host.ImageNames;
import io.kha.internal.recipe.runtime.ContainerdFile;
import io.kha.internal.recipe.runtime.RuntimeCheck;
import io.kha.internal.recipe.runtime.RuntimeReady;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.step.Fleet;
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
 * Warns of a containerd that starts pods with another {@code pause} than the archives or the cluster's repository have. It is no refusal,
 * because a host with Internet pulls the image.
 */
public final class SandboxImage {
    private static final int NAMED = 5;
    private static final String REGISTRY = "registry.k8s.io";

    /** Stands for the default of a containerd that is still to come. Its tag depends on that one's version. */
    private static final String DEFAULT = REGISTRY + "/pause";

    private SandboxImage() {}

    /** One warning for each image that hosts lack. */
    public static List<Diagnostic> warnings(Fleet fleet) {
        var cluster = fleet.cluster();
        var archived = ContainerdFile.archived(fleet);
        var inArchives =
                archived.stream().filter(name -> name.contains("/pause:")).findFirst();
        var pause = inArchives.or(() -> cluster.images()
                .repository()
                .filter(own -> !own.equals(REGISTRY))
                .map(own -> own + "/" + ContainerdConfig.pause(Release.of(cluster))));
        if (cluster.runtime().engine() != Engine.CONTAINERD || pause.isEmpty()) {
            return List.of();
        }
        Map<String, List<String>> lacking = new TreeMap<>();
        for (var node : fleet.answering(Where.nodes(cluster))) {
            lacked(node, fleet, archived, inArchives.isPresent())
                    .ifPresent(image -> lacking.computeIfAbsent(image, _ -> new ArrayList<>())
                            .add(node.name()));
        }
        return lacking.entrySet().stream()
                .map(each -> Diagnostic.warning(
                        String.join(", ", each.getValue().stream().limit(NAMED).toList())
                                + (each.getValue().size() > NAMED ? ", .." : ""),
                        what(
                                each.getKey(),
                                (inArchives.isPresent() ? "the archives have " : "the definition's repository has ")
                                        + pause.get()),
                        remedy(each.getKey(), pause.get(), cluster)))
                .toList();
    }

    private static String what(String lacked, String given) {
        return lacked.equals(DEFAULT)
                ? ContainerdConfig.PATH
                        + " names no pause image, so the containerd that kha installs starts every pod with its own default, while "
                        + given + ". If the two differ, no pod starts unless the host can pull from " + REGISTRY
                : "containerd starts every pod with the image " + lacked + ", but " + given
                        + ". No pod starts unless the host can pull that image";
    }

    private static String remedy(String lacked, String pause, Cluster cluster) {
        var edit = "name " + pause + " in " + ContainerdConfig.PATH
                + " (sandbox_image, or pinned_images.sandbox in a file of version 3)";
        return lacked.equals(DEFAULT)
                ? edit
                : edit + " and restart containerd; or add " + lacked
                        + (cluster.downloads().flatMap(Downloads::bundle).isPresent()
                                ? " to the bundle"
                                : " to the archives");
    }

    private static Optional<String> lacked(Host node, Fleet fleet, List<String> archived, boolean pauseIsArchived) {
        var cluster = fleet.cluster();
        var seen = fleet.seen(node);
        try {
            if (RuntimeReady.hasNoConfiguration(seen, cluster) || Pending.moveToContainerd(seen, cluster)) {
                return Optional.empty(); // kha's configuration names the image
            }
            if (RuntimeCheck.getsDefaultSandbox(seen, cluster)) {
                return Optional.of(DEFAULT)
                        .filter(_ -> !cluster.images().mirrors().containsKey(REGISTRY));
            }
            if (!pauseIsArchived && seen.get(Roles.KUBELET).exists()) {
                return Optional.empty(); // the node has got its image somehow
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
        } catch (UnknownRead _) {
            return Optional.empty(); // the steps that need these answers say that they are missing
        }
    }

    private static Stream<String> loaded(Host node, Fleet fleet) {
        // containerd does not run yet.
        return Known.orElse(
                () -> fleet.seen(node).get(new Read.Images(Engine.CONTAINERD)).names().stream(), Stream.empty());
    }
}
