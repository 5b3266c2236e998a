package io.kha.k8s;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Kinds;
import io.kha.internal.userfiles.GivenManifest;
import io.kha.k8s.internal.application.Api;
import io.kha.k8s.internal.application.ControllerRoll;
import io.kha.k8s.internal.application.Deployed;
import io.kha.k8s.internal.application.Revisions;
import io.kha.k8s.internal.application.Rolled;
import io.kha.k8s.internal.application.Rollout;
import io.kha.k8s.internal.application.Workload;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.k8s.internal.cluster.NodesPart;
import io.kha.k8s.internal.cluster.NodesReady;
import io.kha.k8s.internal.objects.Desired;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.transport.Content;
import io.kubernetes.client.openapi.ApiClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An application in a cluster. Every method returns when the application's pods are ready, and throws a {@link RolloutFailedException} with
 * the reason if they do not become ready.
 *
 * <pre>{@code
 * try (var client = ClusterClient.through(ssh, cluster, kha.access(cluster))) {
 *     var shop = Application.deploy(client.api(), Path.of("shop.yaml"));
 *     System.out.println(shop.expose(8080));
 *     shop.scale(5);
 *     shop.roll("registry.example.org/shop:2");
 *     shop.rollBack();
 * }
 * }</pre>
 *
 * <p>A client from {@link ClusterClient#direct} works as well. No request fails during a rollout. What that needs is set when the
 * application is deployed, where the manifest leaves it open; {@link #notes()} lists it. Immutable.
 */
public final class Application {
    private final Api api;
    private final List<Workload> deployments;
    private final List<String> notes;

    private Application(Api api, List<Workload> deployments, List<String> notes) {
        this.api = api;
        this.deployments = deployments;
        this.notes = List.copyOf(notes);
    }

    /**
     * Creates or changes the objects of a manifest, and waits until the pods are ready.
     *
     * @param manifest a file with one or more objects of any kind that the cluster knows, or that the manifest defines
     * @throws KhaException if the file is no manifest or the cluster refuses an object
     */
    public static Application deploy(ApiClient client, Path manifest) {
        return deploy(client, GivenManifest.read(manifest), manifest.toString());
    }

    /** The same with the text of a manifest, in YAML or JSON. */
    public static Application deploy(ApiClient client, String manifest) {
        return deploy(client, GivenManifest.of(manifest), "the text");
    }

    /** An application's manifest is read like a network's: in the same encodings, and within the same limits. */
    private static Application deploy(ApiClient client, GivenManifest read, String name) {
        if (!read.trouble().isEmpty()) {
            throw ErrorCode.LOCAL_IO.exception("cannot read " + name + ": " + read.trouble());
        }
        var api = new Api(client);
        var deployed = Deployed.of(api, read.text());
        Rollout.await(api, deployed.workloads(), RolloutFailedException::new);
        var deployments = deployed.workloads().stream()
                .filter(workload -> Workload.ROLLING.contains(workload.kind()))
                .toList();
        var notes = new ArrayList<>(deployed.notes());
        notes.addAll(deployed.unserved(api));
        return new Application(api, deployments, notes);
    }

    /** Returns the application of a Deployment or ReplicationController that is in the cluster already, or of one among several in a manifest. */
    public static Application named(ApiClient client, String namespace, String deployment) {
        var api = new Api(client);
        var path = "/apis/" + new ApiRelease(api.version()).deployments() + "/namespaces/" + namespace + "/deployments/"
                + deployment;
        if (api.object(path).isEmpty()) {
            var controller = "/api/v1/namespaces/" + namespace + "/replicationcontrollers/" + deployment;
            if (api.object(controller).isPresent()) {
                return new Application(
                        api, List.of(new Workload(Workload.CONTROLLER, namespace, deployment, controller)), List.of());
            }
            throw ErrorCode.NOT_FOUND.exception("the cluster has no Deployment " + namespace + "/" + deployment);
        }
        return new Application(api, List.of(new Workload("Deployment", namespace, deployment, path)), List.of());
    }

    /** What was set so that no request fails during a rollout, and what the manifest lacks for that, in words. */
    public List<String> notes() {
        return notes;
    }

    /**
     * Makes the application reachable from outside the cluster, by a Service of type NodePort. The nodes answer within seconds.
     *
     * @param port the port on which the application's pods listen
     */
    public NodePort expose(int port) {
        var deployment = deployment();
        var name = deployment.name() + "-nodeport";
        var service = Map.of(
                "apiVersion",
                "v1",
                "kind",
                "Service",
                "metadata",
                Map.of("name", name, "namespace", deployment.namespace()),
                "spec",
                Map.of(
                        "type",
                        "NodePort",
                        "selector",
                        Workload.labels(now(deployment)),
                        "ports",
                        List.of(Map.of("port", port, "targetPort", port, "protocol", "TCP"))));
        var desired = Desired.of(Doc.of(service), new Kinds.Resource("services", true));
        api.carryOut(Deployed.op(api, api.version(), desired));
        var ports = api.object(desired.path())
                .orElse(Doc.NOTHING)
                .at("spec", "ports")
                .items();
        var nodes = api.list(NodesReady.NODES).stream()
                .filter(node -> node.is("Ready"))
                .map(NodesPart::address)
                .filter(address -> !address.isEmpty())
                .toList();
        return new NodePort(nodes, ports.isEmpty() ? 0 : (int) ports.getFirst().number("nodePort"));
    }

    /** Sets the number of pods. */
    public Application scale(int replicas) {
        if (replicas < 0) {
            throw new IllegalArgumentException("the number of pods is negative: " + replicas);
        }
        var deployment = deployment();
        var fields = new HashMap<String, Object>(Map.of("spec", Map.of("replicas", replicas)));
        if (deployment.kind().equals(Workload.CONTROLLER)) {
            fields.put("metadata", Map.of("annotations", Map.of(ControllerRoll.REPLICAS, "")));
        }
        var body = Doc.of(fields);
        api.carryOut(ObjectOps.merge(
                "scale " + deployment + " to " + replicas, deployment.path(), Content.of(body.toString())));
        return awaited(List.of());
    }

    /**
     * Replaces the pods by new ones with another image, a few at a time. Of several containers, the one whose image differs only in its tag
     * gets the new image.
     */
    public Application roll(String image) {
        var deployment = deployment();
        if (deployment.kind().equals(Workload.CONTROLLER)) {
            return awaited(new ControllerRoll(api, deployment, RolloutFailedException::new).to(image));
        }
        var rolled = Rolled.to(image, now(deployment), api.version());
        api.carryOut(ObjectOps.strategic(
                "roll " + deployment + " to " + image,
                deployment.path(),
                Content.of(rolled.patch().toString())));
        return awaited(rolled.notes());
    }

    /** Replaces the pods by such as there were before the last rollout, also before one that failed. */
    public Application rollBack() {
        var deployment = deployment();
        if (deployment.kind().equals(Workload.CONTROLLER)) {
            return roll(new ControllerRoll(api, deployment, RolloutFailedException::new).before());
        }
        api.carryOut(Revisions.back(api, deployment, now(deployment)));
        return awaited(List.of());
    }

    private Application awaited(List<String> notes) {
        Rollout.await(api, deployments, RolloutFailedException::new);
        return new Application(api, deployments, notes);
    }

    private Doc now(Workload deployment) {
        return api.object(deployment.path())
                .orElseThrow(() -> ErrorCode.NOT_FOUND.exception("the cluster has no " + deployment));
    }

    private Workload deployment() {
        if (deployments.size() == 1) {
            return deployments.getFirst();
        }
        throw ErrorCode.INVALID_CALL.exception(
                deployments.isEmpty()
                        ? "the manifest has no Deployment: only Deployments and ReplicationControllers can be exposed, scaled and rolled"
                        : "the manifest has several Deployments: name one of them, as in Application.named(client, \""
                                + deployments.getFirst().namespace() + "\", \""
                                + deployments.getFirst().name() + "\")");
    }

    /** The application's Deployments. */
    @Override
    public String toString() {
        var names = new ArrayList<String>();
        deployments.forEach(deployment -> names.add(deployment.toString()));
        return names.isEmpty() ? "an application without Deployments" : String.join(", ", names);
    }
}
