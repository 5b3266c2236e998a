package io.kha.k8s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Etcd;
import io.kha.Finding;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Kubeadm;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Drift that kubeadm's files do not show, and renewals beside lost files. */
class HiddenDriftTest {
    private static final String APISERVER = HandEdit.manifest("kube-apiserver");
    private static final Cluster CLUSTER = Cluster.of(
            "prod",
            c -> InitLayout.set(c.kubernetes("1.34.3")
                    .masters(Host.of("m1", "10.0.0.1"), Host.of("m2", "10.0.0.2"), Host.of("m3", "10.0.0.3"))
                    .workers(Host.of("w1", "10.0.0.11"))));
    private static final Cluster SINGLE = CLUSTER.with(c -> c.masters(CLUSTER.host("m1")));

    private static List<Finding> drift(Kha kha, Cluster cluster) {
        return kha.verify(cluster).findings().stream()
                .filter(it -> it.check().equals("node/drift"))
                .toList();
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), () -> word + " is not in " + said));
    }

    @Test
    void encryptedValuesNeedTheirFlag() {
        var fleet = Built.fleet(SINGLE);
        var master = fleet.host("m1");
        var keys = "/etc/kubernetes/pki/keys.yaml";
        master.delete(APISERVER);
        master.write("/var/lib/etcd/member/snap/1.snap.db", "/registry/secrets/a/b k8s:enc:aescbc:v1:one:x");
        master.write(keys, """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources:
                - resources: [secrets]
                  providers: [{aescbc: {keys: [{name: one, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}, {identity: {}}]
                """);
        try (var kha = Built.kha(fleet)) {
            says(kha.plan(SINGLE).errors(), "could not read Secrets");
            Converged.to(
                    kha,
                    SINGLE.with(c -> c.kubeadm(k ->
                            k.extraArgs(Kubeadm.Component.APISERVER, Map.of("encryption-provider-config", keys)))));
        }
        says(master.text(APISERVER), keys);
    }

    @ParameterizedTest
    @CsvSource({
        "350, kube-scheduler, m1 m2 m3",
        "350, kube-apiserver, m1 m3",
        "400, etcd, m1 m2 m3",
        "350, pki/front-proxy-client.key, m1 m3",
        "350, scheduler.conf, m1 m3"
    })
    void aRenewalGoesAroundALostFile(int days, String lost, String renewed) {
        var fleet = Built.fleet(CLUSTER);
        var path = "/etc/kubernetes/pki/apiserver.crt";
        var names = List.of("m1", "m2", "m3");
        var before = names.stream().map(it -> fleet.host(it).text(path)).toList();
        fleet.advance(Duration.ofDays(days));
        fleet.host("m2").delete(lost.contains(".") ? "/etc/kubernetes/" + lost : HandEdit.manifest(lost));
        try (var kha = Built.kha(fleet)) {
            var plan = kha.renew(CLUSTER);
            assertEquals(
                    !lost.equals("kube-scheduler"), plan.problems().toString().contains("m2 lacks"));
            kha.apply(plan).orThrow();
            assertEquals(
                    renewed,
                    String.join(
                            " ",
                            names.stream()
                                    .filter(it ->
                                            !before.contains(fleet.host(it).text(path)))
                                    .toList()));
            Converged.to(kha, CLUSTER);
        }
    }

    @Test
    void oneApplyRepairsAnExpiredSingleMaster() {
        var fleet = Built.fleet(SINGLE);
        fleet.advance(Duration.ofDays(400));
        fleet.host("m1").delete(APISERVER);
        try (var kha = Built.kha(fleet)) {
            says(kha.renew(SINGLE).errors(), "even expired ones");
            Converged.to(kha, SINGLE);
        }
    }

    @Test
    void editsOfUnitsAreNamed() {
        var units = SINGLE.with(c -> c.binaries(Binaries.units())
                .etcd(Etcd.external().members(Host.of("e1", "10.0.0.21")))
                .programs(Built.PROGRAMS));
        var fleet = Built.fleet(units);
        var edited = Map.of("e1", "kha-etcd.service", "m1", "kube-apiserver.service", "w1", "kubelet.service");
        try (var kha = Built.kha(fleet)) {
            assertEquals(List.of(), drift(kha, units));
            assertEquals(List.of(), drift(kha, units.with(c -> c.kubernetes("1.35.0"))));
            edited.forEach((host, unit) -> {
                var path = "/etc/systemd/system/" + unit;
                fleet.host(host)
                        .write(path, fleet.host(host).text(path).replace("[Service]\n", "[Service]\nNice=-7\n"));
            });
            var words = edited.values().stream()
                    .map(unit -> unit + " differs in line")
                    .toArray(String[]::new);
            says(drift(kha, units), words);
            says(Converged.to(kha, units).problems(), words);
        }
    }

    @Test
    void overriddenFieldsOfTheKubeletAreNamed() {
        var fleet = Built.fleet(SINGLE);
        var worker = fleet.host("w1");
        worker.write(
                "/etc/default/kubelet",
                "KUBELET_EXTRA_ARGS=\"--max-pods=50 --kube-reserved=cpu=1 --config-dir=/etc/mine\"\n");
        worker.write(
                "/etc/mine/a.conf",
                "apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\npodPidsLimit: 900\n");
        fleet.crash(worker);
        fleet.boot(worker);
        var defined = SINGLE.with(c -> c.kubeadm(
                k -> k.kubelet(Map.of("maxPods", 60, "podPidsLimit", 800, "kubeReserved", Map.of("cpu", "1000m")))));
        try (var kha = Built.kha(fleet)) {
            var plan = kha.plan(defined);
            says(plan.problems(), "--max-pods overrides", "/etc/mine/a.conf overrides");
            kha.apply(plan).orThrow();
            var found = drift(kha, defined);
            assertEquals(2, found.size(), found::toString);
        }
    }
}
