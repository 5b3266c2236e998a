package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm.Component;
import io.kha.internal.model.IpFamily;
import io.kha.internal.releases.Release;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * kha's own defaults in kubeadm's documents, for settings that the definition leaves open. A comment in each document lists their
 * names, so that {@link KubeadmSettings} does not compare them: a later kha may have other defaults, and that must not count as a
 * change of a running cluster.
 */
final class KubeadmDefaults {
    static final String KUBELET = "kubelet";
    static final String KUBE_PROXY = "kubeProxy";

    private static final Pattern NOTE = Pattern.compile("\\A# chosen by kha, not by the definition:(.*)");

    /** kha's defaults in the documents of the first releases, which have no such comment. */
    private static final Set<String> UNNOTED =
            Set.of(name(Component.KUBELET, "node-ip"), KUBELET + "/cgroupDriver", KUBE_PROXY + "/clusterCIDR");

    private KubeadmDefaults() {}

    /** Default flags of a component. */
    static Map<String, String> flags(Cluster cluster, Host host, Component component) {
        var flags = new LinkedHashMap<String, String>();
        switch (component) {
            case APISERVER -> flags.putAll(Release.of(cluster).apiserver());
            case CONTROLLER_MANAGER -> flags.putAll(NodeShares.flags(cluster));
            case KUBELET -> flags.put("node-ip", IpFamily.nodeIp(cluster, host));
            default -> {}
        }
        if (component == Component.KUBELET) {
            flags.putAll(CloudFlags.of(cluster, host));
        }
        var given = component == Component.KUBELET
                ? cluster.node(host).kubeletArgs()
                : cluster.kubeadm().extraArgs(component);
        flags.keySet().removeAll(given.keySet());
        return flags;
    }

    /** Default fields of the KubeletConfiguration. */
    static Map<String, Object> kubelet(String cgroupDriver) {
        return Map.of("cgroupDriver", cgroupDriver);
    }

    /** Default fields of the KubeProxyConfiguration. */
    static Map<String, Object> kubeProxy(Cluster cluster) {
        return Map.of("clusterCIDR", IpFamily.podSubnets(cluster));
    }

    static String name(Component component, String flag) {
        return component + "/" + flag;
    }

    /** The comment that lists which settings of a host's documents are kha's defaults, or stand in for {@link OwnUrls#ADDRESS}. */
    static String note(Cluster cluster, Host host) {
        var flags = Stream.of(Component.values())
                .flatMap(component ->
                        flags(cluster, host, component).keySet().stream().map(flag -> name(component, flag)));
        var bound = OwnUrls.bound(cluster).stream().map(component -> name(component, OwnUrls.ADDRESS));
        var fields = Stream.concat(
                unsaid(KUBELET, kubelet(""), cluster.kubeadm().kubelet()),
                unsaid(KUBE_PROXY, kubeProxy(cluster), cluster.kubeadm().kubeProxy()));
        return "# chosen by kha, not by the definition: "
                + Stream.concat(Stream.concat(flags, bound), fields).sorted().collect(Collectors.joining(" ")) + "\n";
    }

    private static Stream<String> unsaid(String at, Map<?, ?> chosen, Map<?, ?> said) {
        return chosen.entrySet().stream().flatMap(field -> {
            var path = at + "/" + field.getKey();
            var over = said.get(field.getKey());
            if (field.getValue() instanceof Map<?, ?> fields && (over == null || over instanceof Map<?, ?>)) {
                return unsaid(path, fields, over instanceof Map<?, ?> others ? others : Map.of());
            }
            return over == null ? Stream.of(path) : Stream.empty();
        });
    }

    /** The names in a document's comment. Without a comment: the first releases' defaults, except those that the definition sets now. */
    static Set<String> noted(String text, Cluster cluster) {
        var note = NOTE.matcher(text);
        if (note.find()) {
            return new TreeSet<>(List.of(note.group(1).strip().split(" +")));
        }
        var names = new TreeSet<>(UNNOTED);
        cluster.kubeadm().extraArgs(Component.KUBELET).keySet().forEach(f -> names.remove(name(Component.KUBELET, f)));
        cluster.kubeadm().kubelet().keySet().forEach(f -> names.remove(KUBELET + "/" + f));
        cluster.kubeadm().kubeProxy().keySet().forEach(f -> names.remove(KUBE_PROXY + "/" + f));
        return names;
    }
}
