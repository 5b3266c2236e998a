package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Kubeadm.Component;
import io.kha.internal.util.YamlTrees;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What hardening adds to a definition, and what it refuses or names there. */
class HardeningSettingsTest {
    private static final String ADMISSION =
            "{apiVersion: apiserver.config.k8s.io/v1, kind: AdmissionConfiguration, plugins: [{name: %s, path: /etc/plugin.yaml}]}";

    private static Cluster hardened(Consumer<Cluster.Builder> more) {
        return Cluster.of(
                "prod",
                c -> more.accept(c.kubernetes("1.34.3")
                        .programs(Programs.present())
                        .masters("10.0.0.1")
                        .workers("10.0.0.2")
                        .network(Cni.bridge("10.244.0.0/16"))
                        .hardening(Hardening.cis())));
    }

    private static List<String> refused(Consumer<Cluster.Builder> more) {
        return assertThrows(InvalidClusterException.class, () -> hardened(more)).problems().stream()
                .filter(Diagnostic::isError)
                .map(Diagnostic::where)
                .toList();
    }

    private static JsonNode plugins(Cluster cluster) {
        return YamlTrees.ifReadable(cluster.kubeadm().admissionConfig())
                .getFirst()
                .path("plugins");
    }

    @Test
    void yamlHasTheOneLine_andNothingThatFollowsFromIt() {
        var cluster = hardened(_ -> {});
        var yaml = Definition.toYaml(cluster);
        assertTrue(yaml.contains("\nhardening: cis\n"), yaml);
        assertFalse(yaml.contains("profiling") || yaml.contains("PodSecurity") || yaml.contains("audit"), yaml);
        assertEquals(cluster, Definition.parse(yaml));

        var chosen = hardened(
                c -> c.hardening(Hardening.cis().podSecurity("restricted").exempt("monitoring")));
        assertEquals(chosen, Definition.parse(Definition.toYaml(chosen)));
    }

    @Test
    void theNetworkIsExempt_andTheUsersPluginsStay() {
        var plugins = plugins(hardened(
                c -> c.hardening(Hardening.cis().podSecurity("restricted").exempt("monitoring", "kube-system"))
                        .network(Cni.manifest(
                                "10.244.0.0/16",
                                "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: net, namespace: net}}\n---\n"
                                        + "{apiVersion: v1, kind: ConfigMap, metadata: {name: net, namespace: shop}}"))
                        .kubeadm(k -> k.admissionConfig(ADMISSION.formatted("ResourceQuota")))));
        assertEquals(List.of("ResourceQuota", "PodSecurity"), plugins.findValuesAsString("name"));
        assertEquals(
                "restricted", plugins.at("/1/configuration/defaults/enforce").asString());
        assertEquals(
                "[\"kube-system\",\"net\",\"monitoring\"]",
                plugins.at("/1/configuration/exemptions/namespaces").toString());
    }

    @Test
    void theUsersSettingsStay_andThoseThatFailAreNamed() {
        var cluster = hardened(c -> c.kubeadm(k -> k.extraArgs(
                        Component.APISERVER,
                        Map.of(
                                "audit-log-maxage",
                                "90",
                                "profiling",
                                "true",
                                "disable-admission-plugins",
                                "NodeRestriction"))
                .kubelet(Map.of("authentication", Map.of("anonymous", Map.of("enabled", true))))
                .kubeProxy(Map.of("metricsBindAddress", "0.0.0.0:10249"))));
        var flags = cluster.kubeadm().extraArgs(Component.APISERVER);
        assertEquals(
                List.of("90", "true", "10"),
                List.of(flags.get("audit-log-maxage"), flags.get("profiling"), flags.get("audit-log-maxbackup")));
        assertEquals(
                List.of("1.2.14", "1.2.15", "4.2.1", "4.3.1"),
                cluster.warnings().stream()
                        .map(Diagnostic::what)
                        .filter(what -> what.contains("(CIS "))
                        .map(what -> what.replaceFirst(".*\\(CIS ([0-9.]+)\\).*", "$1"))
                        .toList());
    }

    @Test
    void whatCannotBeHardenedIsRefusedAtOnce() {
        assertEquals(
                List.of("hardening.cis.podSecurity", "hardening.cis.exempt[0]", "kubeadm.admissionConfig", "etcd"),
                refused(c -> c.hardening(Hardening.cis().podSecurity("strict").exempt("Shop"))
                        .kubeadm(k -> k.admissionConfig(ADMISSION.formatted("PodSecurity")))
                        .etcd(Etcd.external().clientPort(379))));
        assertEquals(List.of("hardening"), refused(c -> c.kubernetes("1.24.3")));
        assertEquals(
                List.of("kubeadm.extraArgs.apiserver"),
                refused(c -> c.kubeadm(
                        k -> k.extraArgs(Component.APISERVER, Map.of("admission-control-config-file", "/etc/a")))));
    }

    @Test
    void aPatchCannotGiveEtcdAnotherUser() {
        var patches = Map.of(
                "etcd.yaml", "{spec: {securityContext: {runAsUser: 999}}}",
                "etcd1.yaml", "{spec: {priority: 1}} # no runAsUser",
                "kube-scheduler.yaml", "{spec: {securityContext: {runAsUser: 999}}}");
        assertEquals(
                List.of("kubeadm.patches.etcd.yaml"),
                refused(c -> c.etcd(Etcd.stacked()).kubeadm(k -> k.patches(patches))));
    }
}
