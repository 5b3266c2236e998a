package io.kha.internal.simulation.scripts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kha.internal.simulation.base.Flags;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.internal.simulation.kubernetes.Controllers;
import io.kha.internal.simulation.objects.ApiKinds;
import io.kha.internal.simulation.objects.ApiObjects;
import io.kha.internal.simulation.objects.ApiPath;
import io.kha.testing.SimulatedHost;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * kha's scripts around Helm. Of the language of templates this knows only values and the release's name and namespace; a template that needs
 * more gives no objects. Hooks are recorded and not run, and a chart from a repository is empty. Called with the fleet's lock held.
 */
final class HelmScripts {
    private static final String FOLDER = "/run/kha/charts";
    private static final String RENDERED = "/run/kha/rendered";
    private static final Pattern PLACE = Pattern.compile("\\{\\{ *(\\.[\\w.]+) *}}");
    private static final String KEEP = "/metadata/annotations/helm.sh~1resource-policy";

    private final SimulatedHost host;
    private final ApiObjects objects;
    private final String name;
    private final String namespace;

    private HelmScripts(SimulatedHost host, String name, String namespace) {
        this.host = host;
        this.objects = ApiServers.objects(host);
        this.name = name;
        this.namespace = namespace;
    }

    static void helm(SimulatedHost host, List<String> arguments) {
        try {
            if (!host.file("/usr/local/lib/kha/helm").isFile()) {
                throw new OpFailure(127, "/usr/local/lib/kha/helm: No such file or directory");
            }
            var helm = new HelmScripts(host, arguments.get(1), arguments.get(2));
            if (arguments.get(0).equals("upgrade")) {
                helm.upgrade(arguments);
            } else {
                helm.uninstall(arguments.contains("--keep-history"));
            }
        } finally {
            HostParts.of(host).files.removeTree(FOLDER);
        }
    }

    static void render(SimulatedHost host, List<String> arguments) {
        var files = HostParts.of(host).files;
        try {
            var helm = new HelmScripts(host, arguments.get(1), arguments.get(2));
            var text = "# " + arguments.get(0).replace("try", "client") + " " + arguments.get(3) + "\n"
                    + helm.rendered(arguments).path("manifest").asText();
            files.mkdir(RENDERED, "0700", "root:root");
            files.write(RENDERED + "/" + helm.name + ".gz", "0600", "root:root", gzip(text));
        } finally {
            files.removeTree(FOLDER);
        }
    }

    static void objects(SimulatedHost host, List<String> arguments) {
        var objects = ApiServers.objects(host);
        boolean give = arguments.get(0).equals("give");
        var marks = give
                ? Map.of(
                        "meta.helm.sh/release-namespace",
                        arguments.get(1).replaceFirst("/.*", ""),
                        "meta.helm.sh/release-name",
                        arguments.get(1).replaceFirst(".*/", ""))
                : Map.of("helm.sh/resource-policy", "keep");
        for (var argument : arguments.subList(give ? 2 : 1, arguments.size())) {
            var parts = argument.split("/", 4);
            var path = path(parts[1].replaceFirst("\\..*", ""), parts[0], parts[2]);
            var object = objects.get(path);
            if (arguments.get(0).equals("delete")) {
                objects.remove(path);
            } else if (object != null) {
                var kept = object.deepCopy();
                marks.forEach(kept.withObject("/metadata/annotations")::put);
                if (parts.length == 4) {
                    kept.withObject("/metadata/annotations").put("io.kha/found", "true");
                } else if (give) {
                    kept.withObject("/metadata/annotations").remove("io.kha/digest");
                    kept.withObject("/metadata/labels").put("app.kubernetes.io/managed-by", "Helm");
                }
                objects.put(path, kept);
            }
        }
    }

