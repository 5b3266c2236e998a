package io.kha.internal.adoption;

import com.fasterxml.jackson.databind.JsonNode;
import io.kha.internal.render.KubeadmSettings;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The manifest of a program of the control plane, or of etcd. */
public record StaticPod(String program, JsonNode spec) {
    static final List<String> PROGRAMS = List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd");

    static Read.File file(String program) {
        return Read.text("/etc/kubernetes/manifests/" + program + ".yaml");
    }

    public static StaticPod of(Seen master, String program) {
        return new StaticPod(
                program, Documents.first(master.text(file(program).path())).path("spec"));
    }

    private JsonNode container() {
        return spec.at("/containers/0");
    }

    private String image() {
        return container().path("image").asText();
    }

    /** The folder of the host that is mounted at a path. */
    public Optional<String> hostPath(String mountPath) {
        var names = Lists.stream(container().path("volumeMounts"))
                .filter(mount -> mount.path("mountPath").asText().equals(mountPath))
                .map(mount -> mount.path("name"))
                .toList();
        return Lists.stream(spec.path("volumes"))
                .filter(volume -> names.contains(volume.path("name")))
                .map(volume -> volume.at("/hostPath/path").asText())
                .findFirst();
    }

    /** Where the host has a file of the container; the same path if no volume holds it. */
    public String onHost(String path) {
        return Lists.stream(container().path("volumeMounts"))
                .map(mount -> mount.path("mountPath").asText())
                .filter(mount -> (path + "/").startsWith(folder(mount) + "/"))
                .max(Comparator.comparing(String::length))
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
                .map(JsonNode::asText)
                .toList();
    }

    public Map<String, String> flags() {
        return Documents.flags(words());
    }

    /** Names what differs from the manifest that kubeadm would write, without values, which may be secret. */
    List<String> edits(FoundCluster found) {
        var section = found.section(program);
        var extra = KubeadmSettings.arguments(section.path("extraArgs"));
        var has = flags();
        var edits = new ArrayList<String>();
        if (program.equals("kube-apiserver") && found.externalEtcd().isObject()) {
            has.remove("etcd-servers"); // another list is an obstacle
            for (var file : List.of("ca", "cert", "key")) {
                extra.putIfAbsent(
                        "etcd-" + file + "file",
                        found.externalEtcd().path(file + "File").asText());
            }
        }
        has.entrySet()
                .removeIf(flag -> !extra.containsKey(flag.getKey())
                        && KubeadmsOwn.has(program, found.inUsualFolder(flag.toString())));
        Documents.differences(has, extra).forEach(flag -> edits.add("--" + flag));
        flags().keySet().stream()
                .filter(flag -> !has.containsKey(flag)
                        && words().stream()
                                        .filter(word -> word.startsWith("--" + flag + "="))
                                        .count()
                                > 1)
                .forEach(flag -> edits.add("a second --" + flag));
        var mounted = section.path("extraVolumes").findValuesAsText("mountPath");
        Lists.stream(container().path("volumeMounts"))
                .filter(mount -> !KubeadmsOwn.has("volumes", mount.path("name").asText()))
                .map(mount -> mount.path("mountPath").asText())
                .filter(path -> !mounted.contains(path))
                .forEach(path -> edits.add("the volume " + path));
        Lists.stream(container().path("env"))
                .map(variable -> variable.path("name").asText())
                .filter(name ->
                        !section.path("extraEnvs").findValuesAsText("name").contains(name))
                .forEach(name -> edits.add("the variable " + name));
        if (container().path("resources").has("limits")
                || !container().at("/resources/requests").properties().stream()
                        .allMatch(request -> KubeadmsOwn.has(
                                "requests", program + " " + request.getValue().asText()))) {
            edits.add("resources");
        }
        if (spec.path("containers").size() > 1 || spec.has("initContainers")) {
            edits.add("further containers");
        }
        if (!program.equals("etcd") && !image().equals(found.repository() + "/" + program + ":v" + found.version())) {
            edits.add("the image");
        }
        return edits;
    }
}
