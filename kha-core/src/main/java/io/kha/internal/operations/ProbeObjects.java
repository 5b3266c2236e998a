package io.kha.internal.operations;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.KhaException;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.workloads.Workloads;
import io.kha.internal.step.ApiRequests;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.Read;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects of a deep verification. They are in kube-system: pod security and policies exempt it, and a namespace of their own could
 * not be deleted while any aggregated API is down. What the API refuses is a {@link KhaException}.
 *
 * @param run the value of their label, and the name of the Service. Each run has its own, so that no cache knows it
 */
public record ProbeObjects(Connection api, String run) {
    public static final String LABEL = Workloads.PROBE_LABEL;

    private static final String CORE = "/api/v1/namespaces/kube-system/";
    private static final String PODS = CORE + "pods";
    private static final String SERVICES = CORE + "services";
    private static final String POLICIES = "/apis/networking.k8s.io/v1/namespaces/kube-system/networkpolicies";

    /** Creates the Service, and a policy against one that denies all by default. Returns the Service's addresses. */
    List<String> createService() throws InterruptedException {
        var selector = "{\"" + LABEL + "\": \"" + run + "\"}";
        create(POLICIES, run, (ObjectNode) JsonTrees.orMissing("""
                {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "spec": {"podSelector": {"matchLabels": %s},
                  "policyTypes": ["Ingress", "Egress"], "ingress": [{}], "egress": [{}]}}
                """.formatted(selector)));
        create(SERVICES, run, (ObjectNode) JsonTrees.orMissing("""
                {"apiVersion": "v1", "kind": "Service",
                  "spec": {"selector": %s, "ipFamilyPolicy": "PreferDualStack", "ports": [{"port": 8080}]}}
                """.formatted(selector)));
        var spec = get(SERVICES + "/" + run).path("spec");
        return spec.has("clusterIPs")
                ? JsonTrees.texts(spec.path("clusterIPs"))
                : List.of(asText(spec.path("clusterIP")));
    }

    void createPod(String name, ObjectNode pod) throws InterruptedException {
        create(PODS, name, pod);
    }

    private void create(String list, String name, ObjectNode object) throws InterruptedException {
        object.putObject("metadata").put("name", name).putObject("labels").put(LABEL, run);
        send("POST", list, object.toString());
    }

    /** The pods of this run. */
    List<JsonNode> pods() throws InterruptedException {
        return items(PODS + "?labelSelector=" + LABEL + "%3D" + run);
    }

    /** The last warning about a pod, which is all that tells why it gets no sandbox; empty if there is none. */
    String warning(String pod) throws InterruptedException {
        return items(CORE + "events?fieldSelector=type%3DWarning,involvedObject.name%3D" + pod).stream()
                .map(event -> asText(event.path("message")))
                .reduce("", (_, later) -> later);
    }

    /** The paths of the objects of all runs. */
    List<String> all() throws InterruptedException {
        var paths = new ArrayList<String>();
        for (var list : List.of(SERVICES, PODS, POLICIES)) {
            items(list + "?labelSelector=" + LABEL).forEach(object -> paths.add(list + "/" + ApiLists.name(object)));
        }
        return paths;
    }

    /** Deletes the objects of all runs. Pods stay until their kubelets have stopped them. A refusal is thrown when all were tried. */
    void delete() throws InterruptedException {
        var refusals = new ArrayList<KhaException>();
        for (var path : all()) {
            try {
                send("DELETE", path, "");
            } catch (TransportException e) {
                throw e; // each further request would wait as long
            } catch (KhaException e) {
                refusals.add(e);
            }
        }
        if (!refusals.isEmpty()) {
            throw refusals.getFirst();
        }
    }

    List<JsonNode> items(String list) throws InterruptedException {
        return Lists.stream(get(list).path("items")).toList();
    }

    private JsonNode get(String path) throws InterruptedException {
        var read = new Read.Api(path);
        var answer = (ApiAnswer)
                api.execute(Batch.reading(List.of(read)), Watch.NONE).answers().get(read);
        if (answer == null || !answer.found()) {
            throw ErrorCodes.ofStatus(answer == null ? 0 : answer.status())
                    .exception("GET " + path + (answer == null ? ": no answer" : ": HTTP " + answer.status()));
        }
        return JsonTrees.orMissing(answer.body());
    }

    private void send(String method, String path, String body) throws InterruptedException {
        var op = ApiRequests.of(method, path, body);
        var result = api.execute(new Batch(List.of(op), List.of(), 1), Watch.NONE)
                .results()
                .getFirst();
        if (!result.ok()) {
            throw ErrorCodes.ofFailed(op, result).exception(op.describe() + ": " + result.err());
        }
    }
}
