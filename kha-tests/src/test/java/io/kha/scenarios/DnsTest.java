package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Dns;
import io.kha.Endpoint;
import io.kha.Kha;
import io.kha.Programs;
import io.kha.internal.objects.Doc;
import io.kha.k8s.internal.json.Yamls;
import io.kha.testing.SimulatedFleet;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings of the cluster's DNS, on simulated hosts. */
class DnsTest {
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/kube-system/deployments";
    private static final String DNS = DEPLOYMENTS + "/coredns";
    private static final String MAPS = "/api/v1/namespaces/kube-system/configmaps/";
    private static final Dns ALL = Dns.defaults()
            .replicas(3)
            .limits(Map.of("memory", "300Mi", "cpu", "1"))
            .upstream("10.0.0.2")
            .zone("corp.example", "10.1.0.2");

    private SimulatedFleet fleet;
    private Kha kha;

    static Cluster at(String version) {
        return Cluster.of(
                "prod",
                c -> c.kubernetes(version)
                        .masters("10.0.0.1")
                        .workers("10.0.0.11")
                        .endpoint(Endpoint.vip("10.0.0.80"))
                        .network(Cni.flannel("10.244.0.0/16"))
                        .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    }

    private static Cluster with(Cluster cluster, Dns dns) {
        return cluster.with(c -> c.dns(_ -> dns));
    }

    private void given(SimulatedFleet hosts) {
        fleet = hosts;
        kha = Built.kha(fleet);
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private Doc get(String path) {
        return Doc.parse(fleet.ask("GET", path, "", "").body());
    }

    private String corefile() {
        return get(MAPS + "coredns").text("data", "Corefile");
    }

    private Doc resources() {
        return get(DNS).at("spec", "template", "spec", "containers")
                .items()
                .getFirst()
                .at("resources");
    }

    private void patch(String path, String patch) {
        assertTrue(fleet.ask("PATCH", path, "application/strategic-merge-patch+json", patch)
                .found());
    }

    private static void says(Object text, String words) {
        assertTrue(text.toString().contains(words), text::toString);
    }

    private void hasAll() {
        assertEquals(3, get(DNS).number("spec", "replicas"));
        assertEquals(ALL.limits(), resources().at("limits").texts());
        says(corefile(), "forward . 10.0.0.2\n");
        says(corefile(), "corp.example:53 {");
    }

    @Test
    void theDefinitionWins_whatItDropsGoesBack_andAllElseStaysTheUsers() {
        var plain = at("1.34.3");
        given(Built.fleet(plain));
        var own =
                "# ours\n.:53 {\n    log\n    forward . /etc/resolv.conf\n}\nown.example {\n    forward . 10.2.0.2\n}\n";
        patch(MAPS + "coredns", Doc.of(Map.of("data", Map.of("Corefile", own))).toString());
        patch(DNS, "{spec: {template: {spec: {containers: [{name: coredns, resources: {requests: {cpu: 250m}}}]}}}}");

        says(Converged.to(kha, with(plain, ALL)).diff(), "upstream is /etc/resolv.conf, expected 10.0.0.2");
        hasAll();
        patch(DNS, "{spec: {replicas: 5}}");
        says(kha.verify(with(plain, ALL)).findings(), "replicas is 5, expected 3");
        Converged.to(kha, with(plain, ALL));
        hasAll();

        Converged.to(kha, with(plain, Dns.defaults().replicas(3)));
        assertEquals(own, corefile());
        assertEquals(Yamls.read("{limits: {memory: '170Mi'}, requests: {cpu: '250m', memory: '70Mi'}}"), resources());
        Converged.to(kha, plain);
        assertEquals(2, get(DNS).number("spec", "replicas"));
        assertFalse(fleet.ask("GET", MAPS + "kha-dns", "", "").found());
        patch(DNS, "{spec: {replicas: 5}}");
        Converged.check(kha, plain);
    }

    @ParameterizedTest
    @CsvSource({"1.34.3, 1.35.2", "1.30.5, 1.31.14"})
    void anUpgradeKeepsThem(String from, String to) {
        given(Built.fleet(at(from)));
        Converged.to(kha, with(at(from), ALL));
        Converged.to(kha, with(at(to), ALL));
        hasAll();
    }

    @Test
    void theyAreUndoneThoughKubeadmWritesTheDeploymentAnew() {
        given(Built.fleet(at("1.30.5")));
        Converged.to(kha, with(at("1.30.5"), ALL));
        Converged.to(kha, at("1.31.14"));
        assertEquals(2, get(DNS).number("spec", "replicas"));
        assertFalse(corefile().contains("corp.example"));
    }

    @Test
    void aNewClusterFromBinariesHasThem_alsoWithAnotherImage() {
        var cluster =
                with(at("1.34.3"), ALL).with(c -> c.programs(Built.PROGRAMS).binaries(Binaries.units()));
        given(SimulatedFleet.of(cluster));
        Converged.to(kha, cluster);
        hasAll();
        Converged.to(kha, cluster.with(c -> c.binaries(Binaries.units().dnsImage("registry.example.org/coredns:2"))));
        hasAll();
    }

    @Test
    void aNewClusterWithoutServerSideApplyHasThem() {
        var cluster = with(at("1.15.12"), ALL);
        given(SimulatedFleet.of(cluster));
        Converged.to(kha, cluster);
        hasAll();
    }

    @Test
    void whatCannotBeSetIsRefusedByThePlan() {
        var plain = at("1.34.3");
        given(Built.fleet(plain));
        says(
                kha.plan(with(plain, Dns.defaults().requests(Map.of("memory", "200Mi"))))
                        .errors(),
                "would request 200Mi of memory, above their limit of 170Mi");
        patch(MAPS + "coredns", "{data: {Corefile: \".:53 {\\n}\\ncorp.example b.example {\\n}\\n\"}}");
        says(kha.plan(with(plain, ALL)).errors(), "has corp.example in one block with other zones");
        fleet.ask("POST", DEPLOYMENTS, "application/json", get(DNS).toString().replace("coredns", "kube-dns"));
        fleet.ask("DELETE", DNS, "", "");
        says(kha.plan(with(plain, ALL)).errors(), "the cluster runs kube-dns");
    }
}
