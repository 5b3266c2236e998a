package io.kha.lab;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.Kubeadm;
import io.kha.Outcome;
import io.kha.Progress;
import io.kha.ServiceProxy;
import io.kha.Version;
import io.kha.examples.Lab;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A master and a worker with a cloud provider and without kube-proxy, up to an upgrade to the version in {@code KHA_LAB_UPGRADES}. */
@Tag("proof")
@Tag("kept")
class CloudTest extends OnTheLab {
    private static final CloudProvider BY_HAND = CloudProvider.external().providerId("worker-1", "lab://by-id/4711");
    private static final CloudProvider BY_KHA = BY_HAND.controller(CloudStandIns.CONTROLLER);

    /** The hosts get no image of kube-proxy, and cannot pull one. */
    private static Cluster defined(Lab lab, CloudProvider cloud) {
        return lab.cluster()
                .with(c -> c.network(Cni.manifest("10.244.0.0/16", CloudStandIns.NETWORK))
                        .serviceProxy(ServiceProxy.none())
                        .kubeadm(k -> k.withoutKubeProxyFields(k.kubeProxy().keySet()))
                        .images(i -> i.archives(i.archives().stream()
                                .filter(path -> !path.endsWith("kube-proxy.tar"))
                                .toArray(Path[]::new)))
                        .cloudProvider(cloud));
    }

    private static Cluster changed(Cluster cluster) {
        return cluster.with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.SCHEDULER, Map.of("v", "1"))
                .extraArgs(Kubeadm.Component.KUBELET, Map.of("max-pods", "100"))));
    }

    private static void says(Object text, String words) {
        assertTrue(text.toString().contains(words), text::toString);
    }

    private void hasNoKubeProxy() {
        var objects = persistently("-n", "kube-system", "get", "daemonsets,configmaps,pods", "-o", "name");
        assertFalse(objects.contains("kube-proxy"), objects);
        says(
                persistently(
                        "-n",
                        "kube-system",
                        "get",
                        "configmap",
                        "kubeadm-config",
                        "-o",
                        "jsonpath={.data.ClusterConfiguration}"),
                "proxy:\n  disabled: true");
        cluster.hosts()
                .forEach(host -> says(
                        script.ssh(host.name(), "cat /var/lib/kubelet/kubeadm-flags.env"),
                        "--cloud-provider=external"));
    }

    @Test
    void theControllerIsMissedThenWorksAndKubeProxyNeverComes() {
        try (var standIns = new CloudStandIns(cluster.hosts())) {
            kha.apply(confirmed(kha.plan(defined(lab, BY_HAND))), Progress.console())
                    .orThrow();
            var findings = kha.verify(defined(lab, BY_HAND)).findings();
            findings.forEach(System.out::println);
            assertEquals(
                    List.of("master-1", "worker-1"),
                    findings.stream()
                            .filter(f -> f.check().matches("cloud/nodes|dns/.*"))
                            .map(Diagnostic::host)
                            .toList());
            hasNoKubeProxy();

            var failed = assertInstanceOf(
                    Outcome.Failed.class, kha.apply(confirmed(kha.plan(defined(lab, BY_KHA))), Progress.console()));
            System.out.println(failed);
            says(failed, "worker-1: no cloud-controller-manager has initialized the node");

            standIns.startController();
            become(defined(lab, BY_KHA));
            assertEquals(
                    "lab://by-name/master-1 lab://by-id/4711",
                    persistently("get", "nodes", "-o", "jsonpath={.items[*].spec.providerID}")
                            .strip());

            become(changed(defined(lab, BY_KHA)));
            hasNoKubeProxy();

            var newer = changed(defined(labAt(Version.parse(lab.get("KHA_LAB_UPGRADES"))), BY_KHA));
            become(newer);
            hasNoKubeProxy();
        }
    }
}
