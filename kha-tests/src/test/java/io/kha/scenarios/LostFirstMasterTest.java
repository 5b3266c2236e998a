package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static io.kha.scenarios.CrossingSite.host;
import static io.kha.scenarios.CrossingSite.named;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Backup;
import io.kha.ConfigFile;
import io.kha.Hardening;
import io.kha.Images;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Kubeadm.Component;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Secret;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.testing.Fault;
import io.kha.transport.Op;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first master goes away before or during the first change of settings. */
class LostFirstMasterTest {
    private static final String APISERVER = "/etc/kubernetes/manifests/kube-apiserver.yaml";
    private static final String KUBELET = "/var/lib/kubelet/config.yaml";
    private static final String LOGIN_CA = "/etc/ssl/certs/login.pem";

    @TempDir
    Path folder;

    /** A cluster that was built with settings, so that no node has notes of them. */
    private static CrossingSite configured() {
        var layout = CrossingOperation.SETTINGS.home();
        var plain = CrossingSite.bare(layout)
                .definition
                .with(c -> c.masters(named("m1 m2 m4"))
                        .workers(named("w1"))
                        .kubeadm(k -> k.encryptionKeys(Secret.of("A".repeat(43) + "="))));
        var built = plain.with(c -> c.hardening(Hardening.cis())
                .system(s -> s.file(LOGIN_CA, ConfigFile.text("a")))
                .images(i -> i.mirror("registry.k8s.io", "https://mirror.example"))
                .etcd(plain.etcd().extraArgs(Map.of("max-snapshots", "7")))
                .kubeadm(k -> k.extraArgs(Component.APISERVER, Map.of("oidc-ca-file", LOGIN_CA))
                        .extraVolumes(Component.APISERVER, List.of(new Kubeadm.Volume("/a", "/extra", true)))
                        .certSans("api.example.org")));
        var site = new CrossingSite(layout, Built.fleet(built, named("m1 m2 m4 m5 m6 w1")), built);
        site.former = plain;
        return site;
    }

    private static void interrupt(CrossingSite site, Kha kha, String host, String note) {
        site.fleet.failAlways(
                point -> point.host().equals(host)
                        && point.op() instanceof Op.WriteFile file
                        && file.path().equals(Notes.SETTINGS + note),
                Fault.exit(1, "interrupted"));
        assertInstanceOf(
                Outcome.Failed.class,
                kha.apply(confirmed(kha.plan(site.definition).orThrow())));
        site.fleet.clearFailures();
    }

    private static void lacks(String text, String unwanted) {
        assertEquals(-1, text.indexOf(unwanted), () -> unwanted + " in " + text);
    }

    @Test
    @TakesTurns
    void removalsReachTheOtherMasters_alsoInAnOlderCluster() {
        var site = configured();
        Built.withoutInitCopies(site.fleet);
        site.edit(c -> c.kubeadm(site.former.kubeadm()));
        try (var kha = Built.kha(site.fleet)) {
            interrupt(site, kha, "m1", "apiserver");
            site.lose(host("m1"));
            site.leave(named("m1"));
            site.keepMasters(named("m5"));
            site.edit(c -> c.etcd(site.former.etcd()));
            var plan = kha.plan(site.definition);
            assertTrue(plan.diff().contains("certificate-names (api.example.org)"), plan::diff);
            assertInstanceOf(Outcome.Postponed.class, kha.apply(plan)); // etcd restarts once it has three members
            kha.apply(kha.plan(site.definition)).orThrow();
        }
        var master = site.fleet.host("m2");
        lacks(master.text(APISERVER), "oidc-ca-file");
        lacks(master.text(APISERVER), "/extra");
        lacks(master.text("/etc/kubernetes/manifests/etcd.yaml"), "max-snapshots");
        assertTrue(site.fleet.host("m5").text(Names.INIT_COPY).contains("oidc-ca-file"));
    }

    @Test
    void anEmptyPlanGivesAnOlderClusterItsCopies() {
        var site = configured();
        Built.withoutInitCopies(site.fleet);
        try (var kha = Built.kha(site.fleet)) {
            var plan = kha.plan(site.definition);
            assertTrue(plan.isUpToDate(), plan::diff);
            kha.apply(plan).orThrow();
            assertEquals(new Outcome.Applied(0, 0), kha.apply(kha.plan(site.definition)));
        }
        assertEquals(
                site.fleet.host("m1").text(Names.INIT_DOCUMENT),
                site.fleet.host("m2").text(Names.INIT_COPY));
    }

    @Test
    void aSavedPlanResumesAfterItsRunMadeTheCopies() {
        var site = configured();
        Built.withoutInitCopies(site.fleet);
        site.edit(c -> c.kubeadm(site.former.kubeadm()).etcd(site.former.etcd()));
        try (var kha = Built.kha(site.fleet)) {
            var saved = kha.plan(site.definition).toJson();
            interrupt(site, kha, "m1", "apiserver");
            assertTrue(site.fleet.host("m2").file(Names.INIT_COPY).exists());
            kha.apply(Plan.read(site.definition, saved)).orThrow();
        }
    }

