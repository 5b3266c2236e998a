package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.fixtures.Allocated;
import io.kha.internal.definition.Edits;
import io.kha.internal.definition.NormalForm;
import io.kha.internal.step.Inventory;
import io.kha.internal.util.Lists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Single hosts come and go, by a builder's calls and by a word in {@code leaving}. */
class HostChangesTest {
    private static final String TEXT = """
        name: prod
        kubernetes: 1.36.2
        network: {bridge: 10.244.0.0/16}
        endpoint: nodeProxy
        masters: [{name: "m[1:4]", address: "10.0.0.[11:14]"}]
        workers: [{name: "w[1:3]", address: "10.0.0.[21:23]"}, {name: w9, address: 10.0.0.29, port: 2200}]
        etcd: {members: [m1, m2, 10.0.0.13, m4]}
        outForRepair: [w2]
        pools:
          - {name: masters, ssh: {user: admin}}
          - {name: db, hosts: [10.0.0.22, w9], ssh: {user: dba, port: 2222}}
          - name: gpu
            hosts: ["10.0.0.[31:32]", {name: g3, address: 10.0.0.33, ssh: {user: own}}]
            ssh: {user: ml, jump: j.example.org}
        """;
    private static final Cluster CLUSTER = Definition.parse(TEXT);

    private static List<String> edits(Cluster before, Cluster after) {
        return Edits.between(NormalForm.of(before, Inventory.EMPTY), NormalForm.of(after, Inventory.EMPTY)).stream()
                .map(Highlight::toString)
                .toList();
    }

    private static String refusal(Consumer<Cluster.Builder> change) {
        return assertThrows(IllegalArgumentException.class, () -> CLUSTER.with(change))
                .getMessage();
    }

    private static Optional<String> pool(Cluster cluster, String host) {
        return cluster.node(cluster.host(host)).pool().map(Pool::name);
    }

    @Test
    void addingKeepsTheOthers() {
        var grown = CLUSTER.with(c ->
                c.addMasters(Host.of("m5", "10.0.0.15")).addWorkers("10.0.0.24").addToPool("gpu", "w1", "10.0.0.34"));
        assertEquals(Lists.with(CLUSTER.masters(), Host.of("m5", "10.0.0.15")), grown.masters());
        assertTrue(grown.workers().containsAll(Lists.concat(CLUSTER.workers(), Hosts.of("10.0.0.24", "10.0.0.34"))));
        assertEquals(CLUSTER.workers().size() + 2, grown.workers().size());
        assertEquals(Optional.of("gpu"), pool(grown, "w1"));
        assertEquals(Optional.of("gpu"), pool(grown, "g3"));
    }

    @Test
    void aPoolsWorkerIsNeverNew() {
        assertEquals(CLUSTER, CLUSTER.with(c -> c.workers(CLUSTER.workers())));
        var grown = CLUSTER.with(c -> c.workers(Lists.with(CLUSTER.workers(), Host.of("10.0.0.24"))));
        assertEquals(Lists.with(CLUSTER.workers(), Host.of("10.0.0.24")), grown.workers());
        assertEquals(List.of("+ worker 10.0.0.24"), edits(CLUSTER, grown));
        assertEquals(List.of("- worker 10.0.0.24"), edits(grown, CLUSTER));
        var unpooled = CLUSTER.with(c -> c.workers(CLUSTER.workers()).pools());
        assertEquals(CLUSTER.workers(), unpooled.workers());
    }

    @ParameterizedTest
    @ValueSource(strings = {"w1", "w2", "w9", "g3", "m3", "ip-10-0-0-31"})
    void everyWayToRetireAHostGivesOneCluster(String name, @TempDir Path folder) throws IOException {
        var host = CLUSTER.host(name);
        var retired = CLUSTER.with(c -> c.retire(name));
        assertEquals(List.of(host), retired.leaving());
        assertEquals(CLUSTER.hosts().stream().filter(it -> !it.equals(host)).toList(), retired.hosts());
        assertEquals(CLUSTER.ssh(host), retired.ssh(host));
        assertEquals(retired, retired.with(c -> c.retire(name)));
        assertEquals(retired, retired.with(c -> c.leaving(name)));
        assertEquals(retired, CLUSTER.with(c -> c.retire(host.address())));
        assertEquals(retired, CLUSTER.with(c -> c.leaving(name)));
        assertEquals(retired, Definition.parse(Definition.toYaml(retired)));
        assertEquals(retired, Definition.parse(TEXT + "leaving: [" + name + "]"));
        Files.writeString(folder.resolve("base.yaml"), TEXT);
        for (var word : List.of(name, host.address())) {
            var overlay = Files.writeString(folder.resolve("prod.yaml"), "extends: base.yaml\nleaving: [" + word + "]");
            assertEquals(retired, Definition.read(overlay));
        }
        var gone = retired.with(c -> c.forget(name));
        assertEquals(List.of(), gone.leaving());
        assertEquals(gone, CLUSTER.with(c -> c.retire(name).forget(host.address())));
    }

