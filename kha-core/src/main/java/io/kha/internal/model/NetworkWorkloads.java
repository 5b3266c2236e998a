package io.kha.internal.model;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.objects.Unmet;
import io.kha.internal.util.Lists;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The wait until workloads of the pods' network have replaced their pods, also those that an operator has yet to make or change. */
public final class NetworkWorkloads {
    public static final String CONDITION = "io.kha/NetworkServes";

    private static final String DESIRED = "desiredNumberScheduled";

    private NetworkWorkloads() {}

    /** The wait for one workload. */
    public static Op.AwaitCondition await(String kind, String namespace, String name, Duration limit) {
        return new Op.AwaitCondition(
                "the " + kind + " " + name + " has its pods",
                list(kind, namespace) + "?fieldSelector=metadata.name%3D" + name,
                List.of(kind, namespace, name, "", "", ""),
                0,
                CONDITION,
                limit,
                Duration.ofSeconds(1));
    }

    /**
     * The wait for all workloads of one kind that Calico's operator makes.
     *
     * @param wanted the API's host and port, and Calico's version; each is empty if any will do
     */
    public static Op.AwaitCondition ofCalico(String kind, List<String> wanted, Duration limit) {
        return new Op.AwaitCondition(
                "the " + kind + "s of Calico's operator have their pods",
                list(kind, "calico-system"),
                Lists.concat(List.of(kind, "calico-system", kind.equals("DaemonSet") ? "calico-node" : ""), wanted),
                0,
                CONDITION,
                limit,
                Duration.ofSeconds(1));
    }

    /** The same wait, in which a DaemonSet may lack its pods on so many nodes. */
    public static Op.AwaitCondition sparing(Op.AwaitCondition wait, long nodes) {
        return new Op.AwaitCondition(
                wait.what(),
                wait.path(),
                Lists.with(wait.names(), "" + nodes),
                0,
                CONDITION,
                wait.deadline(),
                wait.interval());
    }

    private static String list(String kind, String namespace) {
        return "/apis/apps/v1/namespaces/" + namespace + (kind.equals("DaemonSet") ? "/daemonsets" : "/deployments");
    }

    /** The workloads that do not exist yet, or lack pods. */
    public static List<Unmet> lacking(Op.AwaitCondition wait, Stream<JsonNode> workloads) {
        var names = wait.names();

        var all = workloads
                .filter(it ->
                        !names.get(1).equals("calico-system") || name(it).startsWith("calico-")) // no user interface
                .map(JsonNode::<JsonNode>deepCopy)
                .toList();
        var unmet = new ArrayList<Unmet>();
        if (!exists(wait, all.stream())) {
            unmet.add(new Unmet(names.get(1), names.get(0), names.get(2), "does not exist", ""));
        }
        for (var workload : all) {
            if (workload.path("status") instanceof ObjectNode status && names.size() > 6) {
                status.put(DESIRED, status.path(DESIRED).asInt(0) - Integer.parseInt(names.get(6)));
            }
            var outdated = outdated(workload, names.get(3), names.get(4), names.get(5));
            ReleaseWorkloads.unmet(names.get(0), workload, outdated).ifPresent(unmet::add);
        }
        return unmet;
    }

    private static String name(JsonNode workload) {
        return asText(workload.at("/metadata/name"));
    }

    /** Whether the workload that a wait names is among these. */
    public static boolean exists(Op.AwaitCondition wait, Stream<JsonNode> workloads) {
        var name = wait.names().get(2);
        return name.isEmpty() || workloads.map(NetworkWorkloads::name).anyMatch(name::equals);
    }

    /** Until the operator has changed it, a workload looks as if it had rolled out. */
    private static Optional<String> outdated(JsonNode workload, String host, String port, String version) {
        for (var container : workload.at("/spec/template/spec/containers")) {
            for (var variable : container.path("env")) {
                var name = asText(variable.path("name"));
                var wanted = name.equals("KUBERNETES_SERVICE_HOST")
                        ? host
                        : name.equals("KUBERNETES_SERVICE_PORT") ? port : "";
                if (!wanted.isEmpty() && !asText(variable.path("value")).equals(wanted)) {
                    return Optional.of("the operator has not given it the API's current address");
                }
            }
            var tag = asText(container.path("image")).replaceFirst(".*:v(?=\\d)|.*", "");
            if (asText(container.path("name")).equals("calico-node")
                    && !version.isEmpty()
                    && !tag.isEmpty()
                    && !tag.startsWith(version)) {
                return Optional.of("the operator has not given it the version " + version);
            }
        }
        return Optional.empty();
    }
}
