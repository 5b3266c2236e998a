package io.kha.k8s;

import static io.kha.k8s.CrossingSite.host;
import static io.kha.k8s.CrossingSite.named;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Outcome;
import io.kha.internal.recipe.base.Notes;
import io.kha.testing.Fault;
import io.kha.transport.Op;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first master has the only record of the former settings, and goes away while they change. */
class LostFirstMasterTest {

    @ParameterizedTest
    @CsvSource({
        "ENDPOINT, m1, certificate-names, m3, /etc/kubernetes/admin.conf, 10.0.0.81",
        "ENDPOINT, m3, endpoint, w2, /etc/kubernetes/kubelet.conf, 10.0.0.81",
        "ENCRYPTION, m1, apiserver, m3, /etc/kubernetes/manifests/kube-apiserver.yaml, kha-encryption.yaml",
        "SETTINGS, m1, kubelet, w2, /var/lib/kubelet/config.yaml, maxPods: 50"
    })
    void theChangeReachesTheOtherNodes(
            CrossingOperation operation, String stoppedOn, String note, String node, String path, String value) {
        var site = CrossingSite.running(operation.home());
        operation.prepare(site);
        site.fleet.failAlways(
                point -> point.host().equals(stoppedOn)
                        && point.op() instanceof Op.WriteFile file
                        && file.path().equals(Notes.SETTINGS + note),
                Fault.exit(1, "interrupted"));
        try (var kha = Built.kha(site.fleet)) {
            assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(site.definition)));
            site.fleet.clearFailures();

            site.repair(named("m1"));
            kha.plan(site.definition).errors().forEach(it -> assertEquals("outForRepair", it.where(), it::toString));

            site.lose(host("m1"));
            site.leave(named("m1"));
            kha.apply(kha.plan(site.definition)).orThrow();
            assertTrue(site.fleet.host(node).text(path).contains(value), node + " lacks " + value);
            assertTrue(kha.plan(site.definition).isUpToDate());
        }
    }
}
