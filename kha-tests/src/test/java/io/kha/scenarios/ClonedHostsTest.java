package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static io.kha.fixtures.Texts.lacks;
import static io.kha.fixtures.Texts.says;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.ContainerRuntime;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.simulation.host.HostParts;
import io.kha.transport.CommandAnswer;
import io.kha.transport.ContainerSpec;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The spare host m3 is a copy of a running node's disk, with its own name, address and machine-id. */
class ClonedHostsTest extends WithSeededHosts {
    private void running() {
        running(c -> c.etcd(Etcd.stacked()).endpoint(Endpoint.nodeProxy()));
    }

    private void copyFiles(String name) {
        var original = fleet.host(name);
        original.snapshot().keySet().stream()
                .filter(path -> path.matches(
                        "/(etc/(kubernetes|kha)/|var/lib/(kubelet|kha|etcd)/|etc/systemd/system/kha-etcd).*"))
                .filter(path -> original.file(path).isFile())
                .forEach(path -> fleet.host("m3").write(path, original.text(path)));
    }

    private void copy(String name) {
        copyFiles(name);
        fleet.host("m3")
                .install("kubelet", fleet.host(name).installed("kubelet").version());
        HostParts.of(fleet.host("m3")).units.enable("kubelet.service");
        fleet.host("m3").start("kubelet.service");
    }

    private String node(String name) {
        return fleet.ask("GET", "/api/v1/nodes/" + name, "", "").body();
    }

    private static Map<String, String> without(Map<String, String> snapshot) {
        var files = new TreeMap<>(snapshot);
        files.keySet().removeIf(path -> !path.matches("/(etc/kubernetes|var/lib/(kubelet|etcd))/.*"));
        return files;
    }

    private void wipe(Plan plan, String original) {
        lacks(
                plan.steps().stream().flatMap(step -> step.ops().stream()).toList(),
                "evict",
                "nodes/" + original,
                "etcdctl");
        var files = without(fleet.host(original).snapshot());
        var outcome = kha.apply(confirmed(plan));
        outcome.orThrow();
        assertEquals(files, without(fleet.host(original).snapshot()));
        assertFalse(fleet.host("m3").file("/etc/kubernetes/kubelet.conf").exists(), () -> plan.summary() + outcome);
        says(node(original), "Ready");
        lacks(node(original), "unschedulable");
    }

    @ParameterizedTest
    @CsvSource({"w1, worker", "m1, worker", "m1, master", "w1, master"})
    @TakesTurns
    void aCloneIsWipedAndAdded(String original, String role) {
        running();
        copy(original);
        var next = role.equals("worker") ? cluster.with(c -> c.addWorkers(m3)) : cluster.with(c -> c.addMasters(m3));
        var errors = kha.plan(next).errors();
        says(errors, "the host is a clone of the node " + original, "planHostReset(cluster, \"m3\")");
        lacks(errors, "renamed", "change its address", "kubeadm reset");
        var report = kha.verify(next);
        says(report.rootCause().orElseThrow(), "the host is a clone of the node " + original);
        says(report, "planHostReset(cluster, \"m3\")");
        lacks(report, "has the certificate of", "delete the file");

        wipe(kha.planHostReset(next, "m3"), original);
        Converged.to(kha, next);
    }

    @ParameterizedTest
    @CsvSource({"w1", "m1"})
    void aCloneLeaves(String original) {
        running();
        copy(original);
        wipe(planWith(c -> c.leaving(List.of(m3))), original);
        Converged.to(kha, cluster);
    }

    @Test
    void anEtcdHostsCloneIsWiped() {
        running(c -> c.etcd(Etcd.external().members(m2)));
        copyFiles("m2");
        isWipedAsCloneOfMember();
    }

