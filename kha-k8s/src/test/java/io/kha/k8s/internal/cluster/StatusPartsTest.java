package io.kha.k8s.internal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Host;
import io.kha.HostStatus;
import io.kha.Kha;
import io.kha.Leader;
import io.kha.Programs;
import io.kha.internal.engine.Statuses;
import io.kha.internal.step.StatusPart;
import io.kha.k8s.ApiDocs;
import io.kha.k8s.Examples;
import io.kha.step.Fleet;
import io.kha.testing.SimulatedFleet;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The parts of a status that read the Kubernetes API: nodes, apiservers and leaders. */
class StatusPartsTest {
    private static final Optional<Boolean> YES = Optional.of(true);
    private static final Optional<Boolean> NO = Optional.of(false);

    private final Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.36.2")
                    .masters(Host.of("m1", "10.0.0.1"), Host.of("m2", "10.0.0.2"), Host.of("m3", "10.0.0.3"))
                    .workers(Host.of("w1", "10.0.0.11"))
                    .endpoint(Endpoint.vip("10.0.0.80").on("eth0"))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    private final Cluster grown = cluster.with(c -> c.workers(Host.of("w1", "10.0.0.11"), Host.of("w2", "10.0.0.12")));

    @Test
    void ofAClusterFromBareHostsToADeadMaster() {
        var fleet = SimulatedFleet.of(grown);
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run))) {
            var bare = kha.status(cluster);
            assertEquals(
                    List.of(
                            "nodes, apiservers and the control plane's leaders are unknown: no master has a control plane yet"),
                    bare.unknown());
            assertEquals(Optional.empty(), bare.host("m1").ready(), "nobody tells");

            kha.apply(kha.plan(cluster)).orThrow();
            var whole = kha.status(cluster);
            assertTrue(whole.complete(), whole::toString);
            assertEquals(Optional.of("v1.36.2"), whole.apiVersion());
            for (var host : whole.hosts()) {
                assertEquals(Optional.of(host.name()), host.node());
                assertEquals(YES, host.ready());
                assertEquals(NO, host.cordoned());
                assertEquals(Optional.of("Debian GNU/Linux forky/sid"), host.os());
                assertEquals(Optional.of("v1.36.2"), host.kubelet());
                assertEquals(Optional.of("containerd://2.1.9+unknown"), host.runtime());
                assertEquals(host.name().equals("w1") ? Optional.empty() : YES, host.apiserver());
                assertEquals(host.name().equals("w1") ? Optional.empty() : host.kubelet(), host.apiserverVersion());
            }
            for (var leader : whole.leaders()) {
                assertEquals(Optional.of("m1"), leader.host(), leader::component);
            }
            assertTrue(whole.leader(Leader.SCHEDULER).since().isPresent());
            assertTrue(whole.toString().lines().allMatch(line -> line.length() <= 80), whole::toString);
            var report = kha.verify(cluster).toString();
            assertTrue(report.startsWith("healthy: "), report);
            assertTrue(report.endsWith("\n  leaders: controller-manager m1, scheduler m1, etcd m1, VIP m1"), report);

            var missing = kha.status(grown).host("w2");
            assertEquals(NO, missing.ready(), "the API tells that there is no such node");
            assertEquals(Optional.empty(), missing.node());
            var fewer = kha.status(cluster.with(c -> c.workers(List.of())));
            assertEquals(
                    List.of("w1"),
                    fewer.otherNodes().stream().map(HostStatus::name).toList());

            fleet.crash(fleet.host("m1"));
            var hurt = kha.status(cluster);
            assertFalse(hurt.host("m1").reachable());
            assertEquals(NO, hurt.host("m1").ready());
            assertEquals(NO, hurt.host("m1").apiserver());
            for (var leader : hurt.leaders()) {
                assertTrue(leader.host().isPresent(), leader::component);
                assertFalse(leader.hosts().contains("m1"), leader::component);
            }
        }
    }

    private static ClusterStatus told(StatusPart part, Given given) {
        return Statuses.of(given.cluster(), Instant.EPOCH, s -> part.add(given.seen(Fleet.API), given, s));
    }

    @Test
    void whatTheApiSaysStaysText() {
        var given = new Given(Examples.ha())
                .there(
                        NodesReady.NODES,
                        ApiDocs.list(
                                ApiDocs.node("m1", "True", "", "v1\u001b[2J\nm9  master"),
                                ApiDocs.node("evil\u202e", "True", "", "")));
        var status = told(new NodesPart(), given);
        assertEquals(
                Optional.of("v1\\u001b[2J\\u000am9  master"), status.host("m1").kubelet());
        assertTrue(status.toString().contains("\nevil\\u202e  -  "), status::toString);
        assertFalse(status.toJson().contains("\u202e"), status::toJson);
    }

    @Test
    void aLeaderThatIsSilentForLongLeadsNoMore() {
        var old = Examples.ha("1.19.16");
        var record = "{\"metadata\":{\"annotations\":{\"control-plane.alpha.kubernetes.io/leader\":\"{"
                + "\\\"holderIdentity\\\":\\\"m1.example.com_9f\\\",\\\"leaseDurationSeconds\\\":15,"
                + "\\\"acquireTime\\\":\\\"2026-11-20T09:50:00Z\\\",\\\"renewTime\\\":\\\"2026-11-21T09:50:00Z\\\"}\"}}}";
        var endpoints = "/api/v1/namespaces/kube-system/endpoints/";
        var given = new Given(old)
                .there(endpoints + "kube-scheduler", record)
                .absent(endpoints + "kube-controller-manager")
                .clock("2026-11-21T09:50:40Z");
        var leads = told(new LeadersPart(), given);
        assertEquals("nobody", leads.leader(Leader.CONTROLLER_MANAGER).toString());
        assertEquals(Optional.of("m1"), leads.leader(Leader.SCHEDULER).host());
        assertEquals(
                Optional.of(Instant.parse("2026-11-20T09:50:00Z")),
                leads.leader(Leader.SCHEDULER).since());
        assertEquals(
                "nobody: the last leader, m1, has not renewed its lease since 2026-11-21T09:50:00Z",
                told(new LeadersPart(), given.clock("2026-11-21T09:55:00Z"))
                        .leader(Leader.SCHEDULER)
                        .toString());
        assertEquals(
                List.of("GET " + endpoints + "kube-scheduler answered 403: no"),
                told(new LeadersPart(), given.answered(endpoints + "kube-scheduler", 403, "{\"message\":\"no\"}"))
                        .unknown());
    }
}
