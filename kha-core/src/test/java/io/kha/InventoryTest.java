package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Inventories of Ansible as hosts, pools and logins. AnsibleAgreesTest in kha-tests asks Ansible about the same files. */
class InventoryTest {
    private static final Path INI = Path.of("src/test/resources/inventories/ini/hosts");
    private static final Path YAML = Path.of("src/test/resources/inventories/yaml/hosts");
    private static final Path FORMS = Path.of("src/test/resources/inventories/forms/hosts.ini");
    private static final Cluster DEFAULTS = Cluster.of(
            "prod",
            c -> c.kubernetes("1.36.2")
                    .masters("10.0.0.11")
                    .endpoint(Endpoint.nodeProxy())
                    .etcd(Etcd.stacked())
                    .network(Cni.flannel("10.244.0.0/16")));

    @TempDir
    private Path folder;

    private static Cluster cluster(Inventory inventory) {
        return Cluster.of(
                "prod",
                c -> inventory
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
        var gpu = inventory.group("gpu").getFirst();
        assertEquals(Optional.of("198.51.100.1"), inventory.loginAddress(first));
        assertEquals(Optional.of("~/.ssh/cluster"), inventory.keyFile(gpu));
    }

    @Test
    void yamlHasAnchorsTemplatesAndAnEtcdOfItsOwn() {
        var inventory = Inventory.read(YAML);
        var cluster = cluster(inventory);
        assertEquals(List.of(Host.of("w1", "10.0.0.11").port(2222), Host.of("w2", "10.0.0.12")), cluster.workers());
        assertEquals(Hosts.range("10.0.1.1", 3), cluster.etcdMembers());
        assertFalse(cluster.mastersRunPods());
        says(inventory.warnings(), "ansible_user is not imported", "for w2", "ansible_password");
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
        assertEquals(Optional.of("new"), inventory.user(inventory.hosts().getFirst()));
    }

    private Inventory read(String lines) throws IOException {
        return Inventory.read(Files.writeString(folder.resolve("hosts"), lines.replace('~', '\n')));
    }

    private static String logins(Inventory inventory) {
        return inventory.hosts().stream()
                .map(host -> "%s@%s %d %s\n"
                        .formatted(
                                inventory.user(host).orElse(""),
                                host.address(),
                                host.port(),
                                inventory.keyFile(host).orElse("-")))
                .collect(Collectors.joining());
    }

    @Test
    void rangesCommentsPrioritiesAndSkippedFoldersAreAnsibles() {
        var inventory = Inventory.read(FORMS);
        assertEquals("""
                server@10.0.0.11 2222 /keys/id
                nobody@alone 2200 /keys/id
                gpu@node-a 2222 /keys/id
                server@node-b 2222 /keys/id
                server@node-c 2222 /keys/id
                deploy@n01 2222 /keys/id
                deploy@n03 2222 /keys/id
                deploy@n05 2222 /keys/id
                deploy@z0 2222 /keys/id
                deploy@r0-1 2201 /keys/id
                deploy@r0-2 2201 /keys/id
                deploy@r1-1 2201 /keys/id
                deploy@r1-2 2201 /keys/id
                deploy@fd00::21 2202 /keys/id
                admin@w1 2222 /keys/id
                deploy@w2 2222 /keys/my id
                quoted@w3 2222 /keys/id
                """, logins(inventory));
    }

    @Test
    void aFolderIsOneInventory_withoutKubespraysSecrets() throws IOException {
        var inventory = Inventory.read(Path.of("src/test/resources/inventories/folder/inventory"));
        assertEquals("@m1 2201 -\nops@w1 22 -\n", logins(inventory));
        assertEquals(List.of(Host.of("w1")), cluster(inventory).workers());
        Files.writeString(Files.createDirectory(folder.resolve("credentials")).resolve("key"), "hunter2");
        assertEquals(read("m1").hosts(), Inventory.read(folder).hosts());
    }

    @Test
    void anyRangesAndQuotedTextsComeBack() throws IOException {
        var random = new Random(2);
        for (int i = 0; i < 100; i++) {
            int first = random.nextInt(20);
            int last = first + random.nextInt(20);
            int step = 1 + random.nextInt(5);
            var expected = new ArrayList<Host>();
            for (int n = first; n <= last; n += step) {
                expected.addAll(List.of(Host.of("n%03dx".formatted(n)), Host.of("n%03dy".formatted(n))));
            }
            var key = random.ints(8, 0, 9)
                    .mapToObj(at -> "a #=\"'\\$;".substring(at, at + 1))
                    .collect(Collectors.joining("", "/", "z"));
            var written = i < 50 ? key.replaceAll("\\W", "\\\\$0") : '"' + key.replaceAll("[\"\\\\]", "\\\\$0") + '"';
            var inventory =
                    read("n[%03d:%03d:%d][x:y] ansible_private_key_file=%s # c".formatted(first, last, step, written));
            assertEquals(expected, inventory.hosts());
            assertEquals(Optional.of(key), inventory.keyFile(expected.getFirst()));
        }
    }

    @Test
    void aSpecificNameWinsOverAGenericOne_whichWarns() throws IOException {
        var made = read("[servers]~m1~w1~w2~[k8s_master]~m1~[k8s_workers]~w1~w2~[gpu_]~w1")
                .convert(DEFAULTS);
        assertEquals(
                "masters from [k8s_master]: m1\nworkers from [k8s_workers]: w1, w2\netcd: no group\n", made.summary());
        assertEquals(List.of(), made.warnings());
        assertEquals("gpu", made.cluster().pools().getFirst().name());
        var generic = read("[servers]~db~[cp]~m1");
        var guess = generic.convert(DEFAULTS).warnings().getFirst();
        assertEquals("kha guessed that the group servers has the masters", guess.headline());
        assertEquals(List.of("The group's name is generic, and its hosts are: db"), guess.details());
        says(generic.warnings(), "guessed that the group servers has the masters", ".mastersFrom(");
        assertEquals(List.of(), generic.mastersFrom("servers").workersFrom("cp").warnings());
        says(read("m1~[workers:children]~wbe").warnings(), "Ansible refuses children that have no section", "wbe");
    }

    @Test
    void kubeProxyAndUpstreamDnsAreConverted() throws IOException {
        var made =
                read("[masters]~m1~[all:vars]~kube_proxy_mode=ipvs~kube_proxy_strict_arp=true~upstream_dns_servers=['10.0.0.2', '10.0.0.3']")
                        .convert(DEFAULTS);
        assertEquals(List.of(), made.warnings());
        assertEquals(List.of("10.0.0.2", "10.0.0.3"), made.cluster().dns().upstream());
        assertEquals(
                Map.of("mode", "ipvs", "ipvs", Map.of("strictARP", true)),
                made.cluster().kubeadm().kubeProxy());
        says(read("[masters]~m1 upstream_dns_servers=nowhere").convert(DEFAULTS).warnings(), "is not imported");
    }

    @Test
    void aConvertedFileHasTheLogins() throws IOException {
        var inventory = Inventory.read(INI);
        var cluster = inventory.convert(DEFAULTS).cluster();
        assertEquals(cluster.ssh(), Definition.parse(Definition.toYaml(cluster)).ssh());
        for (var host : cluster.hosts()) {
            var login = cluster.ssh(host);
            assertEquals(inventory.user(host), login.user());
            assertEquals(inventory.loginAddress(host), login.address());
            assertEquals(inventory.keyFile(host).isPresent(), login.key().isPresent());
            assertEquals(Optional.of("ubuntu@203.0.113.5"), login.jump());
        }
        var alike = read("[masters]~m[1:3] ansible_user=ops ansible_private_key_file=/keys/id");
        assertEquals(
                SshLogin.defaults().user("ops").key(Path.of("/keys/id")),
                alike.convert(DEFAULTS).cluster().ssh());
    }

    @Test
    void groupsCanBeNamed() throws IOException {
        var inventory = read("[cp]~m1~[a]~w1~[b]~w1~w2~[store]~e1");
        says(
                assertThrows(InvalidClusterException.class, () -> inventory.convert(DEFAULTS)),
                "has the masters: all, a, b, cp");
        says(assertThrows(InvalidClusterException.class, () -> inventory.workersFrom("c")), "\"c\"", "a, b, cp");
        var cluster = inventory
                .mastersFrom("cp")
                .workersFrom("a", "b")
                .etcdFrom("store")
                .convert(DEFAULTS)
                .cluster();
        assertEquals(List.of(Host.of("w1"), Host.of("w2")), cluster.workers());
        assertEquals(List.of(Host.of("e1")), cluster.etcdMembers());
    }

    @Test
    void valuesThatADefinitionRefusesAreLeftOutWithAWarning() throws IOException {
        var file = Files.writeString(folder.resolve("hosts.yaml"), """
                kube_control_plane:
                  hosts: {m1: {ansible_host: 10.0.0.11, ansible_port: 70000}}
                  vars:
                    node_labels: {node-role.kubernetes.io/control-plane: "", tier: core}
                kube_node:
                  hosts: {w1: {ansible_host: 10.0.0.21, ansible_user: "ops:x"}}
                  vars:
                    node_labels: {kubernetes.io/os: linux, zone: a b, disk: ssd}
                    node_taints: ["gpu=true:NoSchedule", "gpu=false:NoSchedule", "gpu:Never"]
                """);
        var conversion = Inventory.read(file).convert(DEFAULTS);
        var pools = conversion.cluster().pools();
        assertEquals(
                List.of(Map.of("tier", "core"), Map.of("disk", "ssd")),
                pools.stream().map(pool -> pool.labels()).toList());
        assertEquals("[gpu=true:NoSchedule]", pools.getLast().taints().toString());
        says(
                conversion.warnings(),
                "control-plane=\" of node_labels is not imported",
                "kha sets it itself",
                "kubernetes.io/os",
                "zone=a b",
                "gpu=false",
                "gpu:Never",
                "of ansible_user is not imported",
                "ansible_port");
    }

    @Test
    void kubespraysVariablesAreConverted_butNotAdded() throws IOException {
        var inventory = read(
                "[masters]~10.244.0.1~[all:vars]~kube_version=v1.34.3~kube_network_plugin=cilium~cilium_version=v1.19.6"
                        + "~kube_pods_subnet=10.233.64.0/18~kube_service_addresses=10.233.0.0/18~kube_network_node_prefix=25");
        var made = inventory.convert(DEFAULTS);
        assertEquals(Version.parse("1.34.3"), made.cluster().kubernetes());
        assertEquals(
                Cni.cilium("10.233.64.0/18", "1.19.6").nodePrefix(25),
                made.cluster().network());
        assertEquals("10.233.0.0/18", made.cluster().serviceSubnet());
        assertEquals(Etcd.stacked(), made.cluster().etcd());
        assertEquals(List.of(), made.warnings());
        says(made.summary(), "kube_version: v1.34.3");
        assertEquals(
                DEFAULTS.kubernetes(),
                DEFAULTS.with(c -> inventory.addTo(c).masters("10.0.0.1")).kubernetes());
        says(inventory.warnings(), "kube_version");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kube_version=latest~kube_pods_subnet=wide | kube_version "latest" is not imported
            kube_version={{ hunter2 }} | kube_version is not imported
            kube_network_plugin=weave | "weave" is not imported: kha has no built-in support
            kube_network_plugin=calico~calico_version=v3.20.0 | calico_version "v3.20.0" is not imported
            kube_network_plugin=calico | kha chose release
            kube_network_node_prefix=99 | kube_network_node_prefix "99" is not imported
            ipv6_stack=true | add dualStack
            kube_version=1.34.3~[workers]~w1 kube_version=1.33.4 | the nodes have different values
            """)
    void aVariableThatDoesNotFitIsNamed_andTheOthersAreTaken(String lines, String words) throws IOException {
        var made = read("[masters]~m1~[all:vars]~kube_service_addresses=10.233.0.0/18~" + lines)
                .convert(DEFAULTS);
        says(made.warnings(), words);
        assertEquals("10.233.0.0/18", made.cluster().serviceSubnet());
    }

    @Test
    void aWrongFileGetsItsOwnRemedy() throws IOException {
        says(
                assertThrows(InvalidClusterException.class, () -> Inventory.read(folder)),
                "inventory directory",
                "inventory.ini");
        var file = Files.writeString(folder.resolve("hosts"), "m1\n# Büro", StandardCharsets.ISO_8859_1);
        says(assertThrows(InvalidClusterException.class, () -> Inventory.read(file)), "line 2", "save the file as");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [masters]~m1 ansible_password=my hunter2~m[a:c] | line 2: a host and its variables
            [masters]~m[a:3] | ranges such as node[01:10]
            [masters]~m[1:3:0] | ranges such as node[01:10]
            [masters]~m[c:a] | ends before it begins
            [masters]~root:hunter2@m1 | is not a name or an address
            masters:~  hosts:~    m1: ansible_password=hunter2 | the variables of "m1" are not a mapping
            masters:~  hosts:~    m1: [a: hunter2] | the variables of "m1" are not a mapping
            [masters]~ansible_password=hunter2 | is not a name or an address
            [masters:var]~a=hunter2 | line 2: a section
            [a:children]~b~[b:children]~a | contain each other: a, b
            all: &a~  children: {b: *a} | in a cycle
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
        for (int i = 0; i < 600; i++) {
            var text =
                    new StringBuilder(Files.readString(List.of(INI, YAML, FORMS).get(i % 3)));
            text.setCharAt(random.nextInt(text.length()), "[]:='\"# \n{-*&$\\".charAt(random.nextInt(15)));
            try {
                assertFalse(Inventory.read(Files.writeString(folder.resolve("hosts"), text))
                        .hosts()
                        .isEmpty());
            } catch (InvalidClusterException _) {
                refused++;
            }
        }
        assertTrue(refused > 0 && refused < 600);
    }
}
