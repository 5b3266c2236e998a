package io.kha.internal.drill;

import static io.kha.internal.util.JsonTrees.JSON;
import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.step.ApiRequests;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.Read;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** A number in the Kubernetes API that only grows. A read of less than was confirmed before means that a write was lost. Thread-safe. */
final class Counter {
    static final String LIST = "/api/v1/namespaces/kube-system/configmaps";
    static final String PATH = LIST + "/kha-drill";
    private static final Read.Api READ = new Read.Api(PATH);

    private final AtomicInteger confirmed = new AtomicInteger();
    private final AtomicInteger lost = new AtomicInteger();

    /** How many writes were confirmed. */
    int confirmed() {
        return confirmed.get();
    }

    /** How many confirmed writes were missing later. */
    int lost() {
        return lost.get();
    }

    /** Compares an answer with what was confirmed before the request. */
    void compare(ApiAnswer answer, int before) {
        if (answer.found()) {
            lost.accumulateAndGet(before - number(answer.body()), Math::max);
        }
    }

    /** Counts up by one. After a failure nobody knows whether the API did, so the next call reads first, like every call. */
    void up(Connection api) throws InterruptedException {
        try {
            int before = confirmed();
            var answer = (ApiAnswer) api.execute(Batch.reading(List.of(READ)), Watch.NONE)
                    .answers()
                    .get(READ);
            if (answer == null || !answer.found()) {
                return;
            }
            compare(answer, before);
            int next = Math.max(before, number(answer.body())) + 1;
            if (write(api, "PUT", PATH, next, version(answer.body()))) {
                confirmed.set(next);
            }
        } catch (TransportException _) {
            return; // the API is away, which is what the drill measures
        }
    }

    /** Creates the object. */
    void create(Connection api) throws InterruptedException {
        remove(api);
        if (!write(api, "POST", LIST, 0, "")) {
            throw new TransportException(
                    TransportException.Kind.REFUSED,
                    "kubernetes-api",
                    "the ConfigMap kube-system/kha-drill cannot be created");
        }
    }

    /** Removes the object. */
    static void remove(Connection api) throws InterruptedException {
        api.execute(new Batch(List.of(ApiRequests.of("DELETE", PATH, "")), List.of(), 1), Watch.NONE);
    }

    private static boolean write(Connection api, String method, String path, int number, String version)
            throws InterruptedException {
        var object = JSON.createObjectNode().put("apiVersion", "v1").put("kind", "ConfigMap");
        var metadata = object.putObject("metadata").put("name", "kha-drill").put("namespace", "kube-system");
        if (!version.isEmpty()) {
            metadata.put("resourceVersion", version); // an older write that arrives late is refused
        }
        object.putObject("data").put("writes", String.valueOf(number));
        var op = ApiRequests.of(method, path, object.toString());
        return api.execute(new Batch(List.of(op), List.of(), 1), Watch.NONE)
                .results()
                .getFirst()
                .ok();
    }

    private static int number(String body) {
        return at(body, "/data/writes").asInt(0);
    }

    private static String version(String body) {
        return asText(at(body, "/metadata/resourceVersion"));
    }

    private static JsonNode at(String body, String pointer) {
        try {
            return JSON.readTree(body).at(pointer);
        } catch (JacksonException e) {
            throw new TransportException(
                    TransportException.Kind.PROTOCOL, "kubernetes-api", "the answer is not JSON", e);
        }
    }
}
