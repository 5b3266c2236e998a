package io.kha.internal.adoption;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Kubeadm.Volume;
import io.kha.internal.render.KubeadmSettings;
import io.kha.internal.render.OwnUrls;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.ParseCache;
import io.kha.internal.util.FlagValues;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The manifest of a program of the control plane, or of etcd. */
public record StaticPod(String program, JsonNode spec) {
    // How the names of settings begin.
    public static final String VOLUME = "the volume ";
    public static final String VARIABLE = "the variable ";
    public static final String RESOURCES = "resources.";
    public static final String CONTAINER = "the container ";
    public static final String PROBE = "the probe ";
    public static final String FIELD = "spec.";

    static final List<String> PROGRAMS = List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd");

    static Read.File file(String program) {
        return Read.text("/etc/kubernetes/manifests/" + program + ".yaml");
    }

    public static StaticPod of(Seen master, String program) {
        var path = file(program).path();
        JsonNode pod = ParseCache.get(master, List.of(master.host(), path), master.text(path), Documents::first);
        return new StaticPod(program, pod.path("spec").deepCopy());
    }

    /** The program's container. A patch puts a further one before it. */
    public JsonNode container() {
        return Lists.stream(spec.path("containers"))
                .filter(container -> asText(container.path("name")).equals(program))
                .findFirst()
                .orElse(spec.at("/containers/0"));
    }

    private String image() {
        return asText(container().path("image"));
    }

    /** The folder of the host that is mounted at a path. */
    public Optional<String> hostPath(String mountPath) {
        var names = Lists.stream(container().path("volumeMounts"))
                .filter(mount -> asText(mount.path("mountPath")).equals(mountPath))
                .map(mount -> mount.path("name"))
                .toList();
        return Lists.stream(spec.path("volumes"))
                .filter(volume -> names.contains(volume.path("name")))
                .map(volume -> asText(volume.at("/hostPath/path")))
                .findFirst();
    }

    boolean has(Volume volume) {
        return hostPath(volume.mountPath()).equals(Optional.of(volume.hostPath()))
                && Lists.stream(container().path("volumeMounts"))
                        .filter(mount -> asText(mount.path("mountPath")).equals(volume.mountPath()))
                        .allMatch(
                                it -> it.path("readOnly").asBoolean(false) == volume.readOnly() && !it.has("subPath"));
    }

    /** Where the host has a file of the container; the same path if no volume holds it. */
    public String onHost(String path) {
        return Lists.stream(container().path("volumeMounts"))
                .map(mount -> asText(mount.path("mountPath")))
                .filter(mount -> (path + "/").startsWith(folder(mount) + "/"))
                .max(Comparator.comparingInt(String::length))
                .flatMap(mount -> hostPath(mount)
                        .map(host -> folder(host) + path.substring(folder(mount).length())))
                .orElse(path);
    }

    private static String folder(String path) {
        return path.replaceFirst("/+$", "");
    }

    private List<String> words() {
        return Stream.of("command", "args")
                .flatMap(field -> Lists.stream(container().path(field)))
                .map(JsonTrees::asText)
                .toList();
    }

    public Map<String, String> flags() {
        return Documents.flags(words());
    }

    /** A pod that has only what a program's section of a ClusterConfiguration adds to kubeadm's own. */
    public static StaticPod given(String program, JsonNode configuration) {
        var section = FoundCluster.section(configuration, program);
        var spec = JsonTrees.JSON.createObjectNode();
        var container = spec.putArray("containers").addObject().put("name", program);
        var command = container.putArray("command");
        var flags = section.path("extraArgs");
        if (flags.isArray()) {
            flags.forEach(flag -> command.add("--" + asText(flag.path("name")) + "=" + asText(flag.path("value"))));
        } else {
            KubeadmSettings.arguments(flags).forEach((name, value) -> command.add("--" + name + "=" + value));
        }
        for (var file : List.of("ca", "cert", "key")) {
            var path = configuration.at("/etcd/external/" + file + "File");
            var flag = "etcd-" + file + "file";
            if (program.equals("kube-apiserver")
                    && path.isString()
                    && !KubeadmSettings.arguments(flags).containsKey(flag)) {
                command.add("--" + flag + "=" + asText(path));
            }
        }
        container.set("env", section.path("extraEnvs"));
        container.set("volumeMounts", section.path("extraVolumes"));
        for (var volume : section.path("extraVolumes")) {
            var added = spec.withArray("/volumes").addObject().put("name", asText(volume.path("name")));
            added.putObject("hostPath").set("path", volume.path("hostPath"));
        }
        return new StaticPod(program, spec);
    }

