package io.kha.internal.objects;

import io.kha.Host;
import io.kha.internal.nodes.NetworkAgents;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.step.Seen;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A workload with the addresses that it connects to, from its pods' environment and arguments. For an essential one, the ConfigMaps that it uses
 * or is named after count too.
 *
 * @param essential whether it is a part of the pod network, the service proxy or the cluster's DNS
 * @param release the Helm release that has made it, as {@code namespace/name}
 * @param settings the addresses of each setting. Those of one setting are taken for alternatives
 */
public record AddressUser(
        String kind, String namespace, String name, boolean essential, String release, List<List<Address>> settings) {
    private static final String APPS = "/apis/apps/v1/";
    private static final String SYSTEM = "kube-system";
    private static final String CONFIG_MAPS = "/api/v1/namespaces/kube-system/configmaps";

    /** What {@link #essential(Seen)} reads. None of these lists grows with the number of nodes or pods. */
    public static final List<String> PATHS =
            List.of(APPS + "daemonsets", APPS + "namespaces/kube-system/deployments", CONFIG_MAPS);

    private static final Pattern ESSENTIAL =
            Pattern.compile("kube-proxy|coredns|kube-dns|node-?local-?dns|tigera-operator"
                    + "|(cilium|calico|canal|kube-flannel|kube-router|antrea|kube-ovn|weave-net)(-.*)?");
    private static final Pattern WITH_PORT =
            Pattern.compile("(?:\\[([\\p{XDigit}:.]++)]|(?<![\\w.:-])([\\w.-]++)):(\\d{1,5})\\b|://([\\w.-]++)(?!:)");
    private static final Pattern NAMES_HOST = Pattern.compile("(?i).*(host|server|addr(ess)?|endpoint)s?");
    private static final String SERVICE_HOST = "KUBERNETES_SERVICE_HOST";

    /** An IP address or a name. The port is empty if the setting has none. */
    public record Address(String host, String port) {
        public Address {
            host = Ip.canonical(host).toLowerCase(Locale.ROOT);
        }

        public boolean isOf(Host other) {
            return host.equals(other.address()) || host.equals(other.name());
        }
    }

    /** The workloads that the cluster needs. */
    public static List<AddressUser> essential(Seen api) {
        return Stream.concat(read(api, "DaemonSet", PATHS.get(0)), read(api, "Deployment", PATHS.get(1)))
                .filter(AddressUser::essential)
                .toList();
    }

    /** The workloads of all namespaces. These lists can be long, so this is only for a plan that retires an address. */
    public static List<AddressUser> all(Seen api) {
        Doc.ask(api, List.of(PATHS.get(0), APPS + "deployments", APPS + "statefulsets", CONFIG_MAPS));
        return Stream.of("DaemonSet", "Deployment", "StatefulSet")
                .flatMap(kind -> read(api, kind, APPS + kind.toLowerCase(Locale.ROOT) + "s"))
                .toList();
    }

    private static Stream<AddressUser> read(Seen api, String kind, String path) {
        var maps = new HashMap<String, Doc>();
        Doc.list(api, CONFIG_MAPS).forEach(map -> maps.put(map.name(), map));
        return Doc.list(api, path).stream().map(workload -> of(kind, workload, maps));
    }

    /** @param maps the ConfigMaps of kube-system. Network plugins in other namespaces have the API's address in their environment */
    private static AddressUser of(String kind, Doc workload, Map<String, Doc> maps) {
        var essential = ESSENTIAL.matcher(workload.name()).matches()
                || (kind.equals("DaemonSet") && NetworkAgents.isAgent(workload.node()));
        var pod = workload.at("spec", "template", "spec");
        var settings = new ArrayList<List<Address>>();
        for (var container : Lists.concat(
                pod.at("initContainers").items(), pod.at("containers").items())) {
            var variables = new HashMap<String, String>();
            container.at("env").items().forEach(it -> variables.put(it.text("name"), it.text("value")));
            settings.addAll(settings(variables));
            var previous = "";
            for (var each : Lists.concat(
                    container.at("command").items(), container.at("args").items())) {
                var parts = each.text().split("=", 2);
                var flag = parts.length == 2 && parts[0].matches("-\\S+");
                settings.add(flag ? addresses(parts[0], parts[1]) : addresses(previous, each.text()));
                previous = each.text();
            }
        }
        if (essential && workload.namespace().equals(SYSTEM)) {
            var used = Stream.of("configMap", "configMapRef", "configMapKeyRef")
                    .flatMap(key -> pod.node().findValues(key).stream())
                    .map(reference -> new Doc(reference).text("name"));
            Stream.concat(Stream.of(workload.name()), used)
                    .distinct()
                    .forEach(name -> settings.addAll(settings(
                            maps.getOrDefault(name, Doc.NOTHING).at("data").texts())));
        }
        settings.removeIf(List::isEmpty);
        return new AddressUser(kind, workload.namespace(), workload.name(), essential, workload.release(), settings);
    }

    private static List<List<Address>> settings(Map<String, String> values) {
        var port = values.getOrDefault("KUBERNETES_SERVICE_PORT", "");
        return values.entrySet().stream()
                .map(it -> it.getKey().equals(SERVICE_HOST)
                        ? List.of(new Address(it.getValue(), port))
                        : addresses(it.getKey(), it.getValue()))
                .toList();
    }

    /** An address in a longer text counts only with a port or in a URL. Otherwise it may be a DNS record, or an exception from a proxy. */
    private static List<Address> addresses(String key, String value) {
        if (key.equalsIgnoreCase("no_proxy")) {
            return List.of();
        }
        if (value.matches("[\\w.-]{1,253}|[\\p{XDigit}.]*(:[\\p{XDigit}.]*){2,8}")) {
            var isHost = NAMES_HOST.matcher(key).matches() || value.matches("(\\d+\\.){3}\\d+|.*:.*");
            return isHost ? List.of(new Address(value, "")) : List.of();
        }
        return WITH_PORT
                .matcher(value)
                .results()
                .map(it -> it.group(4) != null
                        ? new Address(it.group(4), "")
                        : new Address(it.group(1) != null ? it.group(1) : it.group(2), it.group(3)))
                .toList();
    }

    /** The fewest masters whose loss leaves one of its settings without an address; empty if there are none. */
    public Optional<List<Host>> masters(List<Host> masters, String endpoint) {
        var shared = new Address(endpoint, "").host();
        return settings.stream()
                .filter(setting -> setting.stream().noneMatch(it -> it.host().equals(shared)))
                .map(setting -> masters.stream()
                        .filter(master -> setting.stream().anyMatch(it -> it.isOf(master)))
                        .toList())
                .filter(named -> !named.isEmpty())
                .min(Comparator.comparingInt(List::size));
    }

    /** Whether a setting has an address that goes, and none that stays. */
    public boolean loses(Predicate<Address> goes, Predicate<Address> stays) {
        return settings.stream()
                .anyMatch(setting ->
                        setting.stream().anyMatch(goes) && setting.stream().noneMatch(stays.and(goes.negate())));
    }

    /** Whether it is the kube-proxy that an apply points at the endpoint. */
    public boolean isKubeProxy() {
        return namespace.equals(SYSTEM) && name.equals("kube-proxy");
    }

    @Override
    public String toString() {
        return Shown.visible(kind + " " + namespace + "/" + name);
    }
}
