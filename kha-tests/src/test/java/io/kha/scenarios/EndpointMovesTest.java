package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.simulation.kubeadm.PlainKubeadm;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Moves between the kinds of endpoint, and from one master to three, on simulated hosts. */
class EndpointMovesTest {
    private static final List<Host> HOSTS = Hosts.range("10.0.0.1", 5);
    private static final Host FIRST = HOSTS.get(0);
    private static final Host WORKER = HOSTS.get(3);
    private static final Endpoint PROXIES = Endpoint.nodeProxy();
    private static final Endpoint VIP = Endpoint.vip("10.0.0.80");
    private static final Endpoint BALANCER = Endpoint.existing("10.0.0.90", 6443);
    private static final Cluster THREE = Cluster.of(
            "prod",
            c -> c.kubernetes("1.34.2")
                    .masters(HOSTS.subList(0, 3))
                    .workers(List.of(WORKER))
                    .etcd(Etcd.stacked())
                    .endpoint(PROXIES)
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));

    private static Cluster at(Endpoint endpoint) {
        return THREE.with(c -> c.endpoint(endpoint));
    }

    private static String server(String kubeconfig) {
        return kubeconfig.replaceFirst("(?s).*?server\\W+https://([\\d.:]+).*", "$1");
    }

    private static String object(SimulatedFleet fleet, String namespace, String configMap) {
        return fleet.ask("GET", "/api/v1/namespaces/" + namespace + "/configmaps/" + configMap, "", "")
                .body();
    }

    /** Collects, before each change, the nodes whose kubelet has no apiserver, and restarts of a running nginx. */
    private static Set<String> gaps(SimulatedFleet fleet) {
        var gaps = new TreeSet<String>();
        var restart = new Op.Unit("kha-nginx.service", Op.Unit.Action.RESTART);
        fleet.failAlways(
                point -> {
                    if (point.op() != null && point.op().changes()) {
                        for (var node : THREE.hosts()) {
                            var host = fleet.host(node.name());
                            var server = server(host.text("/etc/kubernetes/kubelet.conf"));
                            if (ApiServers.in(fleet).at(host, server).isEmpty()
                                    || (restart.equals(point.op())
                                            && point.host().equals(node.name())
                                            && host.unit(restart.name()).isActive())) {
                                gaps.add(node + " at " + server + " before "
                                        + point.op().describe());
                            }
                        }
                    }
                    return false;
                },
                Fault.exit(1, "never"));
        return gaps;
    }

    private static void runsOnlyWhatItNeeds(SimulatedFleet fleet, Cluster cluster) {
        for (var node : cluster.hosts()) {
            var host = fleet.host(node.name());
            var vip = cluster.endpoint().vip().isPresent() && cluster.masters().contains(node);
            var nginx = vip || cluster.endpoint().isLocal();
            assertEquals(cluster.endpoint().hostPort(), server(host.text("/etc/kubernetes/kubelet.conf")));
            assertEquals(vip, host.unit("kha-keepalived.service").exists(), node.name());
            assertEquals(nginx, host.unit("kha-nginx.service").exists(), node.name());
            assertEquals(nginx, host.unit("kha-apiservers.service").exists(), node.name());
            assertFalse(host.text("/etc/kha/nginx.conf").contains("reuseport"), node.name());
        }
    }

    private static void says(Object said, String words) {
        assertTrue(said.toString().contains(words), said::toString);
    }

    @Test
    @TakesTurns
    void eachKindBecomesEachOtherWithoutAGap() {
        var fleet = Built.fleet(THREE, HOSTS);
        try (var kha = Built.kha(fleet)) {
            var gaps = gaps(fleet);
            var plans = new StringBuilder();
            for (var next : List.of(VIP, PROXIES, BALANCER, VIP, BALANCER, PROXIES)) {
                plans.append(Converged.to(kha, at(next)).highlights());
                runsOnlyWhatItNeeds(fleet, at(next));
                assertEquals(Set.of(), gaps, next::toString);
            }
            says(plans, "stops keepalived");
            var third = kha.plan(at(Endpoint.vip("10.0.0.81"))).summary();
            assertFalse(third.contains("Reverts"), third);
            says(plans, "stops nginx on " + WORKER.name());
            // The balancer may still answer, and masters that join take their names from here.
            var stored = object(fleet, "kube-system", "kubeadm-config");
            says(stored, BALANCER.address());
            assertFalse(stored.contains(VIP.address()), stored);
        }
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void aVipThatTheDefinitionCallsExistingStays_andAHealthPortIsNoApiPort() {
        var fleet = Built.fleet(THREE, HOSTS);
        try (var kha = Built.kha(fleet)) {
            says(
                    kha.plan(at(Endpoint.vip("10.0.0.80").port(9443).healthPort(8443)))
                            .errors(),
                    "its health check");
            assertTrue(kha.plan(at(Endpoint.existing("127.0.0.1", 8443))).steps().stream()
                    .noneMatch(step -> step.id().equals("settings/former-vip")));
            Converged.to(kha, at(Endpoint.nodeProxy().port(7443)));
            Converged.stumbling(kha, fleet, kha.plan(at(VIP)), () -> {});
            Converged.check(kha, at(VIP));
            var names = VIP.address() + " api.example.org\n";
            fleet.hosts().forEach(host -> host.write("/etc/hosts", names + host.text("/etc/hosts")));
            var byName = kha.plan(at(Endpoint.existing("api.example.org", VIP.port())));
            says(byName.highlights(), "kubelet");
            assertTrue(byName.steps().stream().noneMatch(step -> step.id().equals("settings/former-vip")));
            Converged.to(kha, at(Endpoint.existing(VIP.address(), VIP.port())));
            runsOnlyWhatItNeeds(fleet, at(VIP));
        }
    }

    @Test
    @TakesTurns
    void aPlanSeesThatTheNewEndpointIsClosed_andTheFailureNamesTheWayBack() {
        var fleet = Built.fleet(THREE, HOSTS);
        try (var kha = Built.kha(fleet)) {
            assertFalse(kha.plan(at(BALANCER)).problems().toString().contains("cannot connect"));
            says(kha.plan(at(Endpoint.existing(FIRST.address(), 9443))).errors(), "nothing listens");

            var spare = HOSTS.get(4).address();
            var plan = kha.plan(at(Endpoint.existing(spare, 9443)));
            assertEquals(List.of(), plan.errors());
            says(plan.problems(), "cannot connect to the new endpoint " + spare + ":9443");
            says(kha.apply(plan), "apply the former endpoint");
            Converged.to(kha, THREE);
        }
    }

    private static void interrupt(Kha kha, SimulatedFleet fleet, Plan plan, Host host, String op) {
        var due = new AtomicBoolean(true);
        fleet.failAlways(
                point -> point.op() != null
                        && point.host().equals(host.name())
                        && point.op().describe().contains(op)
                        && due.getAndSet(false),
                Fault.exit(1, "stumbled"));
        says(kha.apply(confirmed(plan)), "stumbled");
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void anInterruptedMoveEndsWithoutADeadMaster_andAnInterruptedReleaseRestartsNothing() {
        var fleet = Built.fleet(THREE, HOSTS);
        try (var kha = Built.kha(fleet)) {
            interrupt(kha, fleet, kha.plan(at(VIP)), HOSTS.get(1), "set-endpoint");
            fleet.crash(fleet.host(FIRST.name()));
            says(kha.plan(at(VIP), Absent.hosts(FIRST.name())).problems(), "needs all");
            assertTrue(fleet.host(WORKER.name()).unit("kha-nginx.service").isActive());
            var masters = List.of(HOSTS.get(1), HOSTS.get(2), HOSTS.get(4));
            var replaced = at(VIP).with(c -> c.masters(masters));
            kha.apply(kha.plan(replaced.with(c -> c.leaving(List.of(FIRST))))).orThrow();
            runsOnlyWhatItNeeds(fleet, replaced);

            var back = replaced.with(c -> c.endpoint(PROXIES));
            interrupt(kha, fleet, kha.plan(back), WORKER, "set-endpoint");
            interrupt(kha, fleet, kha.plan(back), HOSTS.get(2), "reload-nginx");
            assertFalse(Converged.to(kha, back).highlights().toString().contains("restarts nginx"));
            runsOnlyWhatItNeeds(fleet, back);
        }
    }

    private static Cluster adopted(Kha kha, SimulatedFleet fleet) {
        PlainKubeadm.build(fleet, "1.34.2", FIRST, List.of(WORKER), false);
        return kha.adopt(FIRST);
    }

    private static void oneApplyMakesThreeMasters(Endpoint endpoint) {
        var fleet = SimulatedFleet.of(HOSTS);
        try (var kha = Built.kha(fleet)) {
            var found = adopted(kha, fleet);
            says(found.warnings(), "add two masters and an endpoint");
            var three = found.with(
                    c -> c.masters(HOSTS.subList(0, 3)).endpoint(endpoint).programs(THREE.programs()));
            var plan = Converged.to(kha, three);
            says(plan.problems(), "the API is unavailable while the only apiserver restarts");
            says(plan.problems(), "keep using one master's address");
            says(plan.summary(), "+ master " + HOSTS.get(2).address());
            says(plan.summary(), "endpoint " + FIRST.address() + ":6443 -> " + endpoint.hostPort());
            assertFalse(plan.summary().contains("kubeadm init"), plan::summary);
            assertEquals("apply", kha.history(three).getFirst().operation());
            assertFalse(plan.highlights().toString().contains("drains"), plan::summary);
            runsOnlyWhatItNeeds(fleet, three);
            var outdated = kha.plan(found).problems();
            says(outdated, "cut off hosts");
            assertFalse(outdated.toString().contains("only apiserver"), outdated::toString);
            assertEquals(endpoint.hostPort(), server(object(fleet, "kube-system", "kube-proxy")));
            assertEquals(endpoint.hostPort(), server(object(fleet, "kube-public", "cluster-info")));
            assertEquals(endpoint.hostPort(), server(fleet.host(FIRST.name()).text("/etc/kubernetes/admin.conf")));

            fleet.crash(fleet.host(FIRST.name()));
            assertTrue(ApiServers.in(fleet)
                    .at(fleet.host(WORKER.name()), endpoint.hostPort())
                    .isPresent());
            var replaced = three.with(c -> c.masters(HOSTS.get(1), HOSTS.get(2), HOSTS.get(4)));
            var replacement = kha.plan(replaced.with(c -> c.leaving(List.of(FIRST))));
            if (endpoint.equals(VIP)) {
                says(replacement.summary(), "restarts keepalived on 2 hosts, one at a time");
            }
            kha.apply(confirmed(replacement)).orThrow();
            Converged.check(kha, replaced);
        }
    }

    @Test
    void noNewClusterIsBuiltBesideOneThatIsNotAdopted() {
        var fleet = SimulatedFleet.of(HOSTS);
        try (var kha = Built.kha(fleet)) {
            var found = adopted(kha, fleet);
            var others = found.with(c -> c.masters(HOSTS.get(1), HOSTS.get(2), HOSTS.get(4))
                    .endpoint(VIP)
                    .programs(THREE.programs()));
            var errors = kha.plan(others).errors().toString();
            says(errors, "uses the API server " + FIRST.address() + ":6443");
            assertFalse(errors.contains("leave the worker out"), errors);
            says(kha.plan(others, Absent.hosts(WORKER.name())).errors(), "would build a second, empty cluster");
            var swapped = others.with(c -> c.workers(List.of()).leaving(List.of(FIRST)));
            says(kha.plan(swapped).errors(), "would destroy the cluster: the cluster is not adopted yet");
            var shrunk = found.with(c -> c.workers(List.of()).leaving(List.of(WORKER)));
            says(kha.plan(shrunk).errors(), "are not adopted yet: first apply with [" + WORKER);
            fleet.crash(fleet.host(WORKER.name()));
            assertEquals(List.of(), kha.plan(shrunk).errors());
            says(kha.plan(others, Absent.hosts(WORKER.name())).summary(), "builds a new cluster");
            PlainKubeadm.build(fleet, "1.34.2", HOSTS.get(4), List.of(), false);
            var foreign = shrunk.with(c -> c.leaving(List.of(WORKER, HOSTS.get(4))));
            assertEquals(List.of(), kha.plan(foreign).errors());
        }
    }

    @Test
    void anInterruptedGrowthHasNoSpare_andItsMastersAreNotForgotten() {
        var fleet = SimulatedFleet.of(HOSTS);
        try (var kha = Built.kha(fleet)) {
            var found = adopted(kha, fleet).with(c -> c.programs(THREE.programs()));
            var three = found.with(c -> c.masters(HOSTS.subList(0, 3)).endpoint(VIP));
            interrupt(kha, fleet, kha.plan(three), WORKER, "set-endpoint");
            var back = kha.plan(found);
            says(back.problems(), "may keep the CA keys");
            says(back.summary(), "- master " + HOSTS.get(1).address());
            var wiping = kha.plan(found.with(c -> c.leaving(HOSTS.subList(1, 3))));
            assertEquals(List.of(), wiping.errors());
            assertFalse(wiping.problems().toString().contains("may keep"), wiping::summary);
            says(wiping.destroys(), HOSTS.get(1).name());

            fleet.crash(fleet.host(WORKER.name()));
            says(
                    kha.apply(confirmed(kha.plan(three, Absent.hosts(WORKER.name())))),
                    "the restart of kube-proxy needs all nodes");
            says(kha.status(three).health(), "can take no failure: it has 1 master as kube-proxy's endpoint");
        }
    }

    @Test
    void oneMasterBecomesThreeBehindAVip_andIsReplaced() {
        oneApplyMakesThreeMasters(VIP);
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void oneMasterBecomesThreeWithProxiesOrABalancer() {
        List.of(PROXIES, BALANCER).forEach(EndpointMovesTest::oneApplyMakesThreeMasters);
    }

    @Tag("slow")
    @Test
    void theOnlyMastersAddressBecomesTheEndpointOfKubeadmBeforeOthersJoin() {
        var fleet = SimulatedFleet.of(HOSTS);
        try (var kha = Built.kha(fleet)) {
            var three = adopted(kha, fleet)
                    .with(c -> c.masters(HOSTS.subList(0, 3))
                            .endpoint(Endpoint.existing(FIRST.address(), 6443))
                            .programs(THREE.programs()));
            kha.apply(kha.plan(three)).orThrow();
            says(object(fleet, "kube-system", "kubeadm-config"), "controlPlaneEndpoint");
            assertTrue(kha.plan(three).isUpToDate());
        }
    }
}
