package io.kha.internal.ansible;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.InvalidClusterException;
import io.kha.internal.model.NetworkChart;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.internal.util.YesNo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts the version, networks, kube-proxy mode and DNS servers of kubespray's variables into a definition, as far as that stays valid. For one use. */
public final class Kubespray {
    private static final String PLUGIN = "kube_network_plugin";
    static final String PODS = "kube_pods_subnet";
    private static final String SERVICES = "kube_service_addresses";
    private static final String VERSION = "kube_version";
    private static final String PROXY_MODE = "kube_proxy_mode";
    private static final String STRICT_ARP = "kube_proxy_strict_arp";
    static final String UPSTREAM = "upstream_dns_servers";
    static final String PREFIX = "kube_network_node_prefix";
    private static final List<String> DUAL_STACK = List.of("enable_dual_stack_networks", "ipv6_stack");

    /** Of two that do not fit each other, the earlier one is left out. */
    public static final List<String> VARIABLES = Lists.concat(
            DUAL_STACK,
            List.of(
                    UPSTREAM,
                    STRICT_ARP,
                    PROXY_MODE,
                    "calico_version",
                    "cilium_version",
                    PLUGIN,
                    PREFIX,
                    PODS,
                    SERVICES,
                    VERSION));

    private final Map<String, String> taken = new LinkedHashMap<>();
    private final List<Diagnostic> warnings = new ArrayList<>();
    private final String where;

    public Kubespray(InventoryRoles roles) {
        where = roles.content().where();
        for (var name : VARIABLES) {
            var values = Lists.concat(roles.masters(), roles.workers()).stream()
                    .flatMap(host -> Stream.ofNullable(host.kubespray().get(name)))
                    .distinct()
                    .toList();
            if (values.size() > 1) {
                leaveOut(name, "the nodes have different values", "put the right value into the definition");
            } else if (!DUAL_STACK.contains(name)) {
                values.forEach(value -> taken.put(name, value));
            } else if (values.stream().anyMatch(YesNo::isYes)) {
                leaveOut(name, "kha imports only the first IP family", "add dualStack to the definition");
            }
        }
        if (!taken.getOrDefault(PROXY_MODE, "iptables").matches("iptables|ipvs|nftables")) {
            leaveOut(
                    PROXY_MODE,
                    "kube-proxy has no such mode",
                    "set the mode under kubeadm.kubeProxy in the definition");
        }
        var plugin = taken.getOrDefault(PLUGIN, "none");
        Stream.of(NetworkChart.values())
                .filter(other -> !other.toString().equals(plugin))
                .forEach(other -> taken.remove(other + "_version"));
        if (!plugin.matches("flannel|calico|cilium|cni|none")) {
            leaveOut(
                    PLUGIN,
                    "kha has no built-in support for this CNI plugin",
                    "set network.manifest or network.chart in the definition");
        }
    }

    /**
     * Returns the definition with all variables that fit.
     *
     * @param network for what the variables do not say
     * @param build makes the definition with a change
     * @throws InvalidClusterException if leaving variables out does not help
     */
    public Cluster into(Cni network, Function<Consumer<Cluster.Builder>, Cluster> build) {
        Function<Map<String, String>, Cluster> with = values -> build.apply(c -> set(c, network, values));
        var all = Map.copyOf(taken);
        for (var errors = without("", with).errors; !errors.isEmpty(); ) {
            var first = errors.getFirst();
            var best = taken.keySet().stream()
                    .map(name -> without(name, with))
                    .filter(attempt -> !attempt.errors.contains(first))
                    .min(Comparator.comparingInt(attempt -> attempt.errors.size()));
            if (best.isEmpty()) {
                return with.apply(all); // throws, and speaks of the user's values
            }
            leaveOut(best.get().without, first.what(), first.remedy());
            errors = best.get().errors;
        }
        var cluster = with.apply(taken);
        NetworkChart.named(cluster.network().name())
                .filter(chart -> taken.containsKey(PLUGIN) && !taken.containsKey(chart + "_version"))
                .ifPresent(chart -> warnings.add(Diagnostic.warning(
                        where,
                        "kha chose release " + chart.example() + " of " + chart + ", with its default settings",
                        "check that it supports Kubernetes " + cluster.kubernetes())));
        return cluster;
    }

    public List<Diagnostic> warnings() {
        return warnings;
    }

    /** A line for each variable that was taken. */
    public String summary() {
        return taken.entrySet().stream()
                .map(each -> each.getKey() + ": " + Shown.plain(each.getValue()) + "\n")
                .collect(Collectors.joining());
    }

    private record Attempt(String without, List<Diagnostic> errors) {}

    private Attempt without(String name, Function<Map<String, String>, Cluster> with) {
        var rest = new HashMap<>(taken);
        rest.remove(name);
        try {
            var _ = with.apply(rest);
            return new Attempt(name, List.of());
        } catch (InvalidClusterException e) {
            return new Attempt(name, e.problems());
        }
    }

    private void leaveOut(String name, String why, String remedy) {
        var value = taken.remove(name);
        warnings.add(Diagnostic.warning(
                        where, name + (value == null ? "" : " " + Shown.quoted(value)) + " is not imported", remedy)
                .withDetail(": ", why));
    }

    private static void set(Cluster.Builder cluster, Cni otherwise, Map<String, String> values) {
        var pods = values.getOrDefault(PODS, otherwise.podSubnet());
        var network = switch (values.getOrDefault(PLUGIN, "")) {
            case "flannel" -> Cni.flannel(pods);
            case "calico" -> Cni.calico(pods, values.getOrDefault("calico_version", NetworkChart.CALICO.example()));
            case "cilium" -> Cni.cilium(pods, values.getOrDefault("cilium_version", NetworkChart.CILIUM.example()));
            case "cni", "none" -> Cni.none(pods);
            default -> otherwise.podSubnet(pods);
        };
        cluster.network(Optional.ofNullable(values.get(PREFIX))
                .map(Integer::valueOf)
                .filter(prefix -> prefix != network.nodePrefix())
                .map(prefix -> network.nodePrefix(prefix))
                .orElse(network));
        Optional.ofNullable(values.get(UPSTREAM))
                .ifPresent(servers -> cluster.dns(dns -> dns.upstream(servers.split(", ", -1))));
        Optional.ofNullable(values.get(PROXY_MODE))
                .ifPresent(mode -> cluster.kubeadm(kubeadm -> kubeadm.kubeProxy(Map.of("mode", mode))));
        if (YesNo.isYes(values.getOrDefault(STRICT_ARP, "false"))) {
            cluster.kubeadm(kubeadm -> kubeadm.kubeProxy(Map.of("ipvs", Map.of("strictARP", true))));
        }
        Optional.ofNullable(values.get(SERVICES)).ifPresent(cluster::serviceSubnet);
        Optional.ofNullable(values.get(VERSION))
                .ifPresent(version -> cluster.kubernetes(version.replaceFirst("^v", "")));
    }
}