    @Test
    void theCloneOfAnEtcdHostWithAContainerIsWiped() {
        running(c -> c.kubernetes("1.23.17")
                .runtime(ContainerRuntime.docker())
                .etcd(Etcd.external().members(m2)));
        copyFiles("m2");
        var clone = fleet.host("m3");
        clone.install("docker.io", "*");
        clone.install("docker-cli", "*");
        clone.start("docker.service");
        var containers = HostParts.of(fleet.host("m2")).containers;
        var state = containers.state("kha-etcd");
        HostParts.of(clone)
                .containers
                .run(new ContainerSpec(
                        "kha-etcd", containers.image("kha-etcd"), state.command(), Map.of(), state.labels()));
        isWipedAsCloneOfMember();
        assertEquals(List.of(), HostParts.of(clone).containers.names());
        assertEquals(state, containers.state("kha-etcd"));
    }

    private void isWipedAsCloneOfMember() {
        var next = cluster.with(c -> c.addWorkers(m3));
        says(kha.plan(next).errors(), "the host is a clone of the etcd member m2", "planHostReset(cluster, \"m3\")");

        var files = fleet.host("m2").snapshot();
        fleet.forget();
        var reset = kha.planHostReset(next, "m3");
        var rounds = fleet.executions();
        assertTrue(rounds.get("m2") <= 2 && rounds.get("m3") <= 2, rounds::toString);
        kha.apply(confirmed(reset)).orThrow();
        assertEquals(without(files), without(fleet.host("m2").snapshot()));
        assertFalse(fleet.host("m3").file("/var/lib/etcd/member").exists());
    }

    /** The definition gives the master's name to the copy, and the spare's name to the master. */
    @Test
    void aMemberIsNotWipedAsTheCloneOfItsCopy() {
        running(c -> c.etcd(Etcd.external()).endpoint(Endpoint.nodeProxy()));
        copy("m1");
        var real = Host.of("m3", m1.address());
        var next = cluster.with(c -> c.masters(Host.of("m1", m3.address())).addWorkers(real));
        says(kha.planHostReset(next, "m3").errors(), "the host is an etcd member, so it cannot be reset by itself");
    }

    @Test
    void aResetFailsIfTheMastersThatVouchedForItsHostAreGone() {
        running();
        copy("m1");
        var plan = kha.planHostReset(cluster.with(c -> c.addWorkers(m3)), "m3");
        fleet.crash(fleet.host("m1"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(plan)));
    }

    @Test
    void theNodeTellsOfAnOriginalThatTheDefinitionLacks() {
        running();
        copy("w1");
        says(planWith(c -> c.workers(m3)).errors(), "the host is a clone of the node w1");
    }

    @Test
    void newMachinesWithOneProductUuidGetAWarningButContainersDoNot() {
        fleet.hosts()
                .forEach(it -> it.write("/sys/class/dmi/id/product_uuid", "4c4c4544-0042-3510-8054-b7c04f4d3232\n"));
        says(kha.plan(cluster).problems(), "m1, w1 have the same product_uuid");
        fleet.hosts().forEach(it -> it.write("/run/systemd/container", "systemd-nspawn\n"));
        lacks(kha.plan(cluster).problems(), "product_uuid");
    }

    @Test
    void aRenamedNodeIsNoClone() {
        running();
        var renamed = cluster.with(c -> c.workers(Host.of("w9", w1.address()), Host.of("w1", m3.address())));
        for (var plan : List.of(kha.plan(renamed), kha.planHostReset(renamed, "w9"))) {
            says(plan.errors(), "the host is already the node w1");
            lacks(plan.errors(), "clone");
        }
    }

    @ParameterizedTest
    @CsvSource({"reset", "leaving"})
    void aHostIsWipedWithoutItsCredentials(String how) {
        running();
        kha.close();
        kha = AlteredAnswers.kha(
                fleet,
                (host, read, answer) -> host.equals("w1")
                                && read instanceof Read.Command it
                                && it.argv().contains("--kubeconfig=/etc/kubernetes/kubelet.conf")
                        ? new CommandAnswer(1, "", "error: You must be logged in to the server (Unauthorized)")
                        : answer);
        var plan = how.equals("reset")
                ? kha.planHostReset(cluster, "w1")
                : planWith(c -> c.workers(List.of()).leaving(List.of(w1)));
        says(plan.destroys(), "stopped without a drain");
        kha.apply(confirmed(plan)).orThrow();
        assertFalse(fleet.ask("GET", "/api/v1/nodes/w1", "", "").found());
    }
}
