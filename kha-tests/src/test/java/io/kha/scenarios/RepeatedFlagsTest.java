package io.kha.scenarios;

import static io.kha.Kubeadm.Component.APISERVER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Endpoint;
import io.kha.InvalidClusterException;
import io.kha.Kubeadm;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.adoption.Documents;
import io.kha.internal.simulation.base.Flags;
import io.kha.internal.simulation.host.Processes;
import io.kha.testing.SimulatedHost;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** A flag can have several values: in definitions, on hosts, in drift and in adoption. */
class RepeatedFlagsTest {
    private static final String MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml";
    private static final String CONFIG = "/api/v1/namespaces/kube-system/configmaps/kubeadm-config";
    private static final String CLAIM = "oidc-required-claim";
    private static final String ISSUER = "service-account-issuer";
    private static final String PLUGINS = "enable-admission-plugins";
    private static final Map<String, List<String>> REPEATED = Map.of(
            ISSUER,
            List.of("https://oidc.example.org", "https://kubernetes.default.svc.cluster.local"),
            "service-account-key-file",
            List.of("/etc/kubernetes/pki/sa.pub", "/etc/kubernetes/pki/ca.crt"),
            CLAIM,
            List.of("team=a b", "hd=example.org"),
            "requestheader-extra-headers-prefix",
            List.of("X-Remote-Extra-", "X-Team-"),
            PLUGINS,
            List.of("NodeRestriction", "AlwaysPullImages"));

    private static List<String> running(CrossingSite site, String master, String flag) {
        return Flags.values(
                Processes.of(site.fleet.host(master), "kube-apiserver")
                        .getFirst()
                        .argv(),
                "--" + flag);
    }

    private static void add(SimulatedHost host, String flag, List<String> values) {
        var lines = String.join(
                "",
                values.stream()
                        .map(it -> "        - --" + flag + "=" + it + "\n")
                        .toList());
        var text = host.text(MANIFEST).replaceAll(".*--" + flag + "=.*\n", "");
        host.write(MANIFEST, text.replace("        - kube-apiserver\n", "        - kube-apiserver\n" + lines));
    }

    @Test
    void aListInYamlIsTheSameAsValuesInJava() {
        var cluster = Definition.parse("""
                name: prod
                kubernetes: 1.34.3
                masters: [10.0.0.11]
                network: {flannel: 10.244.0.0/16}
                kubeadm:
                  extraArgs:
                    apiserver:
                      oidc-required-claim: [b=1, "a=2,3"]
                      enable-admission-plugins: [AlwaysPullImages, NodeRestriction]
                      v: [4]
                """);
        var java = Kubeadm.defaults()
                .extraArg(APISERVER, CLAIM, "b=1", "a=2,3")
                .extraArgs(APISERVER, Map.of(PLUGINS, "AlwaysPullImages,NodeRestriction", "v", "4"));
        assertEquals(java, cluster.kubeadm());
        assertEquals(List.of("b=1", "a=2,3"), java.extraArg(APISERVER, CLAIM));
        assertEquals(java, Kubeadm.defaults().extraArgs(APISERVER, java.extraArgs(APISERVER)));
        assertEquals(cluster, Definition.parse(Definition.toYaml(cluster)));
    }

    @ParameterizedTest
    @CsvSource({
        "1.34.3, APISERVER, secure-port, 1, 2, takes one value",
        "1.34.3, APISERVER, service-account-issuer, a, a, a value twice",
        "1.21.2, APISERVER, oidc-required-claim, a=1, b=2, from Kubernetes 1.22 on",
        "1.34.3, KUBELET, node-labels, a=1, b=2, takes one value"
    })
    void aListThatCannotWorkIsRefused(
            String version, Kubeadm.Component component, String flag, String first, String second, String words) {
        var refusal = assertThrows(
                InvalidClusterException.class,
                () -> Cluster.of(
                        "prod",
                        c -> c.kubernetes(version)
                                .masters("10.0.0.11")
                                .kubeadm(k -> k.extraArg(component, flag, first, second))));
        assertTrue(refusal.getMessage().contains(words), refusal::getMessage);
    }