    /** All values of a flag; of the one that {@link OwnUrls} repeats, only the last. */
    public List<String> values(String flag) {
        var all = words().stream()
                .filter(word -> word.startsWith("--" + flag + "="))
                .map(word -> word.substring(flag.length() + 3))
                .toList();
        return all.isEmpty() || flag.equals(OwnUrls.BIND)
                ? Stream.ofNullable(flags().get(flag)).toList()
                : all;
    }

    /** What a flag's values come to, in the form of {@link FlagValues}; empty if the pod lacks the flag. */
    public Optional<String> value(String flag) {
        return Optional.of(values(flag))
                .filter(values -> !values.isEmpty())
                .map(values -> program.equals("etcd") ? String.join(" ", values) : FlagValues.inEffect(flag, values));
    }

    /** The flags, volumes, variables, resources, probes, further containers and further fields. */
    public SettingValues settings(String certificatesDir) {
        var values = new TreeMap<String, String>();
        var own = new HashSet<String>();
        flags().forEach((flag, last) -> {
            var chosen = values(flag).stream()
                    .filter(value -> !KubeadmsOwn.has(
                            program, flag + "=" + value.replace(certificatesDir + "/", PkiFiles.FOLDER)))
                    .toList();
            // A patch repeats etcd's URLs after kubeadm's own.
            values.put(
                    "--" + flag,
                    chosen.isEmpty()
                            ? last
                            : program.equals("etcd")
                                    ? String.join(" ", chosen)
                                    : value(flag).orElse(last));
            if (chosen.isEmpty()) {
                own.add("--" + flag);
            }
        });
        for (var mount : container().path("volumeMounts")) {
            var path = asText(mount.path("mountPath"));
            values.put(VOLUME + path, hostPath(path).orElse(""));
            if (KubeadmsOwn.has("volumes", asText(mount.path("name")))) {
                own.add(VOLUME + path);
            }
        }
        container().path("env").forEach(it -> values.put(VARIABLE + asText(it.path("name")), asText(it.path("value"))));
        for (var kind : List.of("requests", "limits")) {
            for (var amount : container().path("resources").path(kind).properties()) {
                var name = RESOURCES + kind + "." + amount.getKey();
                values.put(name, asText(amount.getValue()));
                if (kind.equals("requests") && KubeadmsOwn.has(kind, program + " " + asText(amount.getValue()))) {
                    own.add(name);
                }
            }
        }
        for (var probe : List.of("livenessProbe", "readinessProbe", "startupProbe")) {
            if (!KubeadmsOwn.chosen(probe, container().path(probe)).isEmpty()) {
                values.put(PROBE + probe, "");
            }
        }
        Lists.stream(spec.path("containers"))
                .filter(other -> !other.equals(container()))
                .forEach(other -> values.put(CONTAINER + asText(other.path("name")), ""));
        spec.properties().stream()
                .filter(field -> !KubeadmsOwn.has("spec", field.getKey()))
                .forEach(field -> values.put(FIELD + field.getKey(), ""));
        return new SettingValues(values, own, lacking(values.keySet()));
    }

    /** The lists hold for the releases that give their pods this priority. */
    private Set<String> lacking(Set<String> names) {
        return KubeadmsOwn.always(program)
                .filter(_ -> asText(spec.path("priorityClassName")).equals("system-node-critical"))
                .filter(flag -> !flag.equals("authorization-mode") || !names.contains("--authorization-config"))
                .map("--"::concat)
                .filter(flag -> !names.contains(flag))
                .collect(Collectors.toSet());
    }

    /** Names what differs from the manifest that kubeadm would write, without values, which may be secret. */
    List<String> edits(FoundCluster found) {
        var given = given(program, found.settings()).settings(found.certificatesDir());
        var edits = new ArrayList<>(settings(found.certificatesDir()).differences(given.values()));
        if (found.externalEtcd().isObject()) {
            edits.remove("--etcd-servers"); // another list is an obstacle
        }
        if (!program.equals("etcd") && !image().equals(found.repository() + "/" + program + ":v" + found.version())) {
            edits.add("the image");
        }
        return edits;
    }
}
