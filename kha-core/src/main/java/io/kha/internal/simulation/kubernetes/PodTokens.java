package io.kha.internal.simulation.kubernetes;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.Processes;
import io.kha.internal.simulation.host.Trust;
import io.kha.internal.simulation.objects.ApiObjects;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** The tokens of the pods that name a ServiceAccount, and what the API answers them. Called with the fleet's lock held. */
public record PodTokens(SimulatedFleet fleet, ApiObjects objects) {
    /** A kubelet renews a token after four fifths of its hour. */
    private static final Duration RENEWAL = Duration.ofMinutes(48);

    /** The containers for which kha's script asks, each with the list that it asks for. */
    private static final Map<String, String> LISTS =
            Map.of("kube-proxy", "services", "coredns", "services", "kube-router", "services", "kube-flannel", "nodes");

    /** Gives tokens to new pods, and to those whose token is due or whose node has booted. */
    void issue() {
        var signer = servers().stream()
                .flatMap(host -> HostParts.of(host).validity.pem(Trust.PKI + "sa.key").key().stream()
                        .filter(publicKeys(host)::contains)
                        .map(key -> Map.entry(issuers(host).getFirst(), key)))
                .findFirst();
        var now = fleet.clock().instant();
        var tokens = new HashMap<String, ApiObjects.Token>();
        for (var pod : objects.list("pods", "")) {
            var node = FleetParts.of(fleet).named.get(asText(pod.at("/spec/nodeName")));
            if (node == null || list(pod).isEmpty()) {
                continue;
            }
            int boots = HostParts.of(node).boots;
            var old = Optional.ofNullable(objects.tokens.get(uid(pod)));
            old.filter(it -> it.boots() == boots && now.isBefore(it.due()))
                    .or(() -> account(pod)
                            .flatMap(account -> signer.map(it -> new ApiObjects.Token(
                                    it.getKey(), it.getValue(), account, boots, now.plus(RENEWAL)))))
                    .or(() -> old)
                    .ifPresent(token -> tokens.put(uid(pod), token));
        }
        objects.tokens.clear();
        objects.tokens.putAll(tokens);
    }

    /** What kha's {@code pod-tokens} prints. */
    public static String refused(SimulatedHost host) {
        return ApiServers.in(host.fleet()).of(host).stream()
                .limit(1)
                .map(server -> new PodTokens(host.fleet(), server.etcd().objects))
                .flatMap(it -> it.objects.list("pods", "").stream()
                        .filter(pod -> asText(pod.at("/spec/nodeName")).equals(host.name()))
                        .filter(pod -> it.objects.tokens.containsKey(uid(pod)) && it.status(pod) != 200)
                        .map(pod ->
                                it.status(pod) + " " + asText(pod.at("/metadata/namespace")) + " " + uid(pod) + "\n"))
                .collect(Collectors.joining());
    }

    /** The status with which the API answers a pod that asks for its list. */
    public int status(JsonNode pod) {
        var token = objects.tokens.get(uid(pod));
        // An apiserver keeps the keys that it has started with, so a file without any says nothing.
        boolean accepted = token != null
                && account(pod).equals(Optional.of(token.account()))
                && servers().stream()
                        .anyMatch(host -> issuers(host).contains(token.issuer())
                                && (publicKeys(host).isEmpty()
                                        || publicKeys(host).contains(token.key())));
        return !accepted ? 401 : mayList(pod) ? 200 : 403;
    }

    private boolean mayList(JsonNode pod) {
        return objects.list("clusterrolebindings", "").stream()
                .filter(binding -> Lists.stream(binding.path("subjects"))
                        .anyMatch(subject -> subject.path("name").equals(pod.at("/spec/serviceAccountName"))
                                && subject.path("namespace").equals(pod.at("/metadata/namespace"))))
                .map(binding -> asText(binding.at("/roleRef/name")))
                .anyMatch(role -> role.equals("system:node-proxier") // which the apiservers keep
                        || Optional.ofNullable(objects.get("clusterroles", "", role)).stream()
                                .flatMap(it -> Lists.stream(it.path("rules")))
                                .anyMatch(rule ->
                                        JsonTrees.texts(rule.path("verbs")).contains("list")
                                                && JsonTrees.texts(rule.path("resources"))
                                                        .contains(list(pod))));
    }

    private List<SimulatedHost> servers() {
        return ApiServers.in(fleet).all().stream()
                .filter(server -> server.etcd().objects == objects)
                .map(ApiServer::host)
                .toList();
    }

    private static List<String> publicKeys(SimulatedHost master) {
        return HostParts.of(master).validity.pem(Trust.PKI + "sa.pub").publicKeys();
    }

    /** The first signs. */
    private static List<String> issuers(SimulatedHost master) {
        return Token.issuers(Processes.of(master, "kube-apiserver").stream()
                .flatMap(launch -> launch.argv().stream())
                .toList());
    }

    private Optional<String> account(JsonNode pod) {
        var namespace = asText(pod.at("/metadata/namespace"));
        return Optional.ofNullable(
                        objects.get("serviceaccounts", namespace, asText(pod.at("/spec/serviceAccountName"))))
                .map(PodTokens::uid);
    }

    private static String list(JsonNode pod) {
        return LISTS.getOrDefault(asText(pod.at("/spec/containers/0/name")), "");
    }

    private static String uid(JsonNode object) {
        return asText(object.at("/metadata/uid"));
    }
}