    @ParameterizedTest
    @CsvSource({"STACKED, 1.34.2", "STACKED, 1.27.2", "BINARIES, 1.34.2"})
    @TakesTurns
    void componentsGetTheValuesInTheirOrder(Layout layout, String version) {
        var site = CrossingSite.bare(layout);
        try (var kha = Built.kha(site.fleet)) {
            for (var values : List.of(List.of("z=1", "a=2"), List.of("z=1", "b=3"), List.of("z=1"))) {
                UnaryOperator<Kubeadm> claims = k -> k.extraArg(
                        APISERVER,
                        CLAIM,
                        values.getFirst(),
                        values.stream().skip(1).toArray(String[]::new));
                var plan = Converged.to(
                        kha, site.definition.with(c -> c.kubernetes(version).kubeadm(claims)));
                assertEquals(List.of(), plan.destroys());
                assertFalse(plan.diff().contains("\u001f"));
                List.of("m1", "m2", "m3").forEach(master -> assertEquals(values, running(site, master, CLAIM)));
            }
        }
    }

    @Test
    @TakesTurns
    void aValueThatIsAddedByHandIsFoundAndImported() {
        var site = CrossingSite.running(Layout.STACKED);
        var cluster = site.definition.with(c -> c.kubeadm(k -> k.extraArg(APISERVER, CLAIM, "z=1", "a=2")));
        try (var kha = Built.kha(site.fleet)) {
            Converged.to(kha, cluster);
            add(site.fleet.host("m2"), CLAIM, List.of("z=1", "a=2", "c=3"));
            var findings = kha.verify(cluster).findings().toString();
            assertTrue(findings.contains("--" + CLAIM) && findings.contains("c=3"), findings);
            var imported = kha.adoptEdits(cluster);
            assertEquals(List.of("z=1", "a=2", "c=3"), imported.kubeadm().extraArg(APISERVER, CLAIM));
            assertEquals(List.of(), Converged.to(kha, imported).destroys());
            assertEquals(List.of("z=1", "a=2", "c=3"), running(site, "m3", CLAIM));
        }
    }

    /** @param stored whether kubeadm-config has the lists too, in another order than the manifest */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAdoptedClusterGetsToThreeMastersWithAllValues(boolean stored) {
        var site = CrossingSite.ofKubeadm();
        REPEATED.forEach((flag, values) -> add(site.fleet.host("m1"), flag, values));
        if (stored) {
            var config = (ObjectNode)
                    Documents.first(site.fleet.ask("GET", CONFIG, "", "").body());
            var document = (ObjectNode)
                    Documents.first(config.at("/data/ClusterConfiguration").asString());
            var list = document.withObject("/apiServer").putArray("extraArgs");
            REPEATED.forEach((flag, values) -> values.reversed()
                    .forEach(value -> list.addObject().put("name", flag).put("value", value)));
            config.withObject("/data").put("ClusterConfiguration", document.toString());
            site.fleet.ask("PUT", CONFIG, "application/json", config.toString());
        }
        var tokens = new PodTokens(site.fleet);
        site.adopt();
        assertEquals(REPEATED.get(ISSUER), site.definition.kubeadm().extraArg(APISERVER, ISSUER));
        try (var kha = Built.kha(site.fleet)) {
            var manifest = site.fleet.host("m1").text(MANIFEST);
            kha.apply(kha.plan(site.definition)).orThrow();
            assertEquals(manifest, site.fleet.host("m1").text(MANIFEST));
            var three = site.definition.with(
                    c -> c.masters(CrossingSite.named("m1 m2 m3")).endpoint(Endpoint.vip("10.0.0.80")));
            var plan = kha.plan(three);
            assertEquals(List.of(), plan.destroys());
            kha.apply(plan).orThrow();
            assertTrue(kha.plan(three).isUpToDate());
        }
        for (var master : List.of("m1", "m2", "m3")) {
            REPEATED.forEach((flag, values) -> assertEquals(
                    flag.equals(PLUGINS) || flag.startsWith("requestheader")
                            ? List.of(String.join(",", values))
                            : values,
                    running(site, master, flag)));
        }
        tokens.assertNoneWasRefused();
    }
}
