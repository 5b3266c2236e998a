package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Inventories of Ansible as hosts, pools and logins. AnsibleAgreesTest in kha-examples asks Ansible about the same files. */
class InventoryTest {
    private static final Path INI = Path.of("src/test/resources/inventories/ini/hosts");
    private static final Path YAML = Path.of("src/test/resources/inventories/yaml/hosts");

    @TempDir
    private Path folder;

    private static Cluster cluster(Inventory inventory) {
        return Cluster.of("prod", c -> inventory
                .addTo(c)
                .kubernetes("1.36.2")
                .endpoint(Endpoint.nodeProxy())
                .network(Cni.flannel("10.244.0.0/16"))
                .programs(Programs.present()));
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), said::toString));
        assertFalse(said.toString().contains("hunter2"), said::toString);
    }

    @Test
    void groupsBecomeRolesAndPools() {
        var inventory = Inventory.read(INI);
        var cluster = cluster(inventory);
        var gpus = List.of(
                Host.of("gpu01.example.org").port(2200),
                Host.of("gpu02.example.org").port(2200));
        assertEquals(
                List.of(Host.of("m1", "10.0.0.1"), Host.of("m2", "10.0.0.2").port(2222), Host.of("m3.example.org")),
                cluster.masters());
        assertEquals(List.of(Host.of("10.0.0.21"), gpus.get(0), gpus.get(1)), cluster.workers());
        assertEquals(
                List.of(
                        Pool.named("pool").hosts("10.0.0.21").labels(Map.of("disk", "ssd")),
                        Pool.named("gpu")
                                .hosts(gpus)
                                .labels(Map.of("example.org/gpu", "true"))
                                .taints("gpu=true:NoSchedule")),
                cluster.pools());
        assertTrue(cluster.mastersRunPods());
        assertEquals(Etcd.external(), cluster.etcd());
        says(
                inventory.warnings(),
                "no group of masters, workers or etcd: bastion",
                "etcd_member_name",
                "ansible_become_password");
        says(
                assertThrows(NoSuchElementException.class, () -> inventory.group("gpus")),
                "gpu, k8s_cluster, kube_control_plane");
    }

    @Test
    void theMostSpecificVariableGivesTheLogin() {
        var inventory = Inventory.read(INI);
        assertEquals(
                List.of("ubuntu", "first", "ubuntu", "deploy", "rocky", "rocky", "ubuntu"),
                inventory.hosts().stream()
                        .map(host -> inventory.user(host).orElseThrow())
                        .toList());
        var first = inventory.hosts().get(1);
        var gpu = inventory.group("gpu").get(0);
        assertEquals(Optional.of("198.51.100.1"), inventory.loginAddress(first));
        assertEquals(Optional.of("~/.ssh/cluster"), inventory.keyFile(gpu));
        assertTrue(inventory.becomesRoot(first) && !inventory.becomesRoot(gpu));
    }

    @Test
    void yamlHasAnchorsTemplatesAndAnEtcdOfItsOwn() {
        var inventory = Inventory.read(YAML);
        var cluster = cluster(inventory);
        assertEquals(List.of(Host.of("w1", "10.0.0.11").port(2222), Host.of("w2", "10.0.0.12")), cluster.workers());
        assertEquals(Hosts.range("10.0.1.1", 3), cluster.etcdMembers());
        assertFalse(cluster.mastersRunPods());
        says(inventory.warnings(), "ansible_user is not taken", "for w2", "ansible_password");
    }

    @Test
    void kubespraysOwnGroupCountsAndAMisspelledOneIsNamed() throws IOException {
        Files.writeString(
                Files.createDirectory(folder.resolve("group_vars")).resolve("k8s_cluster.yml"), "ansible_user: ops");
        var inventory = Inventory.read(
                Files.writeString(folder.resolve("hosts"), "[kube_node]\nw1\n[kube_nod:vars]\nip=10.0.0.1"));
        assertEquals(Optional.of("ops"), inventory.user(Host.of("w1")));
        says(inventory.warnings(), "variables, but no host: kube_nod");
    }

    @Test
    void anotherEncodingAndOtherLineEndsChangeNothing() throws IOException {
        var wide = Files.writeString(
                folder.resolve("hosts"), Files.readString(YAML).replace("\n", "\r\n"), StandardCharsets.UTF_16);
        assertEquals(cluster(Inventory.read(YAML)), cluster(Inventory.read(wide)));
    }

    @Test
    void theLastOfTwoEqualKeysCounts() throws IOException {
        var inventory = Inventory.read(Files.writeString(
                folder.resolve("hosts"), "masters:\n  hosts: {m1: {ansible_user: old, ansible_user: new}}"));
        assertEquals(Optional.of("new"), inventory.user(inventory.hosts().get(0)));
    }

    @Test
    void aWrongFileGetsItsOwnRemedy() throws IOException {
        says(assertThrows(InvalidClusterException.class, () -> Inventory.read(folder)), "a folder", "inventory.ini");
        var file = Files.writeString(folder.resolve("hosts"), "m1\n# Büro", StandardCharsets.ISO_8859_1);
        says(assertThrows(InvalidClusterException.class, () -> Inventory.read(file)), "line 2", "save the file as");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [masters]~m1 ansible_password=my hunter2~m[a:c] | line 2: a host and its variables
            [masters]~m[a:c] | one range of numbers
            [masters]~ansible_password=hunter2 | is not a name or an address
            [masters:var]~a=hunter2 | line 2: a section
            [a:children]~b~[b:children]~a | contain each other: a, b
            all: &a~  children: {b: *a} | in a circle
            all:~  hosts: [m1] | without a - in front
            all:~  vars: {a: hunter2~ b | is not valid YAML
            plugin: aws_ec2 | ansible-inventory --list --yaml
            [masters] | has no host
            $ANSIBLE_VAULT;1.1;AES256~6162 | the inventory is encrypted
            """)
    void aMistakeIsNamedWithoutAnyValue(String lines, String words) throws IOException {
        var file = Files.writeString(folder.resolve("hosts"), lines.replace('~', '\n'));
        says(assertThrows(InvalidClusterException.class, () -> Inventory.read(file)), file.toString(), words);
    }

    @Test
    void aDamagedFileIsReadOrRefused() throws IOException {
        var random = new Random(1);
        int refused = 0;
        for (int i = 0; i < 400; i++) {
            var text = new StringBuilder(Files.readString(i % 2 == 0 ? INI : YAML));
            text.setCharAt(random.nextInt(text.length()), "[]:='\"# \n{-*&$\\".charAt(random.nextInt(15)));
            try {
                assertFalse(Inventory.read(Files.writeString(folder.resolve("hosts"), text))
                        .hosts()
                        .isEmpty());
            } catch (InvalidClusterException e) {
                refused++;
            }
        }
        assertTrue(refused > 0 && refused < 400);
    }
}
