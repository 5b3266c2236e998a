package io.kha.lab;

import io.kha.Host;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Shows a pod's tokens to each API server that is ready. In each round, each server also issues a token for the pod, as it would for the
 * kubelet, so that a server which signs for an issuer before all others accept it is found out. Tokens are never printed.
 */
final class PodTokens {
    private static final Pattern ISSUER = Pattern.compile("\"iss\":\"([^\"]+)\"");
    private static final Pattern TOKEN = Pattern.compile("\"token\": ?\"([^\"]+)\"");

    private final List<Host> masters;
    private final String pod;
    private final String first;
    private final Map<String, String> kept = new LinkedHashMap<>();
    private final Map<String, Integer> refused = new TreeMap<>();
    private final Set<String> acceptedIssuers = new TreeSet<>();
    private int accepted;

    /** The pod is in the namespace default. Its service account has the same name, and may request its own tokens. */
    PodTokens(List<Host> masters, String pod, String projected) {
        this.masters = masters;
        this.pod = pod;
        first = projected;
        keep("the token of the pod " + pod, projected);
    }

    /** Shows this token too, from now on. */
    synchronized void keep(String name, String token) {
        kept.putIfAbsent(name + " from " + issuer(token), token);
    }

    synchronized void round() {
        var ready = masters.stream()
                .filter(master -> ApiProbes.ask(master, "/readyz", "", "").status() == 200)
                .toList();
        for (var master : ready) {
            issued(master).ifPresent(token -> keep(master.name() + "'s first token", token));
        }
        for (var master : ready) {
            kept.forEach((name, token) -> show(master, name, token));
        }
    }

    /** Empty if the server does not issue one now, as when it shuts down. */
    Optional<String> issued(Host master) {
        var path = "/api/v1/namespaces/default/serviceaccounts/" + pod + "/token";
        var request = """
                {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest",
                 "spec": {"boundObjectRef": {"apiVersion": "v1", "kind": "Pod", "name": "%s"}}}""".formatted(pod);
        return group(TOKEN, ApiProbes.ask(master, path, first, request).body());
    }

    /** Only an authenticated user may read this path. */
    private void show(Host master, String name, String token) {
        int status = ApiProbes.ask(master, "/api", token, "").status();
        if (status == 200) {
            accepted++;
            acceptedIssuers.add(master.name() + " " + issuer(token));
        } else if (status == 401 || status == 403) {
            refused.merge(master.name() + " answers " + status + " to " + name, 1, Integer::sum);
        }
    }

    /** How often each server has refused each token. */
    synchronized Map<String, Integer> refused() {
        return new TreeMap<>(refused);
    }

    synchronized boolean hasSeen(String issuer) {
        return kept.values().stream().anyMatch(token -> issuer(token).equals(issuer));
    }

    synchronized boolean allHaveAccepted(String issuer) {
        return masters.stream().allMatch(master -> acceptedIssuers.contains(master.name() + " " + issuer));
    }

    static String issuer(String token) {
        var claims = new String(Base64.getUrlDecoder().decode(token.split("\\.", -1)[1]), StandardCharsets.UTF_8);
        return group(ISSUER, claims).orElseThrow();
    }

    private static Optional<String> group(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(it -> it.group(1)).findFirst();
    }

    @Override
    public synchronized String toString() {
        return accepted + " requests were accepted, with " + kept.keySet();
    }
}
