package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Addons;
import io.kha.Binaries;
import io.kha.CertificateStatus;
import io.kha.Cluster;
import io.kha.Definition;
import io.kha.DefinitionFiles;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.InvalidClusterException;
import io.kha.KhaException;
import io.kha.Kubeadm;
import io.kha.Manifests;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.pki.Issuer;
import io.kha.internal.pki.LeafCheck;
import io.kha.testing.Fault;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A renewal gives a cluster new certificates and nothing else, whatever its definition has by now. */
class RenewalAloneTest extends WithSeededHosts {
    private static final String APISERVER = "/etc/kubernetes/pki/apiserver.crt";

    private void running(String layout) {
        running(c -> {
            c.pki(Yearly::certificates);
            switch (layout) {
                case "init" -> InitLayout.set(c.masters(m1, m2, m3));
                case "external" ->
                    c.masters(m1, m2)
                            .etcd(Etcd.external().members(m1, m2, w1))
                            .pki(p -> p.kubeletServingCertificates(true))
                            .kubeadm(k -> k.kubectlUsers("root"));
                default -> c.masters(m1, m2).binaries(Binaries.units()).programs(Built.PROGRAMS);
            }
        });
    }

    /** The hosts with a certificate that ends within a month. Kubelets of kubeadm renew their client certificates themselves. */
    private List<String> due() {
        var soon = fleet.clock().instant().plus(Duration.ofDays(30));
        return kha.certificates(cluster).stream()
                .filter(it -> it.end().isBefore(soon) && !it.file().contains("kubelet-client-current"))
                .map(CertificateStatus::host)
                .distinct()
                .toList();
    }

    private void renew(Cluster defined, String... absent) {
        var plan = kha.planRenewal(defined, Absent.hosts(absent));
        assertEquals(List.of(), plan.destroys());
        kha.apply(confirmed(Plan.read(defined, plan.toJson()))).orThrow();
        var again = kha.planRenewal(defined, Absent.hosts(absent));
        assertTrue(again.isUpToDate(), again::diff);
    }

    @ParameterizedTest
    @CsvSource({"init,350", "init,400", "external,350", "external,400", "binaries,350", "binaries,400"})
    @TakesTurns
    void noPendingEditTakesEffect(String layout, int days) {
        running(layout);
        var other = new Issuer(new SecureRandom(), () -> fleet.simulatedKey().orElseThrow())
                .authority("other", Duration.ofDays(9000), fleet.clock().instant());
        var edited = cluster.with(c -> c.kubernetes("1.36.2")
                .masters(m3, m2)
                .etcd(layout.equals("init") ? cluster.etcd() : Etcd.external().members(m2))
                .workers(List.of())
                .leaving(List.of(m1, w1))
                .pki(p ->
                        p.kubeletServingCertificates(layout.equals("init")).clusterCa(other.certificate(), other.key()))
                .system(s -> s.packages("no-such-package"))
                .addons(Addons.of(Manifests.of("map", "{apiVersion: v1, kind: ConfigMap, metadata: {name: map}}")))
                .kubeadm(k -> k.certSans("new.example.org")
                        .kubectlUsers("root")
                        .extraArgs(Kubeadm.Component.APISERVER, Map.of("v", "3"))));
        assertTrue(
                kha.planRenewal(edited).isUpToDate(),
                () -> kha.planRenewal(edited).diff());
        var names = LeafCheck.names(fleet.host("m2").text(APISERVER));
        fleet.advance(Duration.ofDays(days));
        assertFalse(due().isEmpty());

        renew(edited);

        assertEquals(List.of(), due());
        assertEquals(names, LeafCheck.names(fleet.host("m2").text(APISERVER)));
        assertEquals(
                layout.equals("external"),
                fleet.host("m2").file("/root/.kube/config").exists());
        assertEquals(1, kha.history(cluster).size());
        Converged.afterAnOutage(kha, fleet, cluster);
    }