    @Test
    void severalHostsLeaveAsTheyDoOneByOne() {
        var words = List.of("w9", "g3", "10.0.0.31", "w2", "m1", "w1");
        var oneByOne = CLUSTER;
        for (var word : words) {
            oneByOne = oneByOne.with(c -> c.retire(word));
        }

        assertEquals(oneByOne, CLUSTER.with(c -> c.retire(words.toArray(String[]::new))));
        assertEquals(oneByOne, CLUSTER.with(c -> c.leaving("w9", "g3", "ip-10-0-0-31", "w2", "m1", "w1", "10.0.0.21")));
    }

    @Test
    void aChangeOfManyHostsCostsTheSameForEach() {
        Map<String, BiConsumer<Cluster.Builder, String[]>> changes = Map.of(
                "retire",
                Cluster.Builder::retire,
                "leaving",
                Cluster.Builder::leaving,
                "forget",
                (c, hosts) -> c.retire(hosts).forget(hosts),
                "repair",
                (c, hosts) -> c.takeOutForRepair(hosts).bringBack(hosts));
        changes.forEach((name, change) -> {
            allocated(50, change); // what is made once
            long few = allocated(50, change);
            long many = allocated(500, change);
            assertTrue(many < 12 * few, name + ": " + few + " bytes with 50 workers, " + many + " with 500");
        });
    }

    private static long allocated(int count, BiConsumer<Cluster.Builder, String[]> change) {
        var workers = Hosts.range("10.0.1.1", count);
        var pools = IntStream.range(0, count / 10)
                .mapToObj(i -> Pool.named("p" + i)
                        .hosts(workers.subList(10 * i, 10 * i + 5))
                        .ssh(it -> it.user("ops")))
                .toList();
        var cluster = CLUSTER.with(c -> c.network(Cni.bridge("100.64.0.0/10"))
                .outForRepair()
                .workers(workers)
                .pools(pools));
        var half = workers.stream().limit(count / 2).map(Host::name).toArray(String[]::new);
        long before = Allocated.bytes();
        var changed = cluster.with(c -> change.accept(c, half));
        long bytes = Allocated.bytes() - before;
        assertTrue(changed.workers().containsAll(workers.subList(count / 2, count)));
        return bytes;
    }

    @Test
    void leavingTakesRanges_andTheAddressesOfARange() {
        var cluster = Definition.parse(TEXT + "leaving: [\"w[1:2]\", 10.0.0.32]");
        assertEquals(CLUSTER.with(c -> c.retire("w1", "w2", "10.0.0.32")), cluster);
        var warnings = cluster.warnings().toString();
        assertTrue(warnings.contains("although workers[0] lists it"), warnings);
        assertTrue(warnings.contains("and from every other list"), warnings);
    }

    @Test
    void leavingKnowsAHostThatTheSameChangeDeletes() {
        var rest = CLUSTER.workers().subList(1, 4);
        for (var word : List.of("w1", "10.0.0.21")) {
            assertEquals(
                    CLUSTER.with(c -> c.retire("w1")),
                    CLUSTER.with(c -> c.leaving(word).workers(rest)));
        }
    }

