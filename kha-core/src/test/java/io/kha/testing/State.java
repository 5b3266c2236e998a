package io.kha.testing;

import io.kha.fixtures.HistoryWrites;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.ReadyApiservers;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.kubernetes.ApiServers;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** What a fleet has come to, line by line: what must be the same whatever went wrong on the way. */
final class State {
    private static final List<String> PASSING = List.of("leases|", "endpoints|kube-system|kube-");

    private static final String FLAG_NAMES = "/var/lib/kha/settings/kubelet-flag-names";

    private State() {}

    static Map<String, String> of(SimulatedFleet fleet) {
        var all = new TreeMap<String, String>();
        for (var host : fleet.hosts()) {
            host.snapshot()
                    .forEach((path, what) ->
                            all.put(host + " " + withoutTime(path), made(path) ? withoutDigest(what) : what));
            all.remove(host + " " + HistoryWrites.FILE); // it tells of the way, not of the state
            all.remove(host + " " + HistoryWrites.INIT_COPY); // a failed write is left to the next apply
            // A set of names, to which each run of set-kubelet appends its own.
            all.computeIfPresent(
                    host + " " + FLAG_NAMES,
                    (_, what) -> withoutDigest(what) + " "
                            + host.text(FLAG_NAMES).lines().distinct().toList());
            HostParts.of(host)
                    .units
                    .launches()
                    .keySet()
                    .forEach(name ->
                            all.put(host + " unit " + name, host.unit(name).toString()));
            HostParts.of(host)
                    .containers
                    .launches()
                    .keySet()
                    .forEach(name -> all.put(
                            host + " container " + name,
                            HostParts.of(host).containers.state(name).toString()));
            if (host.file("/var/lib/kha/cluster").exists()) { // a host that was reset has them until it boots
                all.put(host + " modules", HostParts.of(host).kernel.modules().toString());
            }
            all.put(host + " routes", host.parts().routes.toString());
        }
        var identities = fleet.hosts().stream()
                .flatMap(host ->
                        Stream.of(host.text("/var/lib/kha/identity"), host.text("/var/lib/etcd/member/kha-identity")))
                .filter(text -> !text.isEmpty());
        all.put("different identities", String.valueOf(identities.distinct().count()));
        var encryption = fleet.hosts().stream()
                .map(host -> host.text(EncryptionConfig.PATH))
                .filter(text -> !text.isEmpty());
        all.put(
                "different encryption files",
                String.valueOf(encryption.distinct().count()));
        for (var server : ApiServers.in(fleet).all()) {
            all.put("api " + server.host(), server.port() + " " + server.version());
            server.etcd().objects.all().forEach((key, object) -> {
                if (PASSING.stream().noneMatch(key::startsWith)) {
                    all.put(key, lasting(key, object));
                }
            });
        }
        return all;
    }

    /** What differs, at most ten lines of it. */
    static List<String> difference(Map<String, String> wanted, Map<String, String> found) {
        var keys = new TreeMap<>(wanted);
        keys.putAll(found);
        return keys.keySet().stream()
                .filter(k -> !wanted.getOrDefault(k, "").equals(found.getOrDefault(k, "")))
                .map(k ->
                        k + ": " + found.getOrDefault(k, "absent") + " instead of " + wanted.getOrDefault(k, "absent"))
                .limit(10)
                .toList();
    }

    /** Files whose content is made by chance: keys, certificates, what has them inside, and the identity. And the list that kha-apiservers, which is not simulated, writes anew within a second. */
    private static boolean made(String path) {
        return path.matches("/etc/kubernetes/.*\\.(key|crt|pub|conf)|/var/lib/kubelet/pki/.*|.*/(kha/|kha-)identity")
                || path.matches(".*/kha/backups/[^/]+/(backup.json|\\d+)") // these have times, leases and versions
                || path.equals(EncryptionConfig.PATH)
                || path.equals(ReadyApiservers.LIST);
    }

    /** A kept snapshot is named after its time, which a fault may have delayed. */
    private static String withoutTime(String path) {
        return path.replaceFirst("(?<=/kha/backups/)\\d{8}T\\d{6}Z", "TIME");
    }

    private static String withoutDigest(String what) {
        return what.substring(0, what.lastIndexOf(' '));
    }

    /** Which node has a pod of the cluster's DNS depends on which were there when it was made. */
    private static String lasting(String key, ObjectNode object) {
        var copy = object.deepCopy();
        if (key.startsWith("pods|kube-system|coredns-")) {
            copy.withObject("/spec").remove("nodeName");
        }
        copy.withObject("/metadata").remove(List.of("uid", "resourceVersion", "generation", "creationTimestamp"));
        copy.at("/metadata/managedFields").forEach(manager -> ((ObjectNode) manager).remove("time"));
        copy.at("/metadata/ownerReferences").forEach(owner -> ((ObjectNode) owner).remove("uid"));
        copy.at("/status/conditions").forEach(condition -> ((ObjectNode) condition).remove("lastUpdateTime"));
        // Authorities are made by chance, here as in the files.
        return copy.toString().replaceAll("(CERTIFICATE-----|certificate-authority-data: )[\\w+/=\\\\]+", "$1");
    }
}
