package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.model.ChartValues;
import io.kha.internal.model.IpFamily;
import io.kha.internal.model.NeededTraffic;
import io.kha.internal.model.NetworkChart;
import io.kha.internal.releases.Artifacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The values that Cilium and Calico get from a definition, and those that are refused. */
class NamedNetworkTest {
    private static final String VIP = "endpoint: {vip: 10.0.0.10}\n";
    private static final String ALONE = "serviceProxy: none\n";
    private static final String BOTH = """
            dualStack: {podSubnet: "fd00:10:244::/56", serviceSubnet: "fd00:10:96::/112", addresses: {10.0.0.11: "fd00::11", 10.0.0.21: "fd00::21"}}
            """;

    @TempDir
    Path folder;

    private Cluster read(String network, String more) throws IOException {
        var text = "name: prod\nkubernetes: 1.36.2\nmasters: [10.0.0.11]\nworkers: [10.0.0.21]\n" + more
                + "\nnetwork: {" + network + ", podSubnet: 10.244.0.0/16}\n";
        return Definition.read(Files.writeString(folder.resolve("cluster.yaml"), text));
    }

    private static String values(Cluster cluster) {
        return ChartValues.leaves(ChartValues.of(cluster.network().chart().orElseThrow(), cluster))
                .toString()
                .replace("\"", "");
    }

    private static String traffic(Cluster cluster) {
        return NeededTraffic.of(cluster)
                .between(
                        cluster.masters().getFirst(),
                        cluster.workers().getFirst(),
                        IpFamily.of(cluster).getFirst())
                .toString();
    }

    @Test
    void cilium_getsBothFamilies_andWithoutKubeProxyTheApisAddress() throws IOException {
        var cluster = read("cilium: 1.19.6, values: {MTU: 1400}", VIP + ALONE + BOTH + "dnsDomain: prod.internal");
        assertEquals(
                "{MTU=1400, hubble.peerService.clusterDomain=prod.internal, ipam.operator.clusterPoolIPv4MaskSize=24,"
                        + " ipam.operator.clusterPoolIPv4PodCIDRList=[10.244.0.0/16], ipam.operator.clusterPoolIPv6MaskSize=64,"
                        + " ipam.operator.clusterPoolIPv6PodCIDRList=[fd00:10:244::/56], ipv4.enabled=true, ipv6.enabled=true,"
                        + " k8sServiceHost=10.0.0.10, k8sServicePort=8443, kubeProxyReplacement=true}",
                values(cluster));
        assertEquals(
                "[TCP port 10250, TCP port 4240, UDP port 8472]",
                traffic(cluster).replaceFirst("IP protocol 112.*?, ", ""));
        assertEquals(
                cluster, Definition.read(Files.writeString(folder.resolve("again.yaml"), Definition.toYaml(cluster))));
    }

    @Test
    void usersValuesGoOnTop_andOthersFollowThem() throws IOException {
        var cluster = read(
                "cilium: v1.20.0, values: {routingMode: native, ipam: {mode: kubernetes}, kubeProxyReplacement: true}",
                "endpoint: nodeProxy");
        assertEquals(
                "{hubble.peerService.clusterDomain=cluster.local, ipam.mode=kubernetes, ipv4.enabled=true,"
                        + " ipv4NativeRoutingCIDR=10.244.0.0/16, ipv6.enabled=false, k8sServiceHost=127.0.0.1, k8sServicePort="
                        + cluster.endpoint().port() + ", kubeProxyReplacement=true, routingMode=native}",
                values(cluster));
        var single = cluster.with(c -> c.workers(List.<Host>of()));
        assertTrue(values(single).contains("operator.replicas=1"), values(single));
    }

    @Test
    void calico_getsItsPools_theNodesAddresses_andFrom332ItsKindsFirst() throws IOException {
        var cluster = read(
                "calico: 3.32.1, values: {installation: {calicoNetwork: {nodeAddressAutodetectionV6: {interface: eth1}}}}",
                VIP + ALONE + BOTH);
        assertEquals(
                "{ipPools=[{cidr:10.244.0.0/16,encapsulation:VXLANCrossSubnet,natOutgoing:Enabled},"
                        + "{cidr:fd00:10:244::/56,encapsulation:VXLANCrossSubnet,natOutgoing:Enabled}], linuxDataplane=BPF,"
                        + " nodeAddressAutodetectionV4.firstFound=false, nodeAddressAutodetectionV4.kubernetes=NodeInternalIP, nodeAddressAutodetectionV6.interface=eth1,"
                        + " kubernetesServiceEndpoint.host=10.0.0.10, kubernetesServiceEndpoint.port=8443}",
                values(cluster).replace("installation.calicoNetwork.", ""));
        assertEquals(
                "[chart calico-crds, chart calico]", cluster.network().addons().toString());
        assertEquals(
                "[chart calico]", read("calico: 3.31.7", VIP).network().addons().toString());
        assertTrue(traffic(cluster).contains("TCP port 179, UDP port 4789, TCP port 5473"), traffic(cluster));
    }

    private List<String> operatorImages(String calico) throws IOException {
        var cluster = read("calico: " + calico, VIP);
        var chart = cluster.network().chart().orElseThrow();
        return NetworkChart.operatorImages(chart, ChartValues.of(chart, cluster));
    }

