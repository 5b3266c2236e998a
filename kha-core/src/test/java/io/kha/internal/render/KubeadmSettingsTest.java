package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Kubeadm.Component;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KubeadmSettingsTest {
    private static String init(Cluster cluster) {
        return KubeadmDocuments.init(cluster, Samples.M1, "systemd");
    }

    private static List<String> changed(String was, Cluster cluster) {
        var all = new ArrayList<>(KubeadmSettings.changed(was, cluster, Samples.M1));
        var then = SettingLines.in(was, cluster).orElseThrow();
        for (var group : SettingGroup.values()) {
            SettingLines.changed(then.lines(group), SettingLines.of(cluster).lines(group))
                    .forEach(name -> all.add(group + " " + name));
        }
        return all;
    }

    private static Cluster manager(Cluster cluster, Map<String, String> flags) {
        return cluster.with(c -> c.kubeadm(k -> k.extraArgs(Component.CONTROLLER_MANAGER, flags)));
    }

    @ParameterizedTest
    @CsvSource({
        "https://old:2379, https://old:2379, https://[fd00::2]:2379",
        "https://[fd00::2]:2379, https://old:2379, https://[fd00::2]:2379",
        "https://old:2379, http://old:2382, http://[fd00::2]:2382"
    })
    void bothListsOfAnExternalEtcdFollowItsMembers(String endpoint, String http, String expected) {
        var wanted = List.of("https://[fd00::2]:2379");
        var stored = "{kind: ClusterConfiguration, etcd: {external: {endpoints: ['%s'], httpEndpoints: ['%s']}}}"
                .formatted(endpoint, http);
        var changed = KubeadmSettings.withEtcdEndpoints(stored, wanted).orElseThrow();
        var external =
                KubeadmSettings.byKind(changed).get("ClusterConfiguration").at("/etcd/external");
        assertEquals(
                "[\"" + wanted.getFirst() + "\"]", external.path("endpoints").toString());
        assertEquals("[\"" + expected + "\"]", external.path("httpEndpoints").toString());
        assertTrue(KubeadmSettings.withEtcdEndpoints(changed, wanted).isEmpty());
    }

    /** As the first releases wrote it: without a note and the apiserver's defaults, and with the size of shares under its old name. */
    private static String released(Cluster cluster) {
        var text = KubeadmDocuments.init(cluster, Samples.M1, "systemd", _ -> false);
        return text.substring(text.indexOf('\n') + 1).replaceAll("node-cidr-mask-size-ipv[46]", "node-cidr-mask-size");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.15.12", "1.20.2", "1.21.14", "1.22.17", "1.30.9", "1.36.2"})
    void aClusterOfTheFirstReleasesHasNotChanged(String version) {
        var flannel = Samples.cluster(version);
        var bridge = flannel.with(c -> c.network(Cni.bridge("10.244.0.0/16")));
        var set = flannel.with(c -> c.kubeadm(k -> k.extraArgs(Component.KUBELET, Map.of("node-ip", "0.0.0.0"))
                .kubelet(Map.of("cgroupDriver", "cgroupfs"))
                .kubeProxy(Map.of("clusterCIDR", "10.0.0.0/8"))));
        for (var cluster : List.of(flannel, bridge, set, manager(flannel, Map.of("node-cidr-mask-size", "26")))) {
            assertEquals(List.of(), changed(released(cluster), cluster));
            assertEquals(List.of(), changed(init(cluster), cluster));
        }
    }

    @Test
    void anAddressInCapitalsIsTheSameName() {
        var cluster = Samples.cluster("1.36.2").with(c -> c.kubeadm(k -> k.certSans("FD00::10")));
        assertEquals(List.of(), changed(released(cluster).replace("fd00::10", "FD00::10"), cluster));
    }

    /** A flag and a field that another release of kha chose, or that this one chooses and the other did not. */
    @Test
    void whatAnotherReleaseChoseIsNoChange() {
        var cluster = Samples.cluster("1.36.2").with(c -> c.kubeadm(k -> k.kubelet(Map.of("maxPods", 50))));
        var text = init(cluster)
                .replace("definition: ", "definition: CONTROLLER_MANAGER/profiling kubelet/authentication/x509 ")
                .replace("name: \"node-cidr-mask-size-ipv4\"", "name: \"profiling\"")
                .replace("maxPods: 50", "maxPods: 50\nauthentication:\n  x509: \"chosen\"")
                .replace("clusterCIDR: \"10.244.0.0/16\"", "");
        assertTrue(text.contains("profiling\"") && text.contains("  x509:"), text);
        assertEquals(List.of(), changed(text, cluster));
        var said = text.replace("CONTROLLER_MANAGER/profiling kubelet/authentication/x509", "");
        assertEquals(List.of("controller-manager --profiling", "kubelet authentication/x509"), changed(said, cluster));
    }

    @Test
    void whatTheDefinitionSaidAndSaysNoMoreIsAChange() {
        var cluster = Samples.cluster("1.36.2");
        var set = cluster.with(c -> c.kubeadm(
                k -> k.kubelet(Map.of("cgroupDriver", "cgroupfs")).extraArgs(Component.SCHEDULER, Map.of("v", "4"))));
        assertEquals(List.of("scheduler --v", "kubelet cgroupDriver"), changed(init(set), cluster));
    }

    @ParameterizedTest
    @CsvSource({"1.22.17, 1.22.17", "1.22.17, 1.23.0", "1.36.2, 1.36.2"})
    void theSizeOfSharesIsOneSettingWhateverItsName(String then, String now) {
        var was = Samples.cluster(then)
                .with(c -> c.network(Cni.flannel("10.244.0.0/16").nodePrefix(26)));
        var same = Samples.cluster(now)
                .with(c -> c.network(Cni.flannel("10.244.0.0/16").nodePrefix(26)));
        assertEquals(List.of(), changed(released(was), same));
        assertEquals(List.of(), changed(init(was), same));
        assertEquals(List.of(), changed(init(was), manager(same, Map.of("node-cidr-mask-size", "26"))));
        assertEquals(List.of("network.nodePrefix (26 -> 24)"), changed(released(was), Samples.cluster(now)));
    }

    /** kubeadm looks at the family's name alone, and the program refuses the other beside it. */
    @Test
    void aSizeOfTheDefinitionHasTheNameOfTheFamily() {
        var text = init(manager(Samples.cluster("1.36.2"), Map.of("node-cidr-mask-size", "26")));
        assertTrue(text.contains("node-cidr-mask-size-ipv4") && text.contains("\"26\""), text);
        assertFalse(text.contains("node-cidr-mask-size\""), text);
    }

    @Test
    void kubeletsAreToldTheDriverForARuntimeThatCannotReportIt() {
        assertTrue(init(Samples.cluster("1.38.0")).contains("cgroupDriver: \"systemd\""));
    }
}
