package io.kha.internal.definition;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Host;
import io.kha.internal.util.Lists;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Tells which hosts and components the settings of one definition in normal form belong to. */
final class EditScope {
    private static final Pattern HOSTS =
            Pattern.compile("masters|workers|leaving|outForRepair|etcd\\.members|pools\\.[^.]+\\.hosts");

    private static final String PER_PROGRAM = "kubeadm\\.(extraArgs|extraVolumes|files)\\.";

    /** The sections of components, by the names that effects use. */
    private static final Map<String, Pattern> SECTIONS = Map.of(
            "kube-apiserver",
                    section(PER_PROGRAM
                            + "apiserver|kubeadm\\.(certSans|stopAccepting|bindPort|auditPolicy|oidc|encryptSecrets|encryptionKeys"
                            + "|authenticationConfig|admissionConfig|apiserverProxy)"),
            "kube-controller-manager", section(PER_PROGRAM + "controllerManager"),
            "kube-scheduler", section(PER_PROGRAM + "scheduler|kubeadm\\.schedulerConfig"),
            "kubelet", section("kubeadm\\.(extraArgs\\.)?kubelet|pools\\.[^.]+\\.kubelet(Args)?"),
            "kube-proxy", section("kubeadm\\.kubeProxy"),
            "etcd", section("etcd"),
            "containerd", section("(pools\\.[^.]+\\.)?system\\.containerd"),
            "CoreDNS", section("dns"));

    private final JsonNode definition;
    private final Map<String, String> names = new HashMap<>();

    /** A list may refer to a host of another list, by its address or its name. */
    EditScope(JsonNode definition) {
        this.definition = definition;
        var listed = Stream.of("/masters", "/workers", "/etcd/members", "/leaving")
                .flatMap(list -> Lists.stream(definition.at(list)));
        Stream.concat(listed, pooled()).forEach(host -> {
            var name = name(host);
            names.putIfAbsent(name, name);
            names.putIfAbsent(asText(host.path("address"), name), name);
        });
    }

    private static Pattern section(String paths) {
        return Pattern.compile("(" + paths + ")(\\..*)?");
    }

    static List<String> components(String path) {
        return SECTIONS.entrySet().stream()
                .filter(it -> it.getValue().matcher(path).matches())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** The names of the hosts that an entry of this list stands for; none unless it is a host or a pool. */
    List<String> hosts(String list, JsonNode entry) {
        if (!list.equals("pools")) {
            return HOSTS.matcher(list).matches() ? List.of(name(entry)) : List.of();
        }
        var own = Lists.stream(entry.path("hosts")).map(this::name);
        if (!asText(entry.path("name")).equals("masters")) {
            return own.toList();
        }
        var taken = pooled().map(this::name).collect(Collectors.toSet());
        var others = Lists.stream(definition.path("masters")).map(this::name).filter(it -> !taken.contains(it));
        return Stream.concat(own, others).toList();
    }

    private Stream<JsonNode> pooled() {
        return Lists.stream(definition.path("pools")).flatMap(pool -> Lists.stream(pool.path("hosts")));
    }

    private String name(JsonNode host) {
        var word = asText(host.path("address"), asText(host));
        return host.has("name")
                ? asText(host.path("name"))
                : names.getOrDefault(word, Host.of(word).name());
    }
}
