package io.kha.internal.simulation.kubernetes;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.host.Trust;
import io.kha.internal.simulation.objects.ApiObjects;
import io.kha.internal.simulation.objects.ApiPath;
import io.kha.internal.util.Base64Text;
import io.kha.testing.SimulatedFleet;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** The tokens and authorities that the control plane gives to pods, ConfigMaps and Secrets. Called with the fleet's lock held. */
public record Credentials(SimulatedFleet fleet, ApiObjects objects) {
    private static final String EXTENSIONS =
            "/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication";
    private static final Map<String, String> ENTRIES =
            Map.of("client-ca-file", "ca.crt", "requestheader-client-ca-file", "front-proxy-ca.crt");

    /** Gives a new pod its token, unless it asks for none. */
    static void mount(ObjectNode pod) {
        if (pod.at("/spec/automountServiceAccountToken").asBoolean(true)) {
            var volume = pod.withArray("/spec/volumes").addObject().put("name", "kube-api-access");
            volume.withArray("/projected/sources")
                    .addObject()
                    .putObject("serviceAccountToken")
                    .put("path", "token");
        }
    }

    /** Apiservers add their authorities and never remove one. The leading controller-manager, if there is one, publishes its own. */
    void publish(boolean managed) {
        new PodTokens(fleet, objects).issue();
        for (var server : ApiServers.in(fleet).all()) {
            if (server.etcd().objects == objects) {
                ENTRIES.forEach((entry, file) -> add(entry, server.host().text(Trust.PKI + file)));
            }
        }
        var leader = fleet.hosts().stream()
                .filter(host -> managed && new Leases(fleet, objects).holds(host, "kube-controller-manager"))
                .findFirst();
        if (leader.isEmpty()) {
            return;
        }
        var authorities = leader.get().text(Trust.PKI + "ca.crt");
        for (var namespace : objects.list("namespaces", "")) {
            var name = asText(namespace.at("/metadata/name"));
            set("/api/v1/namespaces/" + name + "/configmaps/kube-root-ca.crt", "ca.crt", authorities);
            for (var secret : objects.list("secrets", name)) {
                if (asText(secret.path("type")).equals("kubernetes.io/service-account-token")) {
                    set(
                            "/api/v1/namespaces/" + name + "/secrets/" + asText(secret.at("/metadata/name")),
                            "ca.crt",
                            Base64Text.encode(authorities));
                }
            }
        }
    }

    private void add(String entry, String authorities) {
        var map = objects.get(ApiPath.of(EXTENSIONS));
        var all = new StringBuilder(map == null ? "" : asText(map.path("data").path(entry)));
        for (var certificate : all.indexOf(authorities) < 0 ? authorities.split("(?=-----BEGIN)", -1) : new String[0]) {
            all.append(all.indexOf(certificate) < 0 ? certificate : "");
        }
        set(EXTENSIONS, entry, all.toString());
    }

    private void set(String path, String key, String value) {
        var old = objects.get(ApiPath.of(path));
        if (old == null || !asText(old.path("data").path(key)).equals(value)) {
            var next = old == null ? Json.object().put("apiVersion", "v1").put("kind", "ConfigMap") : old.deepCopy();
            next.withObject("/data").put(key, value);
            objects.put(ApiPath.of(path), next);
        }
    }
}
