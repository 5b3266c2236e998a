package io.kha.internal.simulation.kubeadm;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.render.KubeadmSettings;
import io.kha.internal.simulation.base.Flags;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.KubernetesPrograms;
import io.kha.internal.util.FlagValues;
import io.kha.testing.SimulatedHost;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** kubeadm's settings from its command line and the documents of {@code --config}. Immutable. */
final class KubeadmConfig {
    private static final int OLD = 20; // a minor; what lies between it and 36 is in no recording
    private final List<String> argv;
    private final List<ObjectNode> documents;

    KubeadmConfig(SimulatedHost host, List<String> argv) {
        this.argv = argv;
        var path = Flags.value(argv, "--config");
        if (path.isEmpty() || !host.file(path).isFile()) {
            throw refused(
                    host,
                    1,
                    "unable to read config from \"" + path + "\" : open " + path + ": no such file or directory");
        }
        try {
            int minor = KubernetesPrograms.kubeadm(host);
            var all = Json.readAll(host.text(path));
            documents = minor < 15 ? OlderKubeadm.read(all, minor) : all;
        } catch (IllegalArgumentException e) {
            throw new OpFailure(1, "invalid configuration: " + e.getMessage());
        }
    }

    /** Where the images of a cluster come from. */
    static String repository(ObjectNode cluster) {
        int minor = KubernetesPrograms.minor(asText(cluster.path("kubernetesVersion")));
        return asText(
                cluster.path("imageRepository"),
                minor >= 25 ? "registry.k8s.io" : minor >= 10 ? "k8s.gcr.io" : "gcr.io/google_containers");
    }

    /** How kubeadm refuses what it is told: with a status of its own in 1.20, with another word before it in 1.36. */
    static OpFailure refused(SimulatedHost host, int status, String why) {
        boolean old = KubernetesPrograms.kubeadm(host) <= OLD;
        return new OpFailure(
                old ? status : 1,
                (old ? "" : "error: ") + why + "\nTo see the stack trace of this error execute with --v=5 or higher\n");
    }

    /** Refuses a pods' network that nodes' shares do not fit into. From 1.21 on kubeadm looks, at the flag of the family alone. */
    static void shares(SimulatedHost host, ObjectNode cluster) {
        for (var pods : asText(cluster.at("/networking/podSubnet")).split(",", -1)) {
            shares(host, pods, cluster.at("/controllerManager/extraArgs"));
        }
    }

    private static void shares(SimulatedHost host, String pods, JsonNode flags) {
        if (pods.isEmpty()
                || KubernetesPrograms.kubeadm(host) < 21
                || flag(flags, "allocate-node-cidrs", "true").equals("false")) {
            return;
        }
        boolean six = pods.contains(":");
        int whole = Integer.parseInt(pods.substring(pods.indexOf('/') + 1));
        int share = Integer.parseInt(
                six ? flag(flags, "node-cidr-mask-size-ipv6", "64") : flag(flags, "node-cidr-mask-size-ipv4", "24"));
        if (whole > share || share - whole > 16) {
            throw refused(
                    host,
                    3,
                    "networking.podSubnet: Invalid value: \"" + pods + "\": "
                            + (whole > share
                                    ? "the size of pod subnet with mask " + whole
                                            + " is smaller than the size of node subnet with mask " + share
                                    : "pod subnet mask (" + whole + ") and node-mask (" + share
                                            + ") difference is greater than 16"));
        }
    }

    /** Further flags are a map up to v1beta3, then a list. */
    private static String flag(JsonNode flags, String name, String otherwise) {
        for (var flag : flags) {
            if (asText(flag.path("name")).equals(name)) {
                return asText(flag.path("value"));
            }
        }
        return asText(flags.path(name), otherwise);
    }

    /** The document of a kind; empty when there is none. */
    ObjectNode document(String kind) {
        return documents.stream()
                .filter(d -> asText(d.path("kind")).equals(kind))
                .findFirst()
                .orElseGet(Json::object);
    }

    /** The flag's values, separated by commas. */
    Set<String> list(String flag) {
        return new LinkedHashSet<>(List.of(Flags.value(argv, flag).split(",")));
    }

    /** Checks whose failure does not matter, from the command line and from the node's registration. */
    Set<String> ignored(ObjectNode node) {
        var ignored = list("--ignore-preflight-errors");
        node.at("/nodeRegistration/ignorePreflightErrors").forEach(i -> ignored.add(asText(i)));
        return ignored;
    }

    /** Whether no preflight check is made, which only 1.7 and 1.8 allow. */
    boolean skipsPreflight(SimulatedHost host) {
        boolean told = Flags.has(argv, "--skip-preflight-checks");
        if (told && KubernetesPrograms.kubeadm(host) > 11) {
            throw new OpFailure(1, "Error: unknown flag: --skip-preflight-checks");
        }
        if (Flags.has(argv, "--ignore-preflight-errors") && KubernetesPrograms.kubeadm(host) < 9) {
            throw new OpFailure(1, "Error: unknown flag: --ignore-preflight-errors");
        }
        return told;
    }

    boolean skips(String phase) {
        // kubeadm adds up the values of a flag that is given twice
        return argv.stream()
                        .anyMatch(word -> List.of(Flags.value(List.of(word), "--skip-phases")
                                        .split(","))
                                .contains(phase))
                || list("--skip-phases").contains(phase);
    }

    /** The flag with which a program gets its network, as a line of its manifest. */
    static String networks(String program, JsonNode cluster) {
        var apiserver = program.equals("kube-apiserver");
        var subnet = asText(cluster.at(apiserver ? "/networking/serviceSubnet" : "/networking/podSubnet"));
        return subnet.isEmpty() || program.equals("kube-scheduler")
                ? ""
                : "        - --" + (apiserver ? "service-cluster-ip-range=" : "cluster-cidr=") + subnet + "\n";
    }

    /** A program's further volumes, as the lines after its flags. */
    static String extraVolumes(JsonNode program) {
        var mounts = Json.object().arrayNode();
        var volumes = Json.object().arrayNode();
        for (var volume : program.path("extraVolumes")) {
            var name = asText(volume.path("name"));
            mounts.addObject().put("name", name).put("mountPath", asText(volume.path("mountPath")));
            volumes.addObject().put("name", name).putObject("hostPath").put("path", asText(volume.path("hostPath")));
        }
        return mounts.isEmpty() ? "" : "      volumeMounts: " + mounts + "\n  volumes: " + volumes + "\n";
    }

    /** A manifest that ends in its flags, with a program's further ones. They replace those of the same name, and kubeadm sorts repeated ones by value. */
    static String withExtraArgs(String manifest, JsonNode program) {
        var flags = KubeadmSettings.arguments(program.path("extraArgs"));
        for (var name : flags.keySet()) {
            manifest = manifest.replaceAll(" *- --" + Pattern.quote(name) + "=.*\n", "");
        }
        return manifest
                + flags.entrySet().stream()
                        .flatMap(flag -> FlagValues.split(flag.getValue()).stream()
                                .sorted()
                                .map(value -> "--" + flag.getKey() + "=" + value))
                        .map(word -> "        - " + new StringNode(word) + "\n")
                        .collect(Collectors.joining());
    }
}