    @Test
    void calicosImagesAreThoseOfItsRelease_andNoneAreGuessed() throws IOException {
        assertTrue(operatorImages("3.32.4").contains("quay.io/calico/typha:v3.32.4"));
        assertEquals(
                List.of(
                        "quay.io/calico/calico:v3.33.1",
                        "quay.io/calico/node:v3.33.1",
                        "quay.io/calico/third-party-cni-plugins:v3.33.1",
                        "quay.io/calico/whisker:v3.33.1"),
                operatorImages("3.33.1"));
        assertEquals(List.of(), operatorImages("3.34.0"));
    }

    @ParameterizedTest
    @CsvSource({"cilium, 1.20.99, 1.21.0, 1.20", "cilium, 1.20.0, 2.0.0, 1.20", "calico, 3.33.99, 3.34.0, 3.33"})
    void aNewerVersionGetsAWarning(String network, String known, String newer, String newest) throws IOException {
        assertFalse(read(network + ": " + known, VIP).warnings().toString().contains("is newer"));
        var warnings = read(network + ": " + newer, VIP).warnings().toString();
        assertTrue(warnings.contains(network + " " + newer + " is newer than " + newest + ","), warnings);
    }

    @Test
    void theChartsComeFromTheProjectsSites_orTheMirror() throws IOException {
        var cilium = Artifacts.charts(read("cilium: 1.20.0", VIP)).get("cilium");
        assertEquals(
                "https://helm.cilium.io/cilium-1.20.0.tgz", cilium.address().toString());
        assertTrue(cilium.digest().isPresent());
        assertEquals(
                List.of(
                        "https://files.example.org/github.com/projectcalico/calico/releases/download/v3.32.1/tigera-operator-v3.32.1.tgz",
                        "https://files.example.org/github.com/projectcalico/calico/releases/download/v3.32.1/crd.projectcalico.org.v1-v3.32.1.tgz"),
                Artifacts.charts(read("calico: 3.32.1", VIP + "downloads: {mirror: 'https://files.example.org'}"))
                        .values()
                        .stream()
                        .map(file -> file.address().toString())
                        .toList());
        assertThrows(
                IllegalArgumentException.class,
                () -> Cni.cilium("10.244.0.0/16", "1.20.0").chart(_ -> Chart.of("cilium", folder)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            cilium: 1.19.6, values: {kubeProxyReplacement: false}  | serviceProxy: none | kubeProxyReplacement is false, but the definition's serviceProxy needs "true"
            cilium: 1.19.6, values: {k8sServiceHost: 10.0.0.9}     | serviceProxy: none | but the definition's endpoint needs "10.0.0.11"
            cilium: 1.19.6, values: {ipv6: {enabled: true}}        | | ipv6.enabled is true
            cilium: 1.19.6, values: {ipam: {operator: {clusterPoolIPv4PodCIDRList: [172.20.0.0/16]}}} | | which is not in the definition's podSubnet
            cilium: 1.19.6, values: {ipam: {operator: {clusterPoolIPv4MaskSize: 25}}} | | the definition's nodePrefix needs 24
            cilium: 1.19.6, secretValue: {k8sServiceHost: {env: PATH}} | serviceProxy: none | a secret value would replace k8sServiceHost
            cilium: 1.20                                           | | "1.20" is not a release of cilium
            calico: 10.1.0.0/16                                    | | write {calico: 3.32.1, podSubnet: 10.1.0.0/16}
            cilium: 1.19.6, values: {ipam.mode: kubernetes}        | | Helm reads "ipam.mode" as one key
            canal: 3.32.1                                          | | {manifest: canal.yaml, podSubnet: ...}
            calico: 3.32.1, values: {installation: {calicoNetwork: {ipPools: [{encapsulation: VXLAN}]}}} | | Calico's key for it is cidr
            cilium: 1.16.4                                         | | from 1.18.0 on
            calico: 3.32.1, values: {installation: {calicoNetwork: {ipPools: [{cidr: 192.168.0.0/16}]}}} | | "192.168.0.0/16", which is not in
            calico: 3.32.1, values: {installation: {calicoNetwork: {ipPools: []}}} | | has no pool of IPv4
            calico: 3.31.7 | `serviceProxy: none\\nendpoint: nodeProxy` | gives 127.0.0.1 as the API's address
            calico: 3.31.7 | `serviceProxy: none\\nendpoint: {existing: api.example.org}` | asks the cluster's DNS
            calico: 3.32.1 | addons: {install: [{name: calico-crds, chart: "oci://r.example.org/a", version: 1.0.0}]} | which Calico's CRDs need
            install: []                                            | | the list is empty
            """)
    void whatContradictsTheDefinitionIsRefused(String network, String more, String words) {
        var refusal =
                assertThrows(KhaException.class, () -> read(network, more == null ? "" : more.replace("\\n", "\n")));
        assertTrue(refusal.getMessage().contains(words), refusal::getMessage);
    }

    @Test
    void aChartOfTheUsersOwnGetsWarnings_unlessItsVersionIsUnknown() throws IOException {
        var chart =
                "chart: {name: net, repository: 'https://docs.tigera.io/calico/charts', chart: tigera-operator, version: %s}";
        var warnings = read(chart.formatted("v3.32.1"), VIP + ALONE).warnings().toString();
        var ofNewer = read(chart.formatted("v3.34.0"), VIP + ALONE).warnings().toString();
        for (var words :
                List.of("linuxDataplane is not set", "kubernetesServiceEndpoint.host is not set", "lacks the CRDs")) {
            assertTrue(warnings.contains(words), warnings);
            assertFalse(ofNewer.contains(words), ofNewer);
        }
    }
}
