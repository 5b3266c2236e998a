package program;

import static io.kha.Kubeadm.Component.APISERVER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addons;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ConfigFile;
import io.kha.Diagnostic;
import io.kha.Dns;
import io.kha.Hardening;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Pool;
import io.kha.testing.SimulatedFleet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A plan warns of settings that a program has lost. The test is outside {@code io.kha}, whose own calls are not recorded. */
class LostSettingsTest {
    private static final String DROPPED = "the result of %s is in no cluster, so that setting may be lost";
    private static final String REPLACED = "%s has replaced the earlier entries of its list";

    private static Cluster cluster(Consumer<Cluster.Builder> settings) {
        return Cluster.of(
                "prod",
                c -> settings.accept(c.kubernetes("1.36.2").masters("10.0.0.1").network(Cni.bridge("10.244.0.0/16"))));
    }

    /** The plan's warnings that name a line of this file, without that place. */
    private static List<String> warnings(Cluster cluster) {
        try (var kha = Kha.over(SimulatedFleet.of(cluster))) {
            return kha.plan(cluster).diagnostics().stream()
                    .map(Diagnostic::what)
                    .filter(what -> what.contains(" at LostSettingsTest.java:"))
                    .map(what -> what.replaceFirst(" at LostSettingsTest.java:\\d+", ""))
                    .toList();
        }
    }

    @Test
    void aDroppedResultIsNamedWithItsPlace() {
        var kubeadm = Kubeadm.defaults();
        var _ = kubeadm.certSans("api.example.org");
        assertEquals(
                List.of(DROPPED.formatted("Kubeadm.certSans")),
                warnings(cluster(c -> c.kubeadm(kubeadm.bindPort(7443)))));
        assertEquals(
                List.of(), warnings(cluster(c -> c.kubeadm(Kubeadm.defaults()))), "other defaults know nothing of it");
    }

    @Test
    void alsoWithinAnotherSetting_andOnABuiltCluster() {
        var chart = Chart.of("db", "oci://example.org/db", "1.0.0");
        var _ = chart.namespace("db");
        var cluster = cluster(c -> c.addons(Addons.of(chart)));
        var _ = cluster.dns().replicas(3);
        assertEquals(
                List.of(DROPPED.formatted("Chart.namespace"), DROPPED.formatted("Dns.replicas")), warnings(cluster));
    }

    @Test
    void severalClustersMayShareABase() {
        var base = Kubeadm.defaults().bindPort(7443);
        var forProd = base.certSans("prod.example.org");
        var forStaging = base.certSans("staging.example.org");
        var plain = cluster(c -> c.kubeadm(base));
        var prod = cluster(c -> c.kubeadm(forProd).hardening(Hardening.cis()));
        var staging = cluster(c -> c.kubeadm(forStaging).ssh(s -> s.user("ops")));

        for (var each : List.of(plain, prod, staging, prod)) {
            assertEquals(List.of(), warnings(each));
        }
    }

    @Test
    void aDroppedModeOfAFileIsNamed() {
        var file = ConfigFile.text("a");
        var _ = file.mode("0600");
        assertEquals(
                List.of(DROPPED.formatted("ConfigFile.mode")),
                warnings(cluster(c -> c.system(s -> s.file("/etc/a.conf", file)))));
    }

    @Test
    void aReplacedSectionIsNamed_unlessNothingIsLostOrItWasResetFirst() {
        var cluster = cluster(c -> c.kubeadm(k -> k.certSans("a.example.org")));
        var other = Kubeadm.defaults().bindPort(7443);
        assertEquals(
                List.of("Builder.kubeadm has replaced the earlier settings of its section"),
                warnings(cluster.with(c -> c.kubeadm(other))));
        assertEquals(List.of(), warnings(cluster.with(c -> c.kubeadm(other.certSans("a.example.org")))));
        assertEquals(
                List.of(),
                warnings(cluster.with(c -> c.kubeadm(Kubeadm.defaults()).kubeadm(other))));
        assertEquals(
                List.of(),
                warnings(cluster.with(
                        c -> c.kubeadm(k -> k.certSans(new String[0]).bindPort(7443)))));
    }

    @Test
    void aRefusedFunctionNamesItsSetter_andLeavesNoWarning() {
        var cluster = cluster(_ -> {});
        var said = assertThrows(
                        IllegalArgumentException.class,
                        () -> cluster.with(c -> c.dns(d -> d.replicas(3)).kubeadm(k -> {
                            var _ = k.certSans("a.example.org");
                            return k.bindPort(7443);
                        })))
                .getMessage();
        assertTrue(said.matches(".* a setter \\(Kubeadm.certSans at LostSettingsTest.java:\\d+\\), .*"), said);
        assertEquals(List.of(), warnings(cluster.with(c -> c.addWorkers("10.0.0.2"))));
    }

    @Test
    void aReplacedListIsNamed() {
        var cluster = cluster(c -> {
            List.of("10.0.0.2", "10.0.0.3").forEach(c::workers);
            c.kubeadm(k ->
                    k.certSans("a.example.org").extraVolumes(APISERVER, List.of(new Kubeadm.Volume("/a", "/a", true))));
        });
        var changed = cluster.with(c -> c.kubeadm(k ->
                k.certSans("b.example.org").extraVolumes(APISERVER, List.of(new Kubeadm.Volume("/b", "/b", true)))));
        assertEquals(
                List.of(
                        REPLACED.formatted("Builder.workers"),
                        REPLACED.formatted("Kubeadm.certSans"),
                        REPLACED.formatted("Kubeadm.extraVolumes")),
                warnings(changed));
    }

    @Test
    void aListMayGrow_shrink_orBeEmptiedFirst_andANamedEntryMayChange() {
        var chart = Chart.of("db", "oci://example.org/db", "1.0.0");
        var pool = Pool.named("own").hosts("10.0.0.2");
        var cluster = cluster(c -> c.pools(pool)
                .addons(Addons.of(chart))
                .dns(_ -> Dns.defaults().upstream("10.0.0.53"))
                .kubeadm(k -> k.certSans("a.example.org", "b.example.org")));
        var changed = cluster.with(c -> c.pools(pool.labels(Map.of("tier", "web")))
                .addons(a -> a.replace(chart.version("2.0.0")))
                .dns(d -> d.upstream(new String[0]).upstream("10.0.0.54"))
                .kubeadm(k -> k.certSans("a.example.org").certSans("a.example.org", "c.example.org")));
        assertEquals(List.of(), warnings(changed));
    }
}
