package io.kha.internal.model;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Host;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.Shown;
import io.kha.internal.util.YamlTrees;
import io.kha.transport.Content;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The Job of a gate. Its manifest is empty unless the gate has exactly one object. */
public record GateJob(ObjectNode manifest) {
    public static final String LABEL = "io.kha/gate";

    public static GateJob of(String text) {
        var all = YamlTrees.ifReadable(text);
        return new GateJob(
                all.size() == 1 && all.getFirst() instanceof ObjectNode one ? one : JsonTrees.JSON.createObjectNode());
    }

    public boolean isValid() {
        return asText(manifest.path("kind")).equals("Job")
                && asText(manifest.path("apiVersion")).equals("batch/v1")
                && NameForms.label(name())
                && NameForms.label(namespace())
                && manifest.at("/spec/template/spec/containers").has(0)
                && containers(manifest)
                        .allMatch(container -> container.path("image").isString()
                                && (!container.hasNonNull("env")
                                        || container.path("env").isArray()))
                && (manifest.at("/metadata/labels").isObject()
                        || !manifest.path("metadata").hasNonNull("labels"));
    }

    private static Stream<JsonNode> containers(JsonNode job) {
        return Stream.of("initContainers", "containers")
                .flatMap(key -> Lists.stream(job.at("/spec/template/spec/" + key)));
    }

    public String name() {
        return asText(manifest.at("/metadata/name"));
    }

    public String namespace() {
        return asText(manifest.at("/metadata/namespace"), "default");
    }

    public String title() {
        return Shown.visible(namespace() + "/" + name());
    }

    /** The copy that runs for a node. A later run finds it by its name; if none comes, it ends and goes by itself. */
    public GateJob copy(Host node, Map<String, String> variables, Duration timeout) {
        var job = manifest.deepCopy();
        var suffix = "-kha-" + Content.of(name() + " " + node.name()).sha256().substring(0, 10);
        job.withObject("/metadata").put("name", name().substring(0, Math.min(40, name().length())) + suffix);
        job.withObject("/metadata/labels").put(LABEL, name());
        var spec = job.withObject("/spec").put("backoffLimit", 0).put("ttlSecondsAfterFinished", 3600);
        spec.putIfAbsent("activeDeadlineSeconds", spec.numberNode(timeout.toSeconds() + 60));
        spec.withObject("/template/spec").put("restartPolicy", "Never"); // a failed pod stays, with its log
        containers(job)
                .forEach(container -> variables.forEach((name, value) -> ((ObjectNode) container)
                        .withArray("/env")
                        .insertObject(0)
                        .put("name", name)
                        .put("value", value)));
        return new GateJob(job);
    }
}
