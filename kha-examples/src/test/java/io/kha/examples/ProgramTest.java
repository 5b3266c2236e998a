package io.kha.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.k8s.ClusterClient;
import io.kha.testing.Fault;
import io.kha.testing.Killed;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import io.kubernetes.client.openapi.ApiException;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import io.kubernetes.client.openapi.models.V1Namespace;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What docs/guides/java/testing.md shows. */
class ProgramTest {
    // spotless:off
    // tag::fleet[]
    private final Cluster cluster = Cluster.of("test", c -> c.kubernetes("1.37.4")
            .masters("10.0.0.11", "10.0.0.12", "10.0.0.13")
            .etcd(Etcd.stacked())
            .endpoint(Endpoint.vip("10.0.0.10"))
            .network(Cni.flannel("10.244.0.0/16")));
    private final SimulatedFleet fleet = SimulatedFleet.of(cluster);

    @Test
    void theClusterIsBuilt() {
        try (var kha = Kha.over(fleet)) {
            kha.apply(kha.plan(cluster)).orThrow();
            assertEquals(List.of(), kha.verify(cluster).findings());
        }
    }
    // end::fleet[]
    // spotless:on

    // tag::fault[]
    @Test
    void aFullDiskIsTold() {
        fleet.failAt(point -> point.host().equals("ip-10-0-0-12") && point.is(Op.Install.class), Fault.diskFull());
        try (var kha = Kha.over(fleet)) {
            var failed = (Outcome.Failed) kha.apply(kha.plan(cluster));
            assertEquals("ip-10-0-0-12", failed.failure().host());

            fleet.host("ip-10-0-0-12").freeDisk();
            kha.apply(kha.plan(cluster)).orThrow();
        }
    }
    // end::fault[]

    // tag::killed[]
    @Test
    void theProgramIsKilledInTheMiddle() {
        fleet.killAt(point -> point.is(Op.Install.class));
        try (var kha = Kha.over(fleet)) {
            assertThrows(Killed.class, () -> kha.apply(kha.plan(cluster)));
        }
        try (var kha = Kha.over(fleet)) { // the program, started again
            kha.apply(kha.plan(cluster)).orThrow();
            assertTrue(kha.plan(cluster).isUpToDate());
        }
    }
    // end::killed[]

    // tag::dead[]
    @Test
    void aMasterIsDead() {
        try (var kha = Kha.over(fleet)) {
            kha.apply(kha.plan(cluster)).orThrow();
            fleet.crash(fleet.host("ip-10-0-0-13"));
            assertFalse(kha.plan(cluster).errors().isEmpty());
            assertTrue(kha.plan(cluster, Absent.hosts("ip-10-0-0-13")).isUpToDate()); // the others are done

            fleet.boot(fleet.host("ip-10-0-0-13"));
            assertTrue(kha.plan(cluster).isUpToDate());
        }
    }
    // end::dead[]

    // tag::portrait[]
    @Test
    void theClusterIsBuiltOnRocky() {
        fleet.hosts().forEach(host -> host.portrait("rocky-9-installer"));
        try (var kha = Kha.over(fleet)) {
            kha.apply(kha.plan(cluster)).orThrow();
            assertTrue(kha.plan(cluster).isUpToDate());
        }
    }
    // end::portrait[]

    // tag::api[]
    @Test
    void aNamespaceIsMade() throws ApiException {
        try (var kha = Kha.over(fleet)) {
            kha.apply(kha.plan(cluster)).orThrow();
            try (var client = ClusterClient.through(fleet, cluster, kha.access(cluster))) {
                var api = new CoreV1Api(client.api());
                api.createNamespace(new V1Namespace().metadata(new V1ObjectMeta().name("shop")))
                        .execute();
                assertEquals(3, api.listNode().execute().getItems().size());
            }
        }
    }
    // end::api[]
}
