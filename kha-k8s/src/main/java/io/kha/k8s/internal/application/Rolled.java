package io.kha.k8s.internal.application;

import io.kha.ErrorCode;
import io.kha.Version;
import io.kha.internal.objects.Doc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A Deployment's change to another image.
 *
 * @param patch to be merged strategically
 * @param notes about this rollout
 */
public record Rolled(Doc patch, List<String> notes) {

    public static Rolled to(String image, Doc deployment, Version version) {
        var next = deployment.copy();
        var container = container(image, deployment);
        containers(next).stream()
                .filter(c -> c.text("name").equals(container))
                .forEach(c -> c.edit().put("image", image));
        var complete = ZeroDowntime.of(next, version);
        var changed = new ArrayList<Map<String, Object>>();
        var notes = new ArrayList<>(complete.notes());
        for (var c : containers(complete.deployment())) {
            var fields = new HashMap<String, Object>(Map.of("name", c.text("name"), "image", c.text("image")));
            if (!containers(next).contains(c)) {
                Stream.of("readinessProbe", "lifecycle")
                        .filter(c::has)
                        .forEach(key -> fields.put(key, c.at(key).node()));
                notes.add(
                        deployment.name()
                                + ": the old pods lack the readinessProbe or preStop hook that kha adds, so requests may fail during this one rollout");
            }
            changed.add(fields);
        }
        var spec = Map.of("template", Map.of("spec", Map.of("containers", changed)));
        return new Rolled(Doc.of(Map.of("spec", spec)), notes);
    }

    private static List<Doc> containers(Doc deployment) {
        return deployment.at("spec", "template", "spec", "containers").items();
    }

    /** The image that another would replace. */
    static String image(String next, Doc deployment) {
        var name = container(next, deployment);
        return containers(deployment).stream()
                .filter(c -> c.text("name").equals(name))
                .findFirst()
                .orElseThrow()
                .text("image");
    }

    /** The name of the container that an image is for. */
    private static String container(String image, Doc deployment) {
        var all = containers(deployment);
        var same = all.stream()
                .filter(c -> all.size() == 1 || repository(c.text("image")).equals(repository(image)))
                .map(c -> c.text("name"))
                .toList();
        if (same.size() != 1) {
            throw ErrorCode.INVALID_CALL.exception(deployment.name() + " has " + all.size() + " containers, of which "
                    + same.size() + " have an image " + repository(image)
                    + ": change the image in the manifest and deploy it again");
        }
        return same.getFirst();
    }

    /** An image's name without tag and digest. */
    private static String repository(String image) {
        return image.replaceFirst("@.*", "").replaceFirst(":[^/:]*$", "");
    }
}
