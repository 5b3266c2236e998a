package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Drill;
import io.kha.Endpoint;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.KeptSnapshot;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.Run;
import io.kha.RunEvent;
import io.kha.Wording;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.util.Lists;
import io.kha.k8s.ClusterClient;
import io.kha.step.Fleet;
import io.kha.testing.SimulatedFleet;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No call works on the hosts of another cluster than that of its definition. */
class OtherClustersTest {
    private final Cluster prod = cluster("prod", "10.0.0.");
    private final Cluster test = cluster("test", "10.0.0.");
    private final SimulatedFleet fleet = Built.fleet(prod);

    private static Cluster cluster(String name, String network) {
        return Cluster.of(
                name,
                c -> c.kubernetes("1.35.6")
                        .masters(Hosts.range(network + "1", 3))
                        .endpoint(Endpoint.vip(network + "80"))
                        .workers(Host.of(network + "11"))
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    }

    @Test
    @TakesTurns
    void everyMethodRefuses_andTellsOfItsStartAndEnd(@TempDir Path folder) throws Exception {
        var values = new HashMap<Class<?>, Object>();
        var made = Backup.at(folder.resolve("backup"));
        try (var own = Built.kha(Built.fleet(test))) {
            own.backup(test, made);
            values.put(Drill.class, own.drill(test));
            values.put(Plan.class, own.plan(test.with(c -> c.kubernetes("1.35.7"))));
            own.apply(own.planRestore(test, made)).orThrow();
            values.put(KeptSnapshot.class, own.snapshots(test).getFirst());
        }
        values.put(Host.class, prod.masters().getFirst());
        values.put(String.class, prod.masters().getFirst().name());
        values.put(String[].class, new String[] {prod.workers().getFirst().name()});
        values.put(Absent.class, Absent.hosts(prod.workers().getFirst().name()));
        values.put(Consumer.class, (Consumer<Object>) _ -> {});
        values.put(Cancellation.class, Cancellation.create());
        values.put(Duration.class, Duration.ofHours(1));
        values.put(Path.class, folder.resolve("written"));
        values.put(Wording.class, Wording.JAVA);
        values.put(Rotation.class, Rotation.TRUST_BOTH);
        values.put(Rotation.Key[].class, new Rotation.Key[] {Rotation.Key.CLUSTER_CA});
        for (var ca : List.of("cluster", "etcd", "front-proxy")) {
            Files.writeString(
                    Files.createDirectory(folder.resolve(ca)).resolve("ca.crt"),
                    OutsideEtcd.authority().certificate());
        }
        var signed = test.with(
                c -> c.programs(Built.PROGRAMS).binaries(Binaries.units().signedIn(folder)));
        var events = new ArrayList<RunEvent>();
        var wrong = new ArrayList<String>();
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run).listener(events::add))) {
            for (var method : Kha.class.getDeclaredMethods()) {
                var name = method.getName().equals("start") ? "apply" : method.getName();
                if (!Modifier.isPublic(method.getModifiers())
                        || Modifier.isStatic(method.getModifiers())
                        || Set.of("recipe", "close", "toString").contains(name)) {
                    continue;
                }
                boolean writes = name.equals("backup") || name.equals("copy");
                values.put(Backup.class, writes ? Backup.at(folder.resolve("written")) : made);
                values.put(Cluster.class, name.equals("requests") ? signed : test);
                events.clear();
                fleet.forget();
                int requests = fleet.executions().getOrDefault(Fleet.API.name(), 0);
                var result = invoke(kha, method, values);
                boolean finds = method.getParameterTypes()[0] == Host.class;
                if (finds ? result instanceof Throwable : !isRefusal(name, result)) {
                    wrong.add(method + ": " + result);
                }
                if (!fleet.log().isEmpty() || fleet.executions().getOrDefault(Fleet.API.name(), 0) != requests) {
                    wrong.add(method + " did " + fleet.log() + " in " + fleet.executions());
                }
                var ended =
                        assertInstanceOf(Event.CallEnded.class, events.getLast().event());
                assertEquals(name + " started", events.getFirst().event().toString());
                assertEquals(name, ended.call());
                assertEquals(finds ? "" : "test", events.getFirst().cluster());
                assertEquals(1, events.stream().map(RunEvent::run).distinct().count());
                if (result instanceof KhaException e) {
                    assertEquals(
                            "failed " + e.code(),
                            ended.result() + " " + ended.code().orElseThrow());
                }
            }
        }
        assertEquals("", String.join("\n", wrong));
        assertFalse(Files.exists(folder.resolve("written")));
    }

    private static Object invoke(Kha kha, Method method, Map<Class<?>, Object> values) throws IllegalAccessException {
        try {
            var result = method.invoke(
                    kha, Stream.of(method.getParameterTypes()).map(values::get).toArray());
            return result instanceof Run run ? run.await() : result;
        } catch (KhaException e) {
            return e;
        } catch (InvocationTargetException e) {
            return e.getCause();
        }
    }

    private boolean isRefusal(String call, Object result) {
        var owner = "belongs to the cluster \"prod\"";
        if (result instanceof Plan plan) { // a reset skips such hosts
            return (plan.isEmpty() ? plan.problems() : plan.errors()).toString().contains(owner);
        }
        if (result instanceof KhaException e) {
            return e.code().equals(ErrorCode.OTHER_CLUSTER) && e.getMessage().contains(owner);
        }
        return call.equals("stages")
                ? List.of(test).equals(result)
                : result instanceof Outcome.Failed && result.toString().contains(owner);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster", "identity"})
    void aWorkerOfAnotherClusterIsLeftOut_withoutAFurtherExecution(String note, @TempDir Path folder) {
        var worker = prod.workers().getFirst().name();
        fleet.host(worker).write("/var/lib/kha/" + note, "0".repeat(32) + "\n");
        try (var kha = Built.kha(fleet)) {
            int before = fleet.executions().getOrDefault(worker, 0);
            var status = kha.status(prod);
            assertEquals(before + 1, fleet.executions().get(worker));
            assertTrue(status.host(worker).unreachableReason().contains("the host belongs to"), status::toString);
            var report = kha.verify(prod);
            assertEquals("host/identity", report.findings().getFirst().check(), report::toString);
            assertFalse(report.healthy());
            assertEquals(
                    ErrorCode.OTHER_CLUSTER, report.diagnostics().getFirst().code());
            var missing = kha.diagnose(prod, folder.resolve("zip")).missing().toString();
            assertTrue(missing.contains("the host belongs to"), missing);
            assertEquals(
                    ErrorCode.OTHER_CLUSTER,
                    assertThrows(KhaException.class, () -> kha.certificates(prod))
                            .code());
            assertFalse(kha.access(prod).kubeconfig().revealText().isEmpty());
        }
    }

    @ParameterizedTest
    @CsvSource({"cluster, 1, 1", "cluster, 3, 3", "identity, 1, 1", "identity, 2, 3"})
    void reportsLeaveOutMastersOfOtherClusters(String note, int taken, int leftOut, @TempDir Path folder) {
        var masters = prod.masters().stream().map(Host::name).toList();
        for (int i = 0; i < taken; i++) {
            fleet.host(masters.get(i))
                    .write("/var/lib/kha/" + note, String.valueOf(i).repeat(32) + "\n");
        }
        try (var kha = Built.kha(fleet)) {
            var status = kha.status(prod);
            assertEquals(
                    masters.subList(0, leftOut),
                    masters.stream().filter(it -> !status.host(it).reachable()).toList());
            assertEquals(leftOut == 1, status.apiVersion().isPresent(), status::toString);
            assertTrue(status.host(prod.workers().getFirst().name()).reachable());
            assertEquals(
                    ErrorCode.OTHER_CLUSTER,
                    kha.verify(prod).diagnostics().getFirst().code());
            var missing = kha.diagnose(prod, folder.resolve("zip")).missing().toString();
            assertTrue(missing.contains(masters.getFirst()), missing);
        }
    }

    @Test
    void twoClustersOnOneFleetHaveTheirOwnKeysAndClients() throws Exception {
        var other = cluster("test", "10.0.1.");
        var both = Built.fleet(prod, Lists.concat(prod.hosts(), other.hosts()));
        try (var kha = Built.kha(both)) {
            kha.apply(kha.plan(other)).orThrow();
            for (var cluster : List.of(prod, other)) {
                try (var client = ClusterClient.through(both, cluster, kha.access(cluster))) {
                    assertEquals(
                            cluster.hosts().stream().map(Host::name).sorted().toList(),
                            new CoreV1Api(client.api())
                                    .listNode().execute().getItems().stream()
                                            .map(node -> node.getMetadata().getName())
                                            .sorted()
                                            .toList());
                }
            }
        }
    }

    @Test
    void anApprovedUpgradeIsRefusedWithTheFormerDefinition() {
        try (var kha = Built.kha(fleet)) {
            var saved = kha.plan(prod.with(c -> c.kubernetes("1.35.7"))).toJson();
            var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(Plan.read(prod, saved)));
            assertTrue(failed.toString().contains("saved for another definition"), failed::toString);
        }
    }
}