    private void upgrade(List<String> arguments) {
        for (var secret : records()) {
            var labels = secret.at("/metadata/labels");
            var state = labels.path("status").asText() + " "
                    + labels.path("version").asText();
            if (labels.has("io.kha/chart") && state.matches("pending-.*|uninstalling .*|failed 1")) {
                objects.remove(Controllers.path("v1", "secrets", secret));
            }
        }
        var earlier = records();
        if (earlier.stream()
                .anyMatch(
                        secret -> secret.at("/metadata/labels/status").asText().startsWith("pending-"))) {
            throw new OpFailure(
                    1, "Error: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress");
        }
        var release = rendered(arguments);
        var wanted = Json.readAll(release.path("manifest").asText());
        wanted.forEach(this::requireOurs);
        var own = path("Namespace", "", namespace);
        if (objects.get(own) == null) {
            objects.put(own, Json.object().put("apiVersion", "v1").put("kind", "Namespace"));
        }
        for (var file : release.at("/chart/files")) {
            Json.readAll(new String(Base64.getDecoder().decode(file.path("data").asText()), StandardCharsets.UTF_8))
                    .stream()
                    .filter(definition -> objects.get(path(definition)) == null)
                    .forEach(definition -> objects.put(path(definition), definition));
        }
        int number = 0;
        for (var secret : earlier) {
            number = secret.at("/metadata/labels/version").asInt();
            if (secret.at("/metadata/labels/status").asText().equals("deployed")) {
                manifest(secret).stream()
                        .map(this::path)
                        .filter(path -> wanted.stream().map(this::path).noneMatch(path::equals))
                        .filter(path -> Stream.ofNullable(objects.get(path))
                                .allMatch(there -> there.at(KEEP).isMissingNode()))
                        .forEach(objects::remove);
                mark(secret, "superseded");
            }
        }
        for (var object : wanted) {
            object.withObject("/metadata/labels").put("app.kubernetes.io/managed-by", "Helm");
            object.withObject("/metadata/annotations")
                    .put("meta.helm.sh/release-name", name)
                    .put("meta.helm.sh/release-namespace", namespace);
            var there = objects.get(path(object));
            for (var mark : List.of("helm.sh/resource-policy", "io.kha/found")) {
                // Helm patches, which leaves what others have added.
                if (there != null && there.at("/metadata/annotations").has(mark)) {
                    object.withObject("/metadata/annotations")
                            .set(mark, there.at("/metadata/annotations").get(mark));
                }
            }
            if (there != null && there.has("status") && !object.has("status")) {
                object.set("status", there.get("status"));
            }
            objects.put(path(object), object);
        }
        var secret = Json.object().put("apiVersion", "v1").put("kind", "Secret").put("type", "helm.sh/release.v1");
        secret.withObject("/metadata/labels")
                .put("owner", "helm")
                .put("name", name)
                .put("version", String.valueOf(number + 1))
                .put("status", "deployed")
                .put("io.kha/chart", "true");
        secret.withObject("/data").put("release", packed(release));
        objects.put(path("Secret", namespace, "sh.helm.release.v1." + name + ".v" + (number + 1)), secret);
    }

    private void requireOurs(ObjectNode wanted) {
        var there = objects.get(path(wanted));
        if (there == null) {
            return;
        }
        if (wanted.path("apiVersion").asText().equals("apps/v1")
                && !there.at("/spec/selector").equals(wanted.at("/spec/selector"))) {
            throw new OpFailure(
                    1, "Error: cannot patch " + there.at("/metadata/name") + ": spec.selector: field is immutable");
        }
        var marks = there.at("/metadata/annotations");
        if (!marks.path("meta.helm.sh/release-name").asText().equals(name)
                || !marks.path("meta.helm.sh/release-namespace").asText().equals(namespace)
                || !there.at("/metadata/labels/app.kubernetes.io~1managed-by")
                        .asText()
                        .equals("Helm")) {
            throw new OpFailure(
                    1,
                    "Error: " + wanted.path("kind").asText() + " " + there.at("/metadata/name")
                            + " exists and cannot be imported into the current release: invalid ownership metadata");
        }
    }

