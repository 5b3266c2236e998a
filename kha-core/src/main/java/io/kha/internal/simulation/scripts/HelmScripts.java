package io.kha.internal.simulation.scripts;

import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.findTexts;

import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.internal.simulation.kubernetes.Controllers;
import io.kha.internal.simulation.objects.ApiKinds;
import io.kha.internal.simulation.objects.ApiObjects;
import io.kha.internal.simulation.objects.ApiPath;
import io.kha.internal.util.Base64Text;
import io.kha.internal.util.Gzip;
import io.kha.testing.SimulatedHost;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import tools.jackson.databind.node.ObjectNode;

/** kha's scripts around Helm. Hooks are recorded and not run. Called with the fleet's lock held. */
final class HelmScripts {
    static final String FOLDER = "/run/kha/charts";
    private static final String RENDERED = "/run/kha/rendered";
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
                Json.readAll(host.text(FOLDER + "/kinds.yaml"))
                        .forEach(kind -> helm.objects.put(helm.path(kind), kind));
                if (helm.records().stream()
                        .anyMatch(it -> it.at("/metadata/labels").has("io.kha/unfinished"))) {
                    helm.upgrade(arguments);
                    helm.records().forEach(it -> helm.objects.remove(Controllers.path("v1", "secrets", it)));
                }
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
            var release = new ChartTemplates(host, helm.name, helm.namespace).rendered(arguments);
            var mode = arguments.get(0).replaceFirst(".*-", "").replace("try", "client");
            var kinds = mode.equals("client") ? "" : asText(release.path("crds"));
            if (mode.matches("server|kinds")) {
                helm.makeMissing(kinds);
            }
            var hooks = findTexts(release.path("hooks"), "manifest").stream().map("---\n"::concat);
            var text = "# " + mode.replace("kinds", "try") + " " + arguments.get(3) + "\n"
                    + hooks.collect(Collectors.joining("\n", "", "\n"))
                    + asText(release.path("manifest")) + "\n# kha: kinds\n" + kinds;
            files.mkdir(RENDERED, "0700", "root:root");
            files.write(
                    RENDERED + "/" + helm.name + ".gz",
                    "0600",
                    "root:root",
                    Gzip.of(text.getBytes(StandardCharsets.UTF_8)));
        } finally {
            files.removeTree(FOLDER);
        }
    }

    static void repair(SimulatedHost host, String release) {
        new HelmScripts(host, release, "").makeMissing(host.text(FOLDER + "/missing.yaml"));
        HostParts.of(host).files.removeTree(FOLDER);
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
            if (arguments.get(0).equals("delete")) {
                objects.remove(path);
            } else {
                objects.edit(path, kept -> {
                    marks.forEach(kept.withObject("/metadata/annotations")::put);
                    if (parts.length == 4) {
                        kept.withObject("/metadata/annotations").put("io.kha/found", "true");
                    } else if (give) {
                        kept.withObject("/metadata/annotations").remove("io.kha/digest");
                        kept.withObject("/metadata/labels").put("app.kubernetes.io/managed-by", "Helm");
                    }
                });
            }
        }
    }

    private void upgrade(List<String> arguments) {
        for (var secret : records()) {
            var labels = secret.at("/metadata/labels");
            var state = asText(labels.path("status")) + " " + asText(labels.path("version"));
            if (labels.has("io.kha/chart") && state.matches("pending-.*|uninstalling .*|failed 1")) {
                objects.remove(Controllers.path("v1", "secrets", secret));
            }
        }
        var earlier = records();
        if (earlier.stream()
                .anyMatch(secret -> asText(secret.at("/metadata/labels/status")).startsWith("pending-"))) {
            throw new OpFailure(
                    1, "Error: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress");
        }
        var release = new ChartTemplates(host, name, namespace).rendered(arguments);
        var wanted = Json.readAll(asText(release.path("manifest")));
        findTexts(release.path("hooks"), "manifest").stream() // Helm deletes what has a hook's name
                .filter(hook -> !earlier.isEmpty() && hook.contains("pre-upgrade"))
                .forEach(hook -> objects.remove(path(Json.read(hook))));
        wanted.forEach(this::requireOurs);
        var own = path("Namespace", "", namespace);
        if (objects.get(own) == null) {
            objects.put(own, Json.object().put("apiVersion", "v1").put("kind", "Namespace"));
        }
        makeMissing(asText(release.remove("crds")));
        int number = 0;
        for (var secret : earlier) {
            number = secret.at("/metadata/labels/version").asInt(0);
            if (asText(secret.at("/metadata/labels/status")).equals("deployed")) {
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
            encode(object);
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

    private void makeMissing(String documents) {
        for (var object : Json.readAll(documents)) {
            if (objects.get(path(object)) == null && ApiKinds.isServed(asText(object.path("kind")), objects)) {
                encode(object);
                if (path(object).namespace().isEmpty()) {
                    object.withObject("/metadata").remove("namespace");
                }
                objects.put(path(object), object);
            }
        }
    }

    /** As the API does. */
    private static void encode(ObjectNode object) {
        if (object.remove("stringData") instanceof ObjectNode texts) {
            texts.properties()
                    .forEach(text -> object.withObject("/data")
                            .put(
                                    text.getKey(),
                                    Base64Text.encode(text.getValue().asString(""))));
        }
    }

    private void requireOurs(ObjectNode wanted) {
        if (path(wanted).name().isEmpty()) {
            throw new OpFailure(
                    1, "Error: could not get information about the resource: resource name may not be empty");
        }
        var there = objects.get(path(wanted));
        if (there == null) {
            return;
        }
        if (asText(wanted.path("apiVersion")).equals("apps/v1")
                && !there.at("/spec/selector").equals(wanted.at("/spec/selector"))) {
            throw new OpFailure(
                    1, "Error: cannot patch " + there.at("/metadata/name") + ": spec.selector: field is immutable");
        }
        var marks = there.at("/metadata/annotations");
        if (!asText(marks.path("meta.helm.sh/release-name")).equals(name)
                || !asText(marks.path("meta.helm.sh/release-namespace")).equals(namespace)
                || !asText(there.at("/metadata/labels/app.kubernetes.io~1managed-by"))
                        .equals("Helm")) {
            throw new OpFailure(
                    1,
                    "Error: " + asText(wanted.path("kind")) + " " + there.at("/metadata/name")
                            + " exists and cannot be imported into the current release: invalid ownership metadata");
        }
    }

    private void uninstall(boolean keepHistory) {
        var records = records();
        if (records.isEmpty()) {
            return;
        }
        var last = records.getLast();
        if (!asText(last.at("/metadata/labels/status")).equals("uninstalled")) {
            mark(last, "uninstalling");
            var going = manifest(last).stream()
                    .filter(object -> object.at(KEEP).isMissingNode())
                    .toList();
            if (!going.stream().allMatch(it -> ApiKinds.isServed(asText(it.path("kind")), objects))) {
                throw new OpFailure(1, "Error: failed to delete release: " + name);
            }
            going.forEach(object -> objects.remove(path(object)));
        }
        if (keepHistory) {
            mark(last, "uninstalled");
        } else {
            records.forEach(secret -> objects.remove(Controllers.path("v1", "secrets", secret)));
        }
    }

    private List<ObjectNode> records() {
        return objects.list("secrets", namespace).stream()
                .filter(secret -> asText(secret.at("/metadata/name")).startsWith("sh.helm.release.v1." + name + ".v"))
                .sorted(Comparator.comparingInt(
                        secret -> secret.at("/metadata/labels/version").asInt(0)))
                .toList();
    }

    private void mark(ObjectNode secret, String status) {
        var marked = secret.deepCopy();
        marked.withObject("/metadata/labels").put("status", status);
        marked.withObject("/metadata").remove("annotations"); // Helm writes the whole Secret
        objects.put(Controllers.path("v1", "secrets", secret), marked);
    }

    private static List<ObjectNode> manifest(ObjectNode secret) {
        var packed = Base64.getDecoder().decode(Base64.getDecoder().decode(asText(secret.at("/data/release"))));
        try (var in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            return Json.readAll(asText(Json.read(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .path("manifest")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String packed(ObjectNode release) {
        return Base64.getEncoder()
                .encodeToString(
                        Base64.getEncoder().encode(Gzip.of(release.toString().getBytes(StandardCharsets.UTF_8))));
    }

    private ApiPath path(ObjectNode object) {
        var kind = asText(object.path("kind"));
        var ofCluster = objects.list("customresourcedefinitions", "").stream()
                .anyMatch(it -> asText(it.at("/spec/names/kind")).equals(kind)
                        && asText(it.at("/spec/scope")).equals("Cluster"));
        return path(
                kind,
                ofCluster ? "" : asText(object.at("/metadata/namespace"), namespace),
                asText(object.at("/metadata/name")));
    }

    private static ApiPath path(String kind, String namespace, String name) {
        return new ApiPath("v1", ApiKinds.isOfNoNamespace(kind) ? "" : namespace, ApiKinds.plural(kind), name);
    }
}