    @ParameterizedTest
    @ValueSource(strings = {"init", "external", "binaries"})
    @TakesTurns
    void theNextNightEndsAnInterruptedOne(String layout) {
        running(layout);
        fleet.advance(Duration.ofDays(350));
        var failed = new HashSet<String>();
        fleet.failAlways(
                point -> point.host().equals("m1")
                        && point.op() != null
                        && point.op().changes()
                        && failed.add(point.op().describe()),
                Fault.exit(1, "stumbled"));
        var shown = new HashSet<String>();
        while (kha.apply(kha.planRenewal(cluster)) instanceof Outcome.Failed it) {
            assertTrue(it.toString().contains("stumbled"), it::toString);
            kha.status(cluster).unfinished().forEach(work -> shown.add(work.remedy()));
        }
        assertEquals(Set.of("apply the plan of kha.planRenewal(cluster)"), shown);
        assertEquals(List.of(), kha.status(cluster).unfinished());
        Converged.check(kha, cluster);
    }

    @Test
    void aHalfDoneUpgradeAndHostsThatAreAwayDoNotHoldItUp() {
        running("init");
        fleet.advance(Duration.ofDays(300));
        fleet.failAt(
                point -> point.host().equals("m2")
                        && point.op() != null
                        && point.op().describe().contains("kubeadm upgrade"),
                Fault.exit(1, "no room"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(planWith(c -> c.kubernetes("1.36.2"))));
        fleet.advance(Duration.ofDays(50));
        var edited = cluster.with(c -> c.kubernetes("1.36.2").outForRepair("m3"));
        fleet.crash(fleet.host("w1"));
        assertTrue(kha.planRenewal(edited).errors().toString().contains("planRenewal(cluster, Absent.hosts(\"w1\"))"));

        assertTrue(kha.planRenewal(edited, Absent.hosts("w1"))
                .postponed()
                .toString()
                .contains("out for repair: m3"));
        renew(edited, "w1", "m3");

        fleet.boot(fleet.host("w1"));
        assertEquals(List.of("m3"), due());
        var status = kha.status(cluster);
        assertEquals(Optional.of("v1.35.6"), status.host("m2").apiserverVersion());
        assertEquals(Optional.of(false), status.host("m3").cordoned());
    }

    @Test
    void anAbsentMemberOfEtcdDoesNotHoldUpTheOthers() {
        running("external");
        fleet.advance(Duration.ofDays(360));
        fleet.crash(fleet.host("m1"));
        renew(cluster, "m1");
        fleet.boot(fleet.host("m1"));
        assertEquals(List.of("m1"), due());
    }

    @Test
    void noLocalFileIsNeeded_andNoApplyTakesSuchADefinition() {
        running("init");
        var yaml = """
                programs: {folder: gone}
                images: {archives: [gone.tar]}
                addons:
                  helm: gone/helm
                  install:
                    - {name: shop, chart: ./gone/shop}
                    - {name: maps, manifests: gone/maps}
                """;
        var files = DefinitionFiles.of(write("base.yaml", Definition.toYaml(cluster)), write("more.yaml", yaml));
        assertThrows(InvalidClusterException.class, files::read);
        var defined = files.readForRenewal().with(c -> c.mastersRunPods(true));
        fleet.advance(Duration.ofDays(350));
        renew(defined);
        assertEquals(List.of(), due());
        var refused = assertThrows(KhaException.class, () -> kha.plan(defined));
        assertTrue(refused.toString().contains("read for a certificate renewal"), refused::toString);
    }

    @Test
    void etcdIsAwaitedWithTheEtcdctlOfItsHost() {
        running(c -> c.pki(Yearly::certificates).programs(InitLayout.WRITTEN.programs()));
        fleet.advance(Duration.ofDays(350));
        var plan = kha.planRenewal(cluster);
        assertFalse(fleet.host("m1").file("/usr/bin/etcdctl").exists());
        assertTrue(plan.diff().contains("etcd has a quorum"), plan::diff);
        renew(cluster);
    }

    @ParameterizedTest
    @ValueSource(ints = {350, 400})
    void kubeadmGetsTheCommandOfTheRunningVersion(int days) {
        running(c -> c.kubernetes("1.19.16"));
        fleet.advance(Duration.ofDays(days));
        var plan = kha.planRenewal(cluster.with(c -> c.kubernetes("1.20.15")));
        assertTrue(plan.diff().contains("kubeadm alpha certs renew"), plan::diff);
        kha.apply(plan).orThrow();
    }

    @Test
    void unitsAreAskedAtThePortsThatTheyHave() {
        running("binaries");
        given(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.SCHEDULER, Map.of("secure-port", "11259"))));
        fleet.advance(Duration.ofDays(350));
        var edited = cluster.with(c -> c.kubeadm(k -> k.kubelet(Map.of("healthzPort", 12248))
                .extraArgs(Kubeadm.Component.SCHEDULER, Map.of("secure-port", "12259"))));
        var plan = kha.planRenewal(edited);
        assertTrue(plan.toJson().contains(":11259"), plan::diff);
        renew(edited);
        assertEquals(List.of(), due());
    }

    @Test
    void aCertificateOfAnotherSubjectIsNotSigned() {
        running("binaries");
        var path = "/etc/kubernetes/pki/kubelet.crt";
        fleet.host("w1").write(path, fleet.host("m1").text(APISERVER));
        fleet.advance(Duration.ofDays(350));
        var signed = kha.planRenewal(cluster).steps().stream()
                .filter(step -> step.ops().stream().anyMatch(op -> op.with().containsValue(path)))
                .map(PlannedStep::host);
        assertEquals(List.of("m1", "m2"), signed.toList());
    }

    @Test
    void bareHostsAnotherClusterAndAWrongClockAreRefused() {
        assertTrue(kha.planRenewal(cluster).errors().toString().contains("no master has a control plane"));
        running("init");
        fleet.host("w1").write("/var/lib/kha/cluster", "stage\n");
        assertTrue(kha.planRenewal(cluster).errors().toString().contains("belongs to the cluster \"stage\""));
        var left = cluster.with(c -> c.workers(List.of()).leaving(List.of(w1)));
        assertTrue(kha.planRenewal(left).isUpToDate());
        fleet.host("m2").skew(Duration.ofHours(-1));
        assertTrue(kha.planRenewal(left).errors().toString().contains("clock"));
        cluster.masters().forEach(it -> fleet.host(it.name()).delete("/etc/kubernetes/pki/ca.key"));
        assertTrue(kha.planRenewal(left).errors().toString().contains("no master that answers has a control plane"));
    }

    @ParameterizedTest
    @CsvSource({"350", "400"})
    void aMasterWithAFullDiskHoldsUpNoOther(int days) {
        running("init");
        fleet.advance(Duration.ofDays(days));
        fleet.host("m1").fillDisk();

        var plan = Plan.read(cluster, kha.planRenewal(cluster).toJson());
        var outcome = kha.apply(confirmed(plan));

        assertInstanceOf(Outcome.Postponed.class, outcome, outcome::toString);
        assertTrue(outcome.toString().contains("m1 are not renewed, because its disk is full"), outcome::toString);
        assertEquals(List.of("m1"), due());
        assertTrue(kha.status(cluster).apiVersion().isPresent());
        fleet.host("m1").freeDisk();
        renew(cluster);
        assertEquals(List.of(), due());
    }

    @ParameterizedTest
    @CsvSource({
        "init, cannot be renamed",
        "init, bindPort",
        "init, already a master",
        "init, etcd is stacked",
        "external, etcd is external",
        "binaries, set up without kubeadm"
    })
    void aDefinitionThatMistakesTheNodesIsRefused(String layout, String words) {
        var ofKubeadm = cluster;
        running(layout);
        fleet.advance(Duration.ofDays(400));
        var edited = switch (words) {
            case "cannot be renamed" -> cluster.with(c -> c.workers(Host.of("w9", w1.address())));
            case "bindPort" -> cluster.with(c -> c.kubeadm(k -> k.bindPort(6543)));
            case "already a master" -> cluster.with(c -> c.masters(m1).workers(m2, m3, w1));
            case "etcd is stacked" -> cluster.with(c -> c.etcd(Etcd.external()));
            case "etcd is external" -> cluster.with(c -> c.masters(m1, m2, m3).etcd(Etcd.stacked()));
            default -> ofKubeadm.with(c -> c.masters(m1, m2, m3));
        };
        var plan = kha.planRenewal(edited);
        assertTrue(plan.errors().toString().contains(words), plan::diff);
    }
}