    @Test
    void aFailedCopyLeavesTheHistoryWritten_andTheNextApplyMakesIt() {
        var site = configured();
        var master = site.fleet.host("m2");
        List.of(Names.INIT_COPY, Notes.HISTORY).forEach(master::delete);
        site.fleet.failAlways(
                point -> point.op() instanceof Op.WriteFile file && file.path().equals(Names.INIT_COPY),
                Fault.exit(1, "no room"));
        try (var kha = Built.kha(site.fleet)) {
            kha.apply(kha.plan(site.definition)).orThrow();
            assertTrue(master.file(Notes.HISTORY).exists());
            site.fleet.clearFailures();
            kha.apply(kha.plan(site.definition)).orThrow();
        }
        assertEquals("0600", master.file(Names.INIT_COPY).mode());
        lacks(master.text(Names.INIT_COPY), "A".repeat(43));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void settingsArePostponedWhileItIsAbsent(boolean older) {
        var site = CrossingSite.running(CrossingOperation.SETTINGS.home());
        if (older) {
            Built.withoutInitCopies(site.fleet);
        }
        site.switchOff(host("m1"));
        try (var kha = Built.kha(site.fleet)) {
            lacks(kha.plan(site.definition, Absent.hosts("m1")).postponed().toString(), "a change of settings");
            site.edit(c -> c.kubeadm(k -> k.extraArgs(Component.SCHEDULER, Map.of("v", "2"))));
            var plan = kha.plan(site.definition, Absent.hosts("m1")).orThrow();
            assertTrue(plan.postponed().toString().contains("a change of settings"), plan::summary);
        }
    }

    @Test
    void oneApplyDrainsForANewPolicy() {
        var site = CrossingSite.running(CrossingOperation.KUBELET_STATE.home());
        CrossingOperation.KUBELET_STATE.prepare(site);
        site.fleet.host("m1").delete(Names.INIT_DOCUMENT);
        site.run(CrossingCommand.APPLY);
        assertTrue(site.fleet.host("w2").text(KUBELET).contains("cpuManagerPolicy"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"policy", "file", "registry"})
    @TakesTurns
    void aRestoreKnowsTheFormerSettings(String edit) {
        var site = configured();
        try (var kha = Built.kha(site.fleet)) {
            var backup = Backup.at(folder.resolve("backup"));
            kha.backup(site.definition, backup);
            switch (edit) {
                case "policy" -> {
                    site.definition = site.former;
                    CrossingOperation.KUBELET_STATE.prepare(site);
                }
                case "file" -> site.edit(c -> c.system(site.former.system()).kubeadm(site.former.kubeadm()));
                default -> site.edit(c -> c.images(Images.pulled().repository("new.example/k8s")));
            }
            named("m1 m2").forEach(site::lose);
            site.edit(c -> c.masters(named("m4 m5 m6")));
            kha.apply(kha.planRestore(site.definition, backup)).orThrow();
        }
        lacks(site.fleet.host("m5").text(APISERVER), edit.equals("registry") ? "registry.k8s.io" : LOGIN_CA);
    }

    @ParameterizedTest
    @CsvSource({
        "ENDPOINT, m1, certificate-names, m3, /etc/kubernetes/admin.conf, 10.0.0.81",
        "ENDPOINT, m3, endpoint, w2, /etc/kubernetes/kubelet.conf, 10.0.0.81",
        "ENCRYPTION, m1, apiserver, m3, /etc/kubernetes/manifests/kube-apiserver.yaml, kha-encryption.yaml",
        "SETTINGS, m1, kubelet, w2, /var/lib/kubelet/config.yaml, maxPods: 50"
    })
    @TakesTurns
    void theChangeReachesTheOtherNodes(
            CrossingOperation operation, String stoppedOn, String note, String node, String path, String value) {
        for (boolean older : List.of(false, true)) {
            var text = finishedWithoutIt(operation, stoppedOn, note, older)
                    .fleet
                    .host(node)
                    .text(path);
            assertTrue(text.contains(value), node + " lacks " + value + (older ? " in an older cluster" : ""));
        }
    }

    private static CrossingSite finishedWithoutIt(
            CrossingOperation operation, String stoppedOn, String note, boolean older) {
        var site = operation == CrossingOperation.ENCRYPTION
                ? CrossingSite.withoutDefaults(operation.home())
                : CrossingSite.running(operation.home());
        operation.prepare(site);
        try (var kha = Built.kha(site.fleet)) {
            interrupt(site, kha, stoppedOn, note);
            if (older) {
                Built.withoutInitCopies(site.fleet);
            }

            site.repair(named("m1"));
            var where = older ? "outForRepair" : "endpoint";
            kha.plan(site.definition).errors().forEach(it -> assertEquals(where, it.where(), it::toString));

            site.lose(host("m1"));
            site.leave(named("m1"));
            kha.apply(kha.plan(site.definition)).orThrow();
            assertTrue(kha.plan(site.definition).isUpToDate());
        }
        return site;
    }
}
