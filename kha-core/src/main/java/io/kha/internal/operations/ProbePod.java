package io.kha.internal.operations;

import static io.kha.internal.util.JsonTrees.JSON;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.runtime.RuntimeCheck;
import io.kha.internal.releases.Release;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.render.ScriptText;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A pod of a deep verification. The only image that every node has is pause, which has no other program, so the pod mounts the node's own.
 * Otherwise it is an ordinary pod: without root or capabilities, and under the runtime's profiles.
 *
 * @param mtu that of the node's interface; 0 if it is unknown
 */
public record ProbePod(String name, Host node, String image, List<String> folders, int mtu) {
    public static final String SCRIPT = ScriptText.of("verify-pod");

    private static final Pattern PAUSE = Pattern.compile(".*[/-]pause(-\\w+)?:[\\w.-]+");

    /** What has to be known of a node. */
    static List<Read<?>> reads(Host node, Cluster cluster) {
        var engine = cluster.runtime().engine();
        return engine == Engine.DOCKER
                ? List.of(facts(node), new Read.Images(engine))
                : List.of(facts(node), new Read.Images(engine), RuntimeCheck.CONTAINERD);
    }

    static Read.Command facts(Host node) {
        return Read.passing(call("node", node.address()).toArray(String[]::new));
    }

    static ProbePod on(Seen node, String name, Cluster cluster) {
        var said = node.get(facts(node.host())).out();
        return new ProbePod(name, node.host(), image(node, cluster), found("folder", said), mtu(said));
    }

    /** The image of the node's sandboxes, or else any pause that the node has, or else the one that it would pull. */
    private static String image(Seen node, Cluster cluster) {
        var engine = cluster.runtime().engine();
        var present = Known.<List<String>>orElse(
                () -> List.copyOf(node.get(new Read.Images(engine)).names()), List.of());
        var configured = engine == Engine.DOCKER
                ? Optional.<String>empty()
                : RuntimeCheck.sandboxImage(node.get(RuntimeCheck.CONTAINERD).out());
        return configured
                .filter(present::contains)
                .or(() -> present.stream().filter(PAUSE.asMatchPredicate()).max(String::compareTo))
                .or(() -> configured)
                .orElseGet(() -> cluster.images().repository().orElse("registry.k8s.io") + "/"
                        + ContainerdConfig.pause(Release.of(cluster)));
    }

    /** What the script has said about a subject. */
    static List<String> found(String subject, String output) {
        return output.lines()
                .filter(line -> line.startsWith(subject + " "))
                .map(line -> line.substring(subject.length() + 1))
                .toList();
    }

    static int mtu(String output) {
        return found("mtu", output).stream()
                .filter(number -> number.matches("\\d{1,6}"))
                .mapToInt(Integer::parseInt)
                .findFirst()
                .orElse(0);
    }

    /** The pod, which ends by itself after a time if nobody deletes it. */
    ObjectNode object(Duration life) {
        var pod = (ObjectNode) JsonTrees.orMissing("""
                {"apiVersion": "v1", "kind": "Pod", "spec": {
                  "restartPolicy": "Never", "terminationGracePeriodSeconds": 1,
                  "automountServiceAccountToken": false, "enableServiceLinks": false,
                  "tolerations": [{"operator": "Exists"}],
                  "containers": [{
                    "name": "probe", "imagePullPolicy": "IfNotPresent", "terminationMessagePolicy": "FallbackToLogsOnError",
                    "env": [{"name": "PATH", "value": "/usr/bin:/bin"}, {"name": "LC_ALL", "value": "C"}],
                    "securityContext": {
                      "runAsUser": 65534, "allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}}}]}}
                """);
        var spec = pod.withObject("/spec").put("nodeName", node.name()).put("activeDeadlineSeconds", life.toSeconds());
        var container = pod.withObject("/spec/containers/0").put("image", image);
        container.set("command", JSON.<JsonNode>valueToTree(call("serve")));
        for (var folder : folders) {
            var volume = folder.substring(1);
            spec.withArray("/volumes")
                    .addObject()
                    .put("name", volume)
                    .putObject("hostPath")
                    .put("path", folder);
            container
                    .withArray("/volumeMounts")
                    .addObject()
                    .put("name", volume)
                    .put("mountPath", folder)
                    .put("readOnly", true);
        }
        return pod;
    }

    /** Reads the pod's log through a master's own apiserver. */
    Read.Command logs(Host master, Cluster cluster) {
        return kubectl(master, cluster, 40, List.of("logs", name, "--container=probe", "--limit-bytes=1000"));
    }

    /**
     * Runs the probes in the pod, the same way.
     *
     * @param lookup the name of the Service, or nothing if the cluster has no DNS
     */
    Read.Command probe(Host master, Cluster cluster, List<String> peer, List<String> service, List<String> lookup) {
        var probe = call("probe", "10", String.join(",", peer), String.join(",", service));
        return kubectl(
                master, cluster, 90, Lists.concat(List.of("exec", name, "--container=probe", "--"), probe, lookup));
    }

    private static List<String> call(String... words) {
        return Lists.with(List.of("bash", "-c", SCRIPT, "verify-pod"), words);
    }

    private static Read.Command kubectl(Host master, Cluster cluster, int seconds, List<String> words) {
        var kubectl = List.of(
                "env",
                "HOME=/run/kha",
                "kubectl",
                "--kubeconfig=" + Kubeconfig.ADMIN,
                "--server=" + Names.apiserver(master, cluster),
                "--namespace=kube-system");
        return new Read.Command(Lists.concat(kubectl, words), Duration.ofSeconds(seconds), true);
    }
}
