package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.internal.simulation.objects.ApiPath;
import java.util.List;
import org.junit.jupiter.api.Test;

/** verify misses members of etcd that an apiserver was not told of. */
class EtcdServersTest {
    private static final String MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml";
    private final Lab lab = new Lab();

    private List<String> findings() {
        return lab.findings("etcd/servers");
    }

    @Test
    void membersThatAnApiserverDoesNotKnow_areNamed() {
        assertEquals(List.of(), findings(), "there is no apiserver yet");
        lab.apply().orThrow();
        assertEquals(List.of(), findings());
        var host = lab.fleet.host("ip-10-0-0-2");
        host.write(MANIFEST, host.text(MANIFEST).replace(",https://10.0.0.3:2379", ""));
        assertEquals(
                List.of(
                        "ERROR etcd/servers ip-10-0-0-2: the apiserver does not know the etcd members at https://10.0.0.3:2379,"
                                + " so it fails if the other members fail: apply a plan, which updates the apiservers one at a time"),
                findings());
        lab.apply().orThrow();
        assertEquals(List.of(), findings());
    }

    @Test
    void kubeadmsConfigMapGetsTheMembersToo_andKeepsTheRest() {
        var built = Lab.built();
        var objects = ApiServers.objects(built.fleet.host("ip-10-0-0-1"));
        var path = ApiPath.of("/api/v1/namespaces/kube-system/configmaps/kubeadm-config");
        var right = objects.get(path).at("/data/ClusterConfiguration").asString();
        var stale = objects.get(path).deepCopy();
        stale.withObject("/data").put("ClusterConfiguration", right.replace("10.0.0.3:2379", "10.0.0.9:2379"));
        assertNotEquals(objects.get(path), stale);
        objects.put(path, stale);
        for (var name : List.of("ip-10-0-0-1", "ip-10-0-0-2")) {
            var host = built.fleet.host(name);
            host.write(MANIFEST, host.text(MANIFEST).replace(",https://10.0.0.3:2379", ""));
        }
        built.apply().orThrow();
        assertEquals(
                Json.read(right),
                Json.read(objects.get(path).at("/data/ClusterConfiguration").asString()));
    }
}
