package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Highlight;
import io.kha.Kubeadm;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.simulation.faults.Observer;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.testing.Launch;
import io.kha.testing.SimulatedHost;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Every restart that the simulated hosts go through in a run is among its plan's effects. */
class AnnouncedRestartsTest implements Observer {
    private record Restart(String host, String component) {}

    /** Each with the operation that caused it. */
    private final Map<Restart, String> restarts = new LinkedHashMap<>();

    private final Map<String, Map<String, String>> pods = new HashMap<>();
    private String operation = "";

    @ParameterizedTest
    @EnumSource
    @TakesTurns
    void inEachOperation(CrossingOperation operation) {
        inOtherLayouts(operation, operation.home());
    }

    @ParameterizedTest
    @CsvSource({
        "UPGRADE, STACKED",
        "UPGRADE, BINARIES",
        "UPGRADE, DOCKER",
        "SETTINGS, BINARIES",
        "RENEW, STACKED",
        "RENEW, BINARIES",
        "ISSUE_NEW, STACKED",
        "ISSUE_NEW, BINARIES",
        "RESTORE, STACKED",
        "RESTORE, BINARIES",
        "ENDPOINT, STACKED"
    })
    @TakesTurns
    void inOtherLayouts(CrossingOperation operation, Layout layout) {
        var site = operation.site(layout, operation.needsYearlyCertificates());
        operation.prepare(site);
        run(operation.command(), site);
    }

    @ParameterizedTest
    @EnumSource(names = {"STACKED", "INIT"})
    @TakesTurns
    void inTheRestoreOfABackupWithOlderFlags(Layout layout) {
        var site = CrossingSite.running(layout);
        site.edit(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("event-ttl", "2h"))));
        site.run(CrossingCommand.APPLY);
        var plan = run(CrossingCommand.RESTORE, site);
        assertTrue(restarts.containsKey(new Restart("m3", "kube-apiserver")), restarts::toString);
        assertTrue(plan.summary().contains("afterwards restarts 3 apiservers, one at a time\n"), plan::summary);
        assertFalse(plan.summary().contains("the API stays available"), plan::summary);
    }

    @ParameterizedTest
    @CsvSource({"STACKED, true, false", "STACKED, false, true", "STACKED, false, false", "BINARIES, true, false"})
    @TakesTurns
    void inTheRestoreOfABackupWithOlderAddons(Layout layout, boolean dns, boolean proxy) {
        var site = CrossingSite.running(layout);
        if (dns) {
            site.edit(c -> c.dns(it -> it.upstream("192.168.60.2")));
        }
        if (proxy) {
            site.edit(c -> c.kubeadm(k -> k.kubeProxy(Map.of("metricsBindAddress", "0.0.0.0:10249"))));
        }
        site.run(CrossingCommand.APPLY);
        var effects = run(CrossingCommand.RESTORE, site).highlights().stream()
                .filter(it -> it.kind().equals(Highlight.EFFECT) && it.action().matches("apply|roll"))
                .map(it -> it.action() + " " + it.components())
                .toList();
        assertEquals(
                dns ? List.of("apply [kube-system/coredns]") : proxy ? List.of("roll [kube-proxy]") : List.of(),
                effects);
    }

    private Plan run(CrossingCommand command, CrossingSite site) {
        var serving = site.fleet.hosts().stream()
                .filter(host -> Stream.of("kubelet.service", "kha-etcd.service")
                        .anyMatch(unit -> host.unit(unit).isActive()))
                .map(SimulatedHost::name)
                .collect(Collectors.toSet());
        try (var kha = Built.kha(site.fleet)) {
            var plan = command.plan().apply(kha, site);
            FleetParts.of(site.fleet).observe(this);
            var outcome = kha.apply(confirmed(plan));
            assertFalse(outcome instanceof Outcome.Failed, outcome::toString);
            var missing = new LinkedHashMap<>(restarts);
            missing.keySet().removeIf(it -> !serving.contains(it.host()) || isAnnounced(it, plan));
            assertEquals(Map.of(), missing, plan::summary);
            return plan;
        }
    }

    /** A reboot and a wipe stand for all of a host, and a drain for what runs its pods. */
    private static boolean isAnnounced(Restart restart, Plan plan) {
        return plan.highlights().stream()
                .filter(it -> it.kind().equals(Highlight.EFFECT) && it.hosts().contains(restart.host()))
                .anyMatch(it -> switch (it.action()) {
                    case "restart" -> it.components().contains(restart.component());
                    case "drain" ->
                        Set.of("kubelet", "containerd", "docker", "kube-proxy").contains(restart.component());
                    case "reboot", "wipe" -> true;
                    default -> false;
                });
    }

    @Override
    public void before(SimulatedHost host, Op op, long epoch) {
        operation = CrossingWitness.words(op).getFirst();
        pods.put(host.name(), staticPods(host));
    }

    @Override
    public void restarted(SimulatedHost host, String program) {
        var name = program.replaceAll("^kha-|\\.service$", "");
        if (!name.equals("apiservers")) { // it only keeps the node proxy's list up to date
            restarts.putIfAbsent(new Restart(host.name(), name), operation);
        }
    }

    /** A kubelet replaces a static pod whose manifest has changed. */
    @Override
    public void after(SimulatedHost host, Op op, OpResult result) {
        var before = pods.getOrDefault(host.name(), Map.of());
        staticPods(host).forEach((name, manifest) -> {
            if (!before.getOrDefault(name, manifest).equals(manifest)) {
                restarted(host, name);
            }
        });
    }

    private static Map<String, String> staticPods(SimulatedHost host) {
        var all = HostParts.of(host).pods;
        return all.launches(host).stream()
                .map(Launch::name)
                .distinct()
                .collect(Collectors.toMap(name -> name, name -> String.valueOf(all.manifest(host, name))));
    }
}
