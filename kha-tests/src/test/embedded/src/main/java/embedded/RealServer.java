package embedded;

import io.kha.*;
import io.kha.step.*;
import io.kha.transport.*;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;

/** An API server, by the client that kha finds for itself. */
final class RealServer {
    private static final String OBJECT = "/api/v1/namespaces/default/configmaps/embedded";

    private RealServer() {}

    /** Writes an object, reads it, deletes it, and gives the server's version. */
    static String version(Cluster cluster, Secret kubeconfig) throws InterruptedException {
        var client = ServiceLoader.load(ClusterApi.class).findFirst().orElseThrow();
        try (var here = Local.machine().connect(Host.of("here", "127.0.0.1"));
                var api = client.connect(cluster, kubeconfig, List.of(here))) {
            var body = "{apiVersion: v1, kind: ConfigMap, metadata: {name: embedded}, data: {a: b}}";
            change(api, "PATCH", OBJECT + "?fieldManager=embedded", "application/apply-patch+yaml", body);
            if (!read(api, OBJECT).contains("\"a\":\"b\"")) {
                throw new IllegalStateException("what was written is not there");
            }
            change(api, "DELETE", OBJECT, "", "");
            return read(api, "/version").replaceAll("(?s).*\"gitVersion\": *\"v([^\"+]*).*", "$1");
        }
    }

    private static void change(Connection api, String method, String path, String type, String body)
            throws InterruptedException {
        var op = new Op.Api(method + " " + path, method, path, type, Content.of(body), Map.of());
        var result = api.execute(new Batch(List.of(op), List.of(), 1), Watch.NONE).results().get(0);
        if (!result.ok()) {
            throw new IllegalStateException(result.toString());
        }
    }

    private static String read(Connection api, String path) throws InterruptedException {
        var read = new Read.Api(path);
        var answer = (ApiAnswer) api.execute(Batch.reading(List.of(read)), Watch.NONE).answers().get(read);
        return answer.body();
    }
}