    private void uninstall(boolean keepHistory) {
        var records = records();
        if (records.isEmpty()) {
            return;
        }
        var last = records.get(records.size() - 1);
        if (!last.at("/metadata/labels/status").asText().equals("uninstalled")) {
            manifest(last).stream()
                    .filter(object -> object.at(KEEP).isMissingNode())
                    .forEach(object -> objects.remove(path(object)));
        }
        if (keepHistory) {
            mark(last, "uninstalled");
        } else {
            records.forEach(secret -> objects.remove(Controllers.path("v1", "secrets", secret)));
        }
    }

    private ObjectNode rendered(List<String> arguments) {
        var release = Json.object();
        var values = release.putObject("config");
        arguments.stream()
                .filter(argument -> argument.startsWith("--values="))
                .forEach(file -> merge(values, Json.read(host.text(file.substring(9)))));
        release.withObject("/info").put("description", Flags.value(arguments, "--description"));
        var scope = Json.object().<ObjectNode>set("Values", Json.object());
        scope.putObject("Release").put("Name", name).put("Namespace", namespace);
        var files = files(arguments.get(4));
        Json.readAll(files.getOrDefault("values.yaml", ""))
                .forEach(defaults -> merge(scope.withObject("/Values"), defaults));
        merge(scope.withObject("/Values"), values);
        var metadata = Json.readAll(files.getOrDefault("Chart.yaml", "name: " + name));
        if (metadata.isEmpty()) {
            throw new OpFailure(1, "Error: validation: chart.metadata.name is required");
        }
        release.withObject("/chart").set("metadata", metadata.get(0));
        var manifest = new StringBuilder();
        files.forEach((file, text) -> {
            var filled = PLACE.matcher(text)
                    .replaceAll(place -> Matcher.quoteReplacement(
                            scope.at(place.group(1).replace('.', '/')).asText()));
            if (file.startsWith("crds/")) {
                var data = Json.base64(text);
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
        return release.put("manifest", manifest.toString());
    }

    private static void add(ObjectNode object, String text, ObjectNode release, StringBuilder manifest) {
        var annotations = object.at("/metadata/annotations");
        if (annotations.has("helm.sh/hook")) {
            var hook = release.withArray("/hooks").addObject().put("manifest", Json.yaml(object));
            Stream.of(annotations.path("helm.sh/hook-delete-policy").asText().split(","))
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

    /** The texts of a chart by their paths in its folder. */
    private Map<String, String> files(String chart) {
        var files = new TreeMap<String, String>();
        if (!chart.startsWith(FOLDER)) {
            return files;
        }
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
        } catch (IOException e) {
            throw new OpFailure(1, "Error: file '" + chart + "' does not appear to be a gzipped archive");
        }
        return files;
    }

    private List<ObjectNode> records() {
        return objects.list("secrets", namespace).stream()
                .filter(secret -> secret.at("/metadata/name").asText().startsWith("sh.helm.release.v1." + name + ".v"))
                .sorted(Comparator.comparingInt(
                        secret -> secret.at("/metadata/labels/version").asInt()))
                .toList();
    }

    private void mark(ObjectNode secret, String status) {
        var marked = secret.deepCopy();
        marked.withObject("/metadata/labels").put("status", status);
        objects.put(Controllers.path("v1", "secrets", secret), marked);
    }

    private static List<ObjectNode> manifest(ObjectNode secret) {
        var packed = Base64.getDecoder()
                .decode(Base64.getDecoder().decode(secret.at("/data/release").asText()));
        try (var in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            return Json.readAll(Json.read(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .path("manifest")
                    .asText());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String packed(ObjectNode release) {
        return Base64.getEncoder().encodeToString(Base64.getEncoder().encode(gzip(release.toString())));
    }

    private static byte[] gzip(String text) {
        var packed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(packed)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return packed.toByteArray();
    }

    private ApiPath path(ObjectNode object) {
        return path(
                object.path("kind").asText(),
                object.at("/metadata/namespace").asText(namespace),
                object.at("/metadata/name").asText());
    }

    private static ApiPath path(String kind, String namespace, String name) {
        return new ApiPath(
                "v1", ApiKinds.isOfNoNamespace(kind) ? "" : namespace, ApiKinds.plural(kind), name, "", Map.of());
    }
}
