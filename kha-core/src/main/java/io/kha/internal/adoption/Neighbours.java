package io.kha.internal.adoption;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.render.Templates;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** What others run on a host beside Kubernetes: static pods, kube-vip, keepalived and HAProxy. */
public final class Neighbours {
    public static final Read.Command READ = Read.passing("bash", "-c", Templates.text("neighbours"), "neighbours");
    public static final String SUPER_ADMIN = "/etc/kubernetes/super-admin.conf";

    private final Map<String, List<String[]>> lines;

    private Neighbours(String answer) {
        var split = answer.lines().map(line -> line.split(":", 2)).filter(parts -> parts.length == 2);
        lines = Lists.grouped(split.toList(), parts -> parts[0]);
    }

    /** Throws {@link UnknownRead} if the host has not answered. */
    public static Neighbours of(Seen seen) {
        var answer = seen.get(READ);
        if (!answer.ok()) {
            throw new UnknownRead(seen.host(), READ, UnknownRead.Why.UNANSWERED, "it failed or did not end in time");
        }
        return new Neighbours(answer.out());
    }

    /** The lines that the script has printed under a key. */
    public List<String> lines(String key) {
        return lines.getOrDefault(key, List.of()).stream()
                .map(parts -> parts[1])
                .toList();
    }

    /** Whether a program runs that moves addresses between hosts, and kha has not found which ones. */
    public boolean runsUnreadFailover() {
        return lines("runs").stream()
                .anyMatch(
                        program -> !program.equals("haproxy") && lines(program).isEmpty());
    }

    /** The static pods that are not kubeadm's. */
    public List<JsonNode> pods() {
        return lines.keySet().stream()
                .filter(key -> key.startsWith("pod"))
                .map(key -> Documents.first(String.join("\n", lines(key))))
                .filter(pod -> pod.at("/spec/containers").isArray() && !StaticPod.PROGRAMS.contains(name(pod)))
                .toList();
    }

    public List<String> names() {
        return pods().stream().map(Neighbours::name).distinct().sorted().toList();
    }

    /** The static pods that mount one of these paths. */
    public List<String> mounting(String... paths) {
        return pods().stream()
                .filter(pod -> Lists.stream(pod.at("/spec/volumes"))
                        .map(volume -> asText(volume.at("/hostPath/path")).replaceFirst("/+$", ""))
                        .anyMatch(List.of(paths)::contains))
                .map(Neighbours::name)
                .distinct()
                .sorted()
                .toList();
    }

    /** The static pods that mount a file, or mount its folder and name it. */
    public List<String> using(String file) {
        int slash = file.lastIndexOf('/');
        var naming = pods().stream().filter(pod -> pod.toString().contains(file.substring(slash)));
        return naming.map(Neighbours::name)
                .filter(mounting(file, file.substring(0, slash))::contains)
                .toList();
    }

    /** The static pods that can read super-admin.conf. The script {@code upgrade} has the same rule. */
    public List<String> withSuperAdmin() {
        return mounting(SUPER_ADMIN, "/etc/kubernetes");
    }

    /** The static pods that have to restart for a new certificate or CA. */
    public List<String> withKubeconfig() {
        return mounting(SUPER_ADMIN, Kubeconfig.ADMIN);
    }

    private static String name(JsonNode pod) {
        return asText(pod.at("/metadata/name"));
    }

    /** The warning for an endpoint that only stands for the single master. */
    public static Optional<Diagnostic> masterAsEndpoint(FoundCluster found, Cluster cluster, List<NodeFiles> nodes) {
        var master = cluster.masters().getFirst();
        var address = cluster.endpoint().address();
        var resolved = nodes.stream()
                .flatMap(
                        node -> new HostSettings(node.seen()).names(cluster).getOrDefault(address, List.of()).stream());
        var isOwn = address.equals(master.address())
                || (address + ".").startsWith(master.name() + ".")
                || resolved.anyMatch(master.address()::equals);
        return isOwn
                        && cluster.masters().size() == 1
                        && !asText(found.settings().path("controlPlaneEndpoint"))
                                .isEmpty()
                ? Optional.of(Diagnostic.warning(
                                "endpoint",
                                "the endpoint " + cluster.endpoint().hostPort()
                                        + " is the only master's own address, so all nodes depend on that master",
                                "for high availability, add two masters, and replace the definition's endpoint with a VIP, node proxies or your own load balancer. One apply does the rest")
                        .withCode(ErrorCode.INVALID_DEFINITION))
                : Optional.empty();
    }

    /** What an adoption says of them. */
    static List<Diagnostic> warnings(List<NodeFiles> nodes, Cluster cluster) {
        var all = new ArrayList<Diagnostic>();
        // A new worker gets a copy of kubespray's proxy.
        var copied = cluster.endpoint().isLocal() ? List.of("nginx-proxy", "haproxy") : List.<String>of();
        var hosts = Lists.grouped(
                nodes,
                node -> of(node.seen()).names().stream()
                        .filter(name -> !copied.contains(name))
                        .toList());
        var found = hosts.entrySet().stream()
                .filter(it -> !it.getKey().isEmpty())
                .map(it -> String.join(" and ", it.getKey()) + " on " + Lists.few(names(it.getValue().stream())))
                .toList();
        if (!found.isEmpty()) {
            all.add(Diagnostic.warning(
                            "nodes",
                            "kha keeps these static pods, but does not put them on new hosts",
                            "copy their manifests, and the files that they mount, to each host that needs them")
                    .withDetail(": ", String.join("; ", found)));
        }
        var keeping = names(
                nodes.stream().filter(node -> !of(node.seen()).withSuperAdmin().isEmpty()));
        if (!keeping.isEmpty()) {
            all.add(Diagnostic.warning(
                            Lists.few(keeping),
                            "kha keeps and renews super-admin.conf, because a static pod mounts it",
                            "let the pod mount admin.conf, then delete the file")
                    .withDetail(". ", "The file's credentials bypass RBAC"));
        }
        return all;
    }

    private static List<String> names(Stream<NodeFiles> nodes) {
        return nodes.map(node -> node.seen().host().name()).toList();
    }
}
