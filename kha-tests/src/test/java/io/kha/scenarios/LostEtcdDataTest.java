package io.kha.scenarios;

import static io.kha.fixtures.Texts.says;

import io.kha.Etcd;
import org.junit.jupiter.api.Test;

class LostEtcdDataTest extends WithSeededHosts {
    @Test
    void theRemedyAsksNoQuestionAndKeepsTheDataAfterAFailedReset() {
        running(c -> c.masters(m1, m2, m3).etcd(Etcd.stacked()));
        fleet.host("m2").delete("/var/lib/etcd/member");
        says(
                kha.plan(cluster).errors(),
                "kubeadm reset --skip-phases=remove-etcd-member --force && rm -rf '/var/lib/etcd/member'");
    }
}
