package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.HttpProxy;
import io.kha.internal.util.Ip;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The definition's proxy for apiservers, through which they ask issuers of tokens. */
public final class ApiserverProxy {
    /** The name of the patch that gives it to a static pod. */
    public static final String PATCH = "kube-apiserver-proxy" + Patches.OWN;

    private ApiserverProxy() {}

    /** The proxy, if the definition gives it to apiservers. */
    public static Optional<HttpProxy> of(Cluster cluster) {
        return cluster.system().proxy().filter(_ -> cluster.kubeadm().hasApiserverProxy());
    }

    /** The names and domains that are asked directly. */
    private static List<String> direct(HttpProxy proxy, Cluster cluster) {
        var names = new ArrayList<>(List.of(
                "localhost",
                ".svc",
                "." + cluster.dnsDomain(),
                cluster.endpoint().address()));
        cluster.etcd().existing().ifPresent(etcd -> etcd.endpoints().forEach(url -> names.add(Ip.host(url))));
        names.addAll(proxy.noProxy());
        return names.stream()
                .filter(name -> Ip.isDnsName(name.replaceFirst("^\\.", "")))
                .toList();
    }

    /** Has all addresses instead of the hosts', so that a new host restarts no apiserver, and its kubelet is reached. */
    static String exceptions(HttpProxy proxy, Cluster cluster) {
        return "0.0.0.0/0,::/0," + String.join(",", direct(proxy, cluster));
    }

    /** Whether an apiserver with the definition's proxy would ask an issuer through it. */
    public static boolean wouldCarry(TokenIssuer issuer, Cluster cluster) {
        var host = Ip.host(issuer.discovery()).toLowerCase(Locale.ROOT);
        return Ip.isDnsName(host)
                && cluster.system()
                        .proxy()
                        .filter(proxy -> direct(proxy, cluster).stream()
                                .noneMatch(name ->
                                        host.equals(name) || host.endsWith(name.startsWith(".") ? name : "." + name)))
                        .isPresent();
    }

    static Optional<String> patch(Cluster cluster) {
        return of(cluster).filter(_ -> cluster.binaries().isEmpty()).map(proxy -> {
            var variables = List.of(
                    new Tree()
                            .set("name", "HTTPS_PROXY")
                            .set("value", proxy.url())
                            .fields(),
                    new Tree()
                            .set("name", "NO_PROXY")
                            .set("value", exceptions(proxy, cluster))
                            .fields());
            var container = new Tree().set("name", "kube-apiserver").set("env", variables);
            return Yaml.write(Map.of("spec", Map.of("containers", List.of(container.fields()))));
        });
    }
}
