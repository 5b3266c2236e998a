package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.node.KubernetesFiles;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.util.JsonTrees;
import io.kha.testing.SimulatedFleet;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ArrayNode;

/** Drift that kubeadm's files do not show, and renewals beside lost files. */
class HiddenDriftTest {
    private static final String APISERVER = HandEdit.manifest("kube-apiserver");
    private static final Cluster CLUSTER = Cluster.of(
            "prod",
            c -> InitLayout.set(c.kubernetes("1.34.3")
                    .pki(Yearly::certificates)
                    .masters(Host.of("m1", "10.0.0.1"), Host.of("m2", "10.0.0.2"), Host.of("m3", "10.0.0.3"))
                    .workers(Host.of("w1", "10.0.0.11"))));
    private static final Cluster SINGLE = CLUSTER.with(c -> c.masters(CLUSTER.host("m1")));

    private static List<Diagnostic> drift(Kha kha, Cluster cluster) {
        return kha.verify(cluster).findings().stream()
                .filter(it -> it.check().equals("node/drift"))
                .toList();
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), () -> word + " is not in " + said));
    }

    @Test
    void encryptedValuesNeedTheirFlag() {
        var fleet = Built.withoutDefaults(SINGLE);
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
    @ValueSource(booleans = {true, false})
    @TakesTurns
    void anUnfinishedChangeKeepsTheKeysOfSecrets(boolean apiRuns) {
        var fleet = Built.withoutDefaults(SINGLE);
        var master = fleet.host("m1");
        var keys = "/srv/keys/k.yaml";
        master.write(keys, "resources: [{resources: [secrets], providers: [{identity: {}}]}]");
        master.write(Unfinished.of(SettingGroup.APISERVER).read().path(), "");
        for (var edit : List.of(
                HandEdit.flag("kube-apiserver", "encryption-provider-config", keys),
                HandEdit.volume("kube-apiserver", "/srv/keys"))) {
            new HandEdit("m1", APISERVER, "", "", edit.pattern(), edit.replacement()).make(fleet);
        }
        if (!apiRuns) {
            new HandEdit("m1", APISERVER, "", "", ":2379", ":1").make(fleet);
        }
        var program = Kubeadm.Component.APISERVER;
        var flagged =
                SINGLE.with(c -> c.kubeadm(k -> k.extraArgs(program, Map.of("encryption-provider-config", keys))));
        try (var kha = Built.kha(fleet)) {
            says(kha.plan(flagged).errors(), "Secrets unreadable", "extraVolumes");
            var above = List.of(new Kubeadm.Volume("/srv", "/srv", true));
            Converged.to(kha, flagged.with(c -> c.kubeadm(k -> k.extraVolumes(program, above))));
        }
    }

    @Test
    void aCopiedManifestAndBrokenYamlAreNamed() {
        var fleet = Built.fleet(CLUSTER);
        fleet.host("m2").write(APISERVER, fleet.host("m1").text(APISERVER));
        new HandEdit("w1", HandEdit.CONFIG, "", "", "\\z", " maxPods: [200\n").make(fleet);
        try (var kha = Built.kha(fleet)) {
            says(drift(kha, CLUSTER), "has the address of m1 in --advertise-address", "config.yaml is not valid YAML");
            says(kha.plan(CLUSTER).errors(), APISERVER + " has the address of m1");
            fleet.host("m2").delete(APISERVER);
            fleet.host("w1").delete(HandEdit.CONFIG);
            Converged.to(kha, CLUSTER);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "350, kube-scheduler, m1 m2 m3",
        "350, kube-apiserver, m1 m3",
        "400, etcd, m1 m2 m3",
        "350, pki/front-proxy-client.key, m1 m3",
        "350, scheduler.conf, m1 m3"
    })
    @TakesTurns
    void aRenewalGoesAroundALostFile(int days, String lost, String renewed) {
        var fleet = Built.fleet(CLUSTER);
        var path = "/etc/kubernetes/pki/apiserver.crt";
        var names = List.of("m1", "m2", "m3");
        var before = names.stream().map(it -> fleet.host(it).text(path)).toList();
        fleet.advance(Duration.ofDays(days));
        fleet.host("m2").delete(lost.contains(".") ? "/etc/kubernetes/" + lost : HandEdit.manifest(lost));
        try (var kha = Built.kha(fleet)) {
            var plan = kha.planRenewal(CLUSTER);
            assertEquals(
                    !lost.equals("kube-scheduler"), plan.problems().toString().contains("m2 lacks"));
            assertEquals(
                    lost.equals("kube-scheduler") ? List.of() : List.of(ErrorCode.POSTPONED),
                    kha.apply(plan).diagnostics().stream().map(Diagnostic::code).toList());
            assertEquals(
                    renewed,
                    String.join(
                            " ",
                            names.stream()
                                    .filter(it ->
                                            !before.contains(fleet.host(it).text(path)))
                                    .toList()));
            kha.apply(kha.plan(CLUSTER)).orThrow();
            Converged.afterAnOutage(kha, fleet, CLUSTER);
        }
    }

    @Test
    @TakesTurns
    void aKubeletDoesNotStartWithBrokenYaml() {
        var fleet = Built.fleet(CLUSTER);
        var master = fleet.host("m1");
        new HandEdit("m1", HandEdit.CONFIG, "", "", "\\z", " maxPods: [200\n").make(fleet);
        fleet.crash(master);
        fleet.boot(master);
        assertFalse(master.unit("kubelet.service").isActive());
        fleet.host("w1").delete(HandEdit.CONFIG);
        try (var kha = Built.kha(fleet)) {
            says(kha.verify(CLUSTER), "cause: m1: " + HandEdit.CONFIG + " is not valid YAML");
            var plan = kha.plan(CLUSTER);
            says(plan.problems(), "config.yaml is not valid YAML");
            var diff = plan.diff();
            says(diff, "KubeletConfiguration");
            assertFalse(diff.contains("[200"), "w1 gets the file of another node");
            master.delete(HandEdit.CONFIG);
            kha.apply(confirmed(kha.plan(CLUSTER))).orThrow();
            assertTrue(kha.plan(CLUSTER).isUpToDate());
            // The reboot has moved a DNS pod.
            assertEquals(
                    List.of("dns/pods"),
                    kha.verify(CLUSTER).findings().stream()
                            .map(Diagnostic::check)
                            .toList());
        }
    }

    @Test
    void aStrayManifestOfEtcdIsNamed() {
        var external = SINGLE.with(c -> c.etcd(Etcd.external()));
        var fleet = Built.fleet(external);
        fleet.host("m1").write(HandEdit.manifest("etcd"), "");
        try (var kha = Built.kha(fleet)) {
            says(kha.plan(external).errors().getFirst(), "etcd.yaml defines no etcd", "delete the file");
        }
    }

    @Test
    void anUpgradeNamesALostConfigFirst() {
        var fleet = Built.fleet(SINGLE);
        fleet.host("w1").delete(HandEdit.CONFIG);
        try (var kha = Built.kha(fleet)) {
            says(
                    kha.plan(SINGLE.with(c -> c.kubernetes("1.35.0"))).errors().getFirst(),
                    "w1 lacks " + HandEdit.CONFIG,
                    "1.34.3");
        }
    }

    @Test
    @TakesTurns
    void adviceTellsOfOtherValues() {
        var fleet = Built.fleet(CLUSTER);
        Map.of("m1", "3h", "m2", "4h").forEach((host, value) -> {
            var edit = HandEdit.flag("kube-apiserver", "event-ttl", value);
            new HandEdit(host, APISERVER, "", "", edit.pattern(), edit.replacement()).make(fleet);
        });
        new HandEdit("w1", HandEdit.CONFIG, "", "", "\\z", "maxPods: 20\npodpidslimit: 9\n").make(fleet);
        var merged =
                CLUSTER.with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("event-ttl", "4h"))
                        .kubelet(Map.of("maxPods", 150))));
        try (var kha = Built.kha(fleet)) {
            says(drift(kha, CLUSTER), "was set on m1, so", "was set on m2, so", "no setting of the definition");
            says(kha.plan(CLUSTER.with(c -> c.kubernetes("1.35.0"))).destroys(), "was set on m1, so");
            says(kha.plan(merged).destroys(), "the definition has \"4h\"", "the definition has 150");
        }
    }

    @ParameterizedTest
    @CsvSource({"kube-apiserver, 1.33.1", "etcd, 3.4.1"})
    void anOlderCopyIsNotMovedBack(String pod, String version) {
        var fleet = Built.fleet(CLUSTER);
        var master = fleet.host("m2");
        var path = HandEdit.manifest(pod);
        // The simulated kubeadm gives etcd no image.
        var image = HandEdit.field("etcd", "", "", "image: registry.k8s.io/etcd:3.6.5-0");
        CLUSTER.masters()
                .forEach(it -> new HandEdit(it.name(), image.path(), "", "", image.pattern(), image.replacement())
                        .make(fleet));
        master.write(
                "/root/" + pod + ".yaml.bak",
                master.text(path).replaceFirst("(" + pod + ":v?)[\\d.]+", "$1" + version));
        master.delete(path);
        try (var kha = Built.kha(fleet)) {
            says(drift(kha, CLUSTER), "would downgrade", "to " + version);
            says(kha.plan(CLUSTER).errors(), "would downgrade");
        }
    }

    @Test
    @TakesTurns
    void settingsReachApiserversThatAreAllDown() {
        var fleet = Built.fleet(CLUSTER);
        CLUSTER.masters().forEach(it -> new HandEdit(it.name(), APISERVER, "", "", ":2379", ":1").make(fleet));
        var corrected = CLUSTER.with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("v", "3"))));
        try (var kha = Built.kha(fleet)) {
            says(kha.verify(CLUSTER), "DOWN");
            Converged.stumblingEverywhere(kha, fleet, kha.plan(corrected), _ -> true);
            Converged.check(kha, corrected);
        }
    }

    @Test
    @TakesTurns
    void oneApplyRepairsAnExpiredSingleMaster() {
        var fleet = Built.fleet(SINGLE);
        fleet.advance(Duration.ofDays(400));
        fleet.host("m1").delete(APISERVER);
        try (var kha = Built.kha(fleet)) {
            says(kha.planRenewal(SINGLE).errors(), "even expired ones");
            kha.apply(kha.plan(SINGLE)).orThrow();
            Converged.afterAnOutage(kha, fleet, SINGLE);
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
            var changed = units.with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("v", "3"))
                    .extraArgs(Kubeadm.Component.SCHEDULER, Map.of("v", "3"))
                    .kubelet(Map.of("maxPods", 60))));
            says(kha.plan(changed).problems(), words);
            assertEquals(drift(kha, units), drift(kha, changed));
            says(Converged.to(kha, units).problems(), words);
        }
    }

    @Test
    void theFilesOfAStepThatARecipeLacksAreNotCompared() {
        var fleet = Built.fleet(SINGLE);
        var path = "/etc/systemd/system/kubelet.service";
        fleet.host("w1").write(path, "# mine\n" + fleet.host("w1").text(path));
        try (var kha = Built.kha(fleet);
                var own = Kha.over(fleet, o -> o.recipe(kha.recipe().without(new KubernetesFiles().id())))) {
            says(drift(kha, SINGLE), path);
            assertEquals(List.of(), drift(own, SINGLE));
        }
    }

    @Test
    void onlyAFolderOfAnEarlierReleaseGetsItsMissingPair(@TempDir Path folder) throws IOException {
        var fleet = SimulatedFleet.keptIn(folder, SINGLE);
        try (var kha = Built.kha(fleet)) {
            kha.apply(confirmed(kha.plan(SINGLE))).orThrow();
            Stream.of("crt", "key")
                    .forEach(end -> fleet.host("m1").delete("/etc/kubernetes/pki/etcd/healthcheck-client." + end));
        }
        try (var kha = Built.kha(SimulatedFleet.keptIn(folder, SINGLE))) {
            says(kha.plan(SINGLE).diff(), "healthcheck-client");
        }
        var file = folder.resolve("simulated-hosts.json.gz");
        try (var in = new GZIPInputStream(new ByteArrayInputStream(Files.readAllBytes(file)));
                var out = new GZIPOutputStream(Files.newOutputStream(file))) {
            var document = JsonTrees.JSON.readTree(in);
            var shared = (ArrayNode) document.at("/fleets/0/shared");
            while (shared.size() > 4) { // earlier releases stored neither a revision nor the tokens of pods
                shared.remove(4);
            }
            JsonTrees.JSON.writeValue(out, document);
        }
        try (var kha = Built.kha(SimulatedFleet.keptIn(folder, SINGLE))) {
            assertEquals(List.of(), drift(kha, SINGLE));
            assertTrue(kha.plan(SINGLE).isUpToDate());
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
            kha.apply(confirmed(plan)).orThrow();
            var found = drift(kha, defined);
            assertEquals(2, found.size(), found::toString);
        }
    }
}
