package io.kha.internal.simulation.scripts;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.simulation.base.Flags;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.kubernetes.Controllers;
import io.kha.internal.util.Base64Text;
import io.kha.testing.SimulatedHost;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Renders a chart into Helm's record of a release. Of the language of templates this knows only values and the release's name and
 * namespace; a template that needs more gives no objects. A chart from a repository is empty, but that of Cilium has an agent, and that of Calico an operator.
 */
record ChartTemplates(SimulatedHost host, String name, String namespace) {
    private static final Pattern PLACE = Pattern.compile("\\{\\{ *(\\.[\\w.]+) *}}");

    private static final String OPERATOR = """
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: tigera-operator}, spec: {selector: {matchLabels: {name: operator}},
              template: {metadata: {labels: {name: operator}},
                spec: {hostNetwork: true, tolerations: [{operator: Exists}], containers: [{name: operator, image: operator}]}}}}
            ---
            {apiVersion: operator.tigera.io/v1, kind: Installation, metadata: {name: default}}
            """;

    private static final String KINDS = """
            {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: installations.operator.tigera.io},
              spec: {group: operator.tigera.io, scope: Cluster, names: {kind: Installation, plural: installations},
                versions: [{name: v1, served: true, storage: true}]}}
            """;

    ObjectNode rendered(List<String> arguments) {
        var release = Json.object();
        var values = release.putObject("config");
        arguments.stream()
                .filter(argument -> argument.startsWith("--values="))
                .forEach(file -> merge(values, Json.read(host.text(file.substring(9)))));
        release.withObject("/info").put("description", Flags.value(arguments, "--description"));
        var scope = Json.object().set("Values", Json.object());
        scope.putObject("Release").put("Name", name).put("Namespace", namespace);
        var files = arguments.get(4).startsWith(HelmScripts.FOLDER) ? files(arguments.get(4)) : ofNetwork(arguments);
        Json.readAll(files.getOrDefault("values.yaml", ""))
                .forEach(defaults -> merge(scope.withObject("/Values"), defaults));
        merge(scope.withObject("/Values"), values);
        var metadata = Json.readAll(files.getOrDefault("Chart.yaml", "name: " + name));
        if (metadata.isEmpty()) {
            throw new OpFailure(1, "Error: validation: chart.metadata.name is required");
        }
        release.withObject("/chart").set("metadata", metadata.getFirst());
        var manifest = new StringBuilder();
        var crds = new StringBuilder(); // with those of subcharts, which Helm does not record
        files.forEach((file, text) -> {
            var filled = PLACE.matcher(text)
                    .replaceAll(place -> Matcher.quoteReplacement(
                            asText(scope.at(place.group(1).replace('.', '/')))));
            if (file.matches("(charts/[^/]+/)*crds/.*")) {
                crds.append("---\n" + text + "\n");
            }
            if (file.startsWith("crds/")) {
                var data = Base64Text.encode(text);
                release.withArray("/chart/files").addObject().put("name", file).put("data", data);
            } else if (file.matches("templates/.*\\.yaml") && !filled.contains("{{")) {
                for (var document : filled.split("(?m)^---", -1)) {
                    Json.readAll(document)
                            .forEach(object -> add(
                                    object,
                                    "---\n# Source: " + name + "/" + file + "\n" + document + "\n",
                                    release,
                                    manifest));
                }
            }
        });
        return release.put("manifest", manifest.toString()).put("crds", crds.toString());
    }

    private static void add(ObjectNode object, String text, ObjectNode release, StringBuilder manifest) {
        var annotations = object.at("/metadata/annotations");
        if (annotations.has("helm.sh/hook")) {
            var hook = release.withArray("/hooks").addObject().put("manifest", Json.yaml(object));
            Stream.of(asText(annotations.path("helm.sh/hook-delete-policy")).split(","))
                    .forEach(hook.putArray("delete_policies")::add);
        } else {
            manifest.append(text);
        }
    }

    private static void merge(ObjectNode into, JsonNode values) {
        for (var field : values.properties()) {
            if (field.getValue().isObject() && into.get(field.getKey()) instanceof ObjectNode beneath) {
                merge(beneath, field.getValue());
            } else {
                into.set(field.getKey(), field.getValue().deepCopy());
            }
        }
    }

    private Map<String, String> ofNetwork(List<String> arguments) {
        var chart = arguments.get(4);
        var objects = chart.equals("cilium")
                ? Controllers.agent(namespace, chart)
                : chart.equals("tigera-operator") ? OPERATOR : "";
        var about = "{name: " + chart + ", version: \"" + Flags.value(arguments, "--version") + "\"}";
        return objects.isEmpty()
                ? Map.of()
                : chart.equals("cilium")
                        ? Map.of("Chart.yaml", about, "templates/network.yaml", objects)
                        : Map.of("Chart.yaml", about, "templates/network.yaml", objects, "crds/kinds.yaml", KINDS);
    }

    /** The texts of a chart by their paths in its folder. */
    private Map<String, String> files(String chart) {
        var files = new TreeMap<String, String>();
        boolean packed = chart.endsWith(".tgz");
        var in = new ByteArrayInputStream(
                Objects.requireNonNull(HostParts.of(host).files.node(packed ? chart : chart + ".tar"))
                        .bytes());
        try (var tar = new TarArchiveInputStream(packed ? new GZIPInputStream(in) : in)) {
            ArchiveInputStream<?> entries = tar; // as commons-compress before 1.26 has it
            for (var entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
                files.put(
                        entry.getName().replaceFirst("[^/]*/", ""),
                        new String(tar.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException _) {
            throw new OpFailure(1, "Error: file '" + chart + "' does not appear to be a gzipped archive");
        }
        return files;
    }
}
