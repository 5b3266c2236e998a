package io.kha.internal.recipe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Etcd;
import io.kha.Programs;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.logs.Suspects;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.components.StaticPods;
import io.kha.internal.releases.Release;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WaitedForTest {
    private Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.36.2")
                    .masters("10.0.0.1")
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.present()));

    private Suspects ofRenewal(boolean expired) {
        var script = new StaticPods(cluster).renew(cluster.masters().getFirst(), Release.of(cluster), expired, false);
        return WaitedFor.by(script.detached(Duration.ofMinutes(1), Map.of()), cluster);
    }

    private List<String> of(HostScript script) {
        return WaitedFor.by(script.detached(Duration.ofMinutes(1), Map.of()), cluster)
                .programs();
    }

    private List<String> of(Awaiting programs) {
        return of(HostScript.of("uncordon")
                .awaiting(programs)
                .with(List.of("m1"))
                .restarting(cluster.masters().getFirst(), cluster));
    }

    private List<String> ofApiserversRestart() {
        return WaitedFor.by(
                        new StaticPods(cluster)
                                .restartApiserver(cluster.masters().getFirst()),
                        cluster)
                .programs();
    }

    @Test
    void aWaitHasTheProgramsThatItsStepNamesWhateverItsWords() {
        var second = Duration.ofSeconds(1);
        var plain = new Op.Await("the kubelet is Ready", List.of("true"), second, second);
        var named = Awaiting.ETCD.until(plain.what(), plain.condition(), second, second);
        assertEquals(Suspects.NONE, WaitedFor.by(plain, cluster));
        assertEquals(new Suspects(List.of("etcd"), false), WaitedFor.by(named, cluster));
        assertEquals(plain.condition(), named.condition());
        assertEquals(plain.describe(), named.describe());
    }

    @Test
    void aFailingKubeletDoesNotStopTheRenewalOfExpiredCertificates() {
        assertEquals(Suspects.NONE, ofRenewal(true));
        assertTrue(ofRenewal(false).programs().contains("kubelet"));
    }

    @Test
    void aScriptWaitsOnlyForWhatItRestartsOrAsks() {
        assertEquals(
                List.of("kube-scheduler", "kubelet", "containerd"), of(Awaiting.staticPods(List.of("kube-scheduler"))));
        assertEquals(List.of("kube-apiserver", "kubelet", "containerd"), ofApiserversRestart());
        assertEquals(List.of("kubelet", "containerd", "etcd"), of(Awaiting.NODE.and(Awaiting.ETCD)));
        assertEquals(List.of("kubelet", "containerd"), of(Awaiting.NODE));
        assertEquals(List.of("kube-apiserver"), of(Awaiting.API));
        assertEquals(List.of(), of(HostScript.of("pull-images")));
    }

    @Test
    void theDnsNeedsFlannelAndKubeProxyDoesNot() {
        assertEquals(List.of("kubelet", "containerd", "kube-flannel"), ofPods("kube-dns"));
        assertEquals(List.of("kubelet", "containerd"), ofPods("kube-proxy"));
    }

    private List<String> ofPods(String label) {
        var path = "/api/v1/namespaces/kube-system/pods?labelSelector=k8s-app%3D" + label;
        var second = Duration.ofSeconds(1);
        return WaitedFor.by(new Op.AwaitCondition(label, path, List.of(), 1, "Ready", second, second), cluster)
                .programs();
    }

    @Test
    void anApiserverNeedsTheStackedMemberBesideIt() {
        cluster = cluster.with(c -> c.etcd(Etcd.stacked()));
        assertEquals(List.of("etcd", "kube-apiserver", "kubelet", "containerd"), ofApiserversRestart());
    }
}
