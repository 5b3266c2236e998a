package io.kha.internal.definition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Definition;
import io.kha.Diagnostic;
import io.kha.InvalidClusterException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForeignKeysTest {
    static final String ONE = """
            name: one
            kubernetes: 1.36.2
            masters: [10.0.0.1]
            network: {bridge: 10.244.0.0/16}
            """;

    static List<Diagnostic> problems(String text) {
        return assertThrows(InvalidClusterException.class, () -> Definition.parse(text))
                .problems();
    }

    /** Expects one problem for each of the comma-separated parts, and no others. */
    private static void says(String parts, String text) {
        var problems = problems(text);
        var expected = parts.split(", ", -1);
        assertEquals(expected.length, problems.size(), problems::toString);
        for (int i = 0; i < expected.length; i++) {
            assertTrue(problems.get(i).remedy().contains(expected[i]), problems::toString);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            apiVersion: v1                  | edit remove {path=apiVersion}
            dryRun: true                    | manual manual
            spec: {etcd: {dataDir: /a}}     | edit move-key {path=spec.etcd.dataDir, to=etcd}
            kubernetesVersion: v1.34.1      | manual manual
            endpoint: 10.0.0.80             | edit set {path=endpoint}
            workers: a for b                | edit set {path=workers, value=[a for b]}
            """)
    void anEditFollowsFromTheTable_notFromTheWords(String mistake, String action) {
        assertEquals(
                "[" + action + "]",
                problems(ONE + mistake)
                        .getFirst()
                        .remedies()
                        .getFirst()
                        .actions()
                        .toString());
    }

    @Test
    void everyTargetIsInTheSchema() {
        var top = Shape.of(Stream.of(Settings.CLUSTER.schema()));
        ForeignKeys.ROWS.stream()
                .flatMap(row -> row.advice().targets().stream())
                .forEach(target -> {
                    var shape = top;
                    for (var part : target.split("\\.", -1)) {
                        var key = part.replace("[]", "");
                        assertTrue(shape.knows(key), target);
                        shape = part.equals(key)
                                ? shape.field(key)
                                : shape.field(key).item();
                    }
                });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            masters    | controlPlane: [10.0.0.1]                               | under masters
            masters    | hosts: [{address: 10.0.0.1, role: controller}]         | under workers
            kubernetes | kubernetesVersion: v1.34.1                             | use kubernetes
            network    | cni: cilium                                            | network.cilium
            network    | network: {podCIDR: a, serviceCIDR: b}                  | network.podSubnet, serviceSubnet
            -          | ssh: {keyPath: id, bastion: {address: a}}              | ssh.key, ssh.jump
            -          | controlPlaneEndpoint: api.example.org:6443             | endpoint.existing
            -          | workers: [{address: w, labels: {role: b}, taints: []}] | pools[].labels, pools[].taints
            -          | workers: [{ip: 10.0.0.2, hostname: w}]                 | key address, key name
            -          | apiServer: {extraArgs: {v: 2}, certSANs: [a]}          | kubeadm.extraArgs.apiserver, kubeadm.certSans
            -          | kubelet: {maxPods: 200}                                | kubeadm.kubelet
            -          | maxPods: 200                                           | kubeadm.kubelet
            -          | registryMirrors: {docker.io: m}                        | images.mirror
            -          | proxy: {http: a, noProxy: b}                           | system.proxy
            -          | proxy: {disabled: true}                                | serviceProxy
            -          | featureGates: {A: true}                                | kubeadm.extraArgs
            -          | etcd: {backup: {retention: 5}}                         | maintenance.snapshots
            -          | kube_proxy_mode: ipvs                                  | kubeadm.kubeProxy
            -          | serviceProxy: ipvs                                     | kubeadm.kubeProxy
            -          | addons: [{name: a}]                                    | addons.install
            -          | etcd: [10.0.0.5]                                       | etcd.members
            network    | network: {podSubnet: 10.244.0.0/16}                    | network.flannel
            -          | konnectivity: {}                                       | no such setting
            -          | images.mirror: {}                                      | images: {mirror: ...}
            -          | workers: [10.0.0.1]                                    | mastersRunPods: true
            -          | networking: {serviceSubnet: 10.96.0.0/12}              | use serviceSubnet
            -          | imageRepository: registry.example.com/k8s              | images.repository
            -          | certSANs: [api.example.com]                            | kubeadm.certSans
            -          | etcd: {local: {dataDir: /data/etcd}}                   | etcd.dataDir
            -          | http_proxy: http://proxy.example.com:3128              | system.proxy
            -          | kubelet_max_pods: 200                                  | kubeadm.kubelet
            -          | containerRuntime: {containerd: {}}                     | use runtime
            -          | cloudProvider: {external: true}                        | the word external
            -          | features: {encryptionProviders: {enable: true}}        | kubeadm.encryptionKeys
            -          | helmReleases: [{chart: a, repoURL: b, namespace: c}]   | addons.install
            -          | ssh_username: ubuntu                                   | ssh.user
            -          | upstream_dns_servers: [10.0.0.2]                       | dns.upstream
            -          | hooks: {apply: {before: [date]}}                       | maintenance.beforeDrain
            -          | runtime: {containerd: {}}                              | use runtime
            """)
    void aGuessGetsItsPointerAndNothingElse(String replaced, String line, String remedies) {
        says(remedies, ONE.replaceFirst("(?m)^" + replaced + ":.*\n", "") + line);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            apiVersion: kubeadm.k8s.io/v1beta4~clusterName: a~---~kind: KubeletConfiguration   | kha init, use name, kubeadm.kubelet
            apiVersion: k0sctl.k0sproject.io/v1beta1~spec: {hosts: [{ssh: {keyPath: a}}]}      | kha init, under masters, ssh.key
            apiVersion: kubeone.k8c.io/v1beta2~name: a~versions: {kubernetes: 1.30.1}~other: 1 | kha init, use name, use kubernetes, no equivalent
            kube_version: 1.30.1~kube_service_addresses: a                                     | --inventory, use kubernetes, serviceSubnet
            all: {hosts: {m1: {}}}                                                             | --inventory
            [kube_control_plane]~m1 ip=10.0.0.1                                                | --inventory
            resource "server" "m" {~  count = 3~}                                              | terraform output
            {"version": 4, "terraform_version": "1.9.0"}                                       | terraform output
            """)
    void aWholeFileIsRecognized(String lines, String remedies) {
        says(remedies, lines.replace('~', '\n'));
    }

    @Test
    void aGuessThatIsAlsoKhasKeyIsAccepted() {
        var cluster = Definition.parse(ONE + "dnsDomain: corp.local");
        assertTrue(Definition.toJson(cluster).contains("corp.local"));
    }

    @Test
    void terraformsOutputIsReadInAnyOrder() {
        var json = Definition.toJson(Definition.parse(ONE));
        assertEquals(
                Definition.parse(ONE), Definition.parse("{\"kha\": {\"value\": " + json + ", \"sensitive\": false}}"));
        says("remove sensitive", "{\"kha\": {\"value\": " + json + ", \"sensitive\": true}}");
    }
}
