package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kha.Diagnostic;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What verify tells of an etcd without a quorum: the cause once, with all that follows from it. */
class LostQuorumTest extends WithSnapshots {
    private static final String MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";

    private void threeMasters(String layout) {
        cluster = cluster.with(c -> c.masters(hosts.subList(0, 3)));
        build(layout);
    }

    private List<Diagnostic> found(String... expected) {
        var report = kha.verify(cluster);
        assertEquals(
                List.of(expected),
                report.findings().stream()
                        .map(finding -> (finding.check() + " " + finding.host()).strip())
                        .toList(),
                report::toString);
        return report.findings();
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"units", "stacked", "binaries"})
    @TakesTurns
    void stoppedMembersAreOneFindingBesideOtherFaults(String layout) {
        threeMasters(layout);
        for (var member : List.of(host(0), host(1))) {
            if (layout.equals("stacked")) {
                member.delete(MANIFEST);
            } else {
                member.stop("kha-etcd.service");
            }
        }
        var lost = layout.equals("stacked") ? ",node/drift ip-10-0-0-1,node/drift ip-10-0-0-2" : "";
        var cause = found(("etcd/health" + lost).split(",")).getFirst();
        says("etcd has no quorum", cause.what());
        says("ip-10-0-0-1, ip-10-0-0-2", cause.what());
        says("no master has an apiserver that answers; so these checks could not run: api/endpoint", cause.what());
        says("apply a plan", cause.remedy());

        host(1).stop("kha-keepalived.service");
        if (layout.equals("binaries")) {
            says("kube-apiserver is not healthy", cause.what());
            host(2).stop("kube-apiserver.service");
            found("etcd/health", "endpoint/vip ip-10-0-0-2", "binaries/units ip-10-0-0-3");
        } else {
            found(("etcd/health,endpoint/vip ip-10-0-0-2" + lost).split(","));
        }
        apply(kha.plan(cluster));
        found();
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "units", "stacked"})
    void membersWithoutDataAreOneFinding(String layout) {
        threeMasters(layout);
        for (var member : List.of(host(0), host(1))) {
            fleet.crash(member);
            member.delete("/var/lib/etcd/member");
            fleet.boot(member);
        }
        var cause = found("etcd/health").getFirst();
        says("on ip-10-0-0-1, ip-10-0-0-2 the host has no etcd data", cause.what());
        says("not healthy on ip-10-0-0-3", cause.what());
        says("no master has an apiserver that answers", cause.what());
        says("on ip-10-0-0-1, ip-10-0-0-2: if etcd has a separate disk for that directory, mount it", cause.remedy());
    }

    @ParameterizedTest
    @ValueSource(strings = {"init", "units", "stacked", "binaries"})
    void deadMastersLeaveOneFindingBesideTheirOwn(String layout) {
        threeMasters(layout);
        List.of(host(0), host(1)).forEach(fleet::crash);
        var cause = found("host/answers ip-10-0-0-1", "host/answers ip-10-0-0-2", "etcd/health")
                .get(2);
        says("no answer from ip-10-0-0-1, ip-10-0-0-2", cause.what());
        says("the surviving member ip-10-0-0-3", cause.remedy());
        assertFalse(cause.remedy().contains("apply a plan"), cause::remedy);
    }
}
