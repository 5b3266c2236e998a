package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.internal.model.Balancer;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.binaries.RequestsMade;
import io.kha.internal.recipe.host.HostPackages;
import io.kha.internal.recipe.host.KernelModules;
import io.kha.internal.recipe.host.Selinux;
import io.kha.internal.recipe.host.TimeKept;
import io.kha.internal.recipe.node.KubernetesPackages;
import io.kha.internal.recipe.pki.OutsideAuthority;
import io.kha.internal.recipe.runtime.ContainerdPlaced;
import io.kha.internal.releases.Artifacts;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The packages that the steps install on the hosts of a cluster that downloads its programs. */
public final class NeededPackages {
    private NeededPackages() {}

    /** For {@code debian} and {@code rhel}, each package with the condition under which a host needs it; empty for none. */
    public static Map<String, Map<String, String>> byFamily(Cluster cluster) {
        return Map.of(
                "debian", of(cluster, new Distribution(List.of("debian"), 0)),
                "rhel", of(cluster, new Distribution(List.of("rhel"), 0)));
    }

    private static Map<String, String> of(Cluster cluster, Distribution family) {
        var all = new TreeMap<String, String>();
        if (family.isRedHat()) {
            all.put(ContainerdPlaced.POLICY, "with SELinux");
            if (Balancer.of(cluster).isPresent() && !cluster.system().isSelinuxPermissive()) {
                all.put(Selinux.TOOLS, "with SELinux");
            }
            all.put(TimeKept.PACKAGE, "if no service sets the clock");
            all.put(KernelModules.PACKAGE, "if the kernel lacks br_netfilter");
        }
        if (OutsideAuthority.outside(cluster)) {
            all.put(RequestsMade.PACKAGE, "");
        }
        all.put(ContainerdPlaced.AUTHORITIES, "");
        cluster.hosts().forEach(host -> HostPackages.wanted(host, cluster).forEach(name -> all.put(name, "")));
        cluster.binaries().ifPresent(binaries -> binaries.packages().forEach(name -> all.put(name, "")));
        if (Artifacts.packages(cluster).isPresent()) {
            KubernetesPackages.ALL.forEach(name -> all.put(name, "from the definition's repository of Kubernetes"));
        }
        var named = new TreeMap<String, String>();
        all.forEach((name, condition) -> named.put(family.named(name), condition));
        named.remove("");
        cluster.hosts().forEach(host -> family.packages(host, cluster).forEach(name -> named.put(name, "")));
        return named;
    }
}