    @Test
    void aPossibleSuccessorIsNotRemoved_andTheErrorHasTheEntry(@TempDir Path folder) throws IOException {
        var entry = "delete workers[3] and write this entry as {name: w9, address: \"10.0.0.29\"}";
        var same = assertThrows(InvalidClusterException.class, () -> Definition.parse(TEXT + "leaving: [10.0.0.29]"));
        assertTrue(same.getMessage().contains(entry), same::getMessage);
        var files = DefinitionFiles.of(
                Files.writeString(folder.resolve("a.yaml"), "kubernetes: 1.36.2\nleaving: [w9]"),
                Files.writeString(folder.resolve("b.yaml"), TEXT));
        var later = assertThrows(InvalidClusterException.class, files::read);
        assertTrue(later.getMessage().contains(entry), later::getMessage);
    }

    @Test
    void aSuccessorInARange_orWithTheOldName_isNotRemoved() {
        var text = TEXT.replace("workers: [", "workers: [\"10.0.0.[41:43]\", ");
        var ranged = assertThrows(
                InvalidClusterException.class,
                () -> Definition.parse(text + "leaving: [{name: old, address: 10.0.0.42}]"));
        assertTrue(ranged.getMessage().contains("a new host at an old address"), ranged::getMessage);

        var workers = Lists.with(CLUSTER.workers().subList(1, 4), Host.of("w1", "10.0.0.99"));
        var named = assertThrows(
                InvalidClusterException.class,
                () -> CLUSTER.with(c -> c.workers(workers).leaving("w1")));
        assertTrue(named.getMessage().contains("give it a name of its own"), named::getMessage);
    }

    @Test
    void aWrongRangeIsStillReportedOnce() {
        var text = TEXT.replace("w[1:3]", "w[1:4]") + "leaving: [g3]";
        var message = assertThrows(InvalidClusterException.class, () -> Definition.parse(text))
                .getMessage();
        assertEquals(2, message.split("the number of names is 4", -1).length, message);
    }

    @Test
    void aReplacementGetsTheRolesAndThePool() {
        var m5 = Host.of("m5", "10.0.0.15");
        var replaced = CLUSTER.with(c -> c.replace("10.0.0.13", m5)
                .replace("w2", Host.of("w4", "10.0.0.24"))
                .replace("g3", Host.of("10.0.0.34")));
        assertEquals(m5, replaced.masters().get(2));
        assertEquals(replaced.masters(), replaced.etcdMembers());
        assertEquals(Optional.of("db"), pool(replaced, "w4"));
        assertEquals(Optional.of("gpu"), pool(replaced, "10.0.0.34"));
        assertEquals(CLUSTER.hosts().size(), replaced.hosts().size());
        assertEquals("[m3, w2, g3]", replaced.leaving().toString());
        assertEquals(List.of(), replaced.outForRepair());
    }

    @Test
    void repairsBeginAndEndOneByOne() {
        var both = CLUSTER.with(c -> c.takeOutForRepair("10.0.0.33", "w2"));
        assertEquals("[w2, g3]", both.outForRepair().toString());
        assertEquals(CLUSTER, both.with(c -> c.bringBack("g3", "w1")));
    }

    @Test
    void forgettingDropsTheProviderId() {
        var cloud = CloudProvider.external().providerId("w1", "aws:///a/i-1");
        var cluster = CLUSTER.with(c -> c.pools().cloudProvider(cloud).retire("w1"));
        assertEquals(
                Map.of(),
                cluster.with(c -> c.forget("w1")).cloudProvider().orElseThrow().providerIds());
    }

    @Test
    void mistakesNameWhatIsKnown() {
        assertEquals(
                "prod has no host \"w7\"; its hosts are m1, m2, m3, m4, w1, w2, w3, w9, ip-10-0-0-31, ip-10-0-0-32, g3",
                refusal(c -> c.retire("w1", "w7")));
        assertEquals("prod has no pool \"x\"; its pools are masters, db, gpu", refusal(c -> c.addToPool("x", "w1")));
        assertEquals("prod has no leaving host \"w1\"; it has none", refusal(c -> c.forget("w1")));
        assertTrue(refusal(c -> c.bringBack("w7")).contains("no host \"w7\""));
        assertTrue(refusal(c -> c.replace("w1", Host.of("w5", "10.0.0.21"))).contains("another address"));
        assertTrue(refusal(c -> c.retire("m1", "m2", "m3", "m4")).contains("etcd would have no member"));
        assertEquals(
                CLUSTER, CLUSTER.with(c -> assertThrows(IllegalArgumentException.class, () -> c.retire("w1", "w7"))));
    }
}
