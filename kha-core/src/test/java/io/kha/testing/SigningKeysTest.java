package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.Programs;
import io.kha.fixtures.SigningKey;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys that sign packages expire: plans and verify say so in time, and a renewed key reaches the hosts. */
class SigningKeysTest {
    private static final String NAME = "ip-10-0-0-1";
    private static final String CHECK = "packages/keys";
    private static final String ROCKY = "ID=rocky\nID_LIKE=\"rhel centos fedora\"\nVERSION_ID=10.0\n";

    private static Cluster cluster(SigningKey key) {
        return Cluster.of(
                "prod",
                c -> c.kubernetes("1.36.2")
                        .masters("10.0.0.1")
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(Programs.apt(a -> a.key(key.text()))));
    }

    private static List<Diagnostic> problems(Lab lab) {
        return lab.plan().problems().stream()
                .filter(p -> p.what().contains("signing key"))
                .toList();
    }

    private static void one(List<?> said, String... fragments) {
        assertEquals(1, said.size(), said::toString);
        for (var fragment : fragments) {
            assertTrue(said.getFirst().toString().contains(fragment), said::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ID=debian\nVERSION_ID=12\n", ROCKY})
    void aHostThatNeedsPackagesIsRefusedOnceTheKeyHasExpired(String release) {
        var lab = new Lab(cluster(SigningKey.EXPIRED));
        lab.fleet.host(NAME).write("/etc/os-release", release);
        lab.fleet.host(NAME).install("etcd", "*");
        one(lab.plan().errors(), "programs.apt.key expired on 2026-01-01", "v1.38/deb/Release.key");
    }

    @Test
    void anOldDefinitionDoesNotReplaceAKeyWithOneThatHasExpired() {
        var lab = new Lab(cluster(SigningKey.EXPIRING));
        try (var kha = lab.kha()) {
            kha.apply(kha.plan(lab.cluster)).orThrow();
            var plan = kha.plan(cluster(SigningKey.EXPIRED));
            assertTrue(plan.isUpToDate(), plan::diff);
            assertTrue(plan.problems().toString().contains("programs.apt.key expired"), plan::diff);
        }
    }

    @Test
    void aHostWhoseRpmIgnoresTheExpiryGetsOnlyTheWarning() {
        var lab = new Lab(cluster(SigningKey.EXPIRED));
        lab.fleet.host(NAME).write("/etc/os-release", ROCKY.replace("10.0", "9.6"));
        lab.fleet.host(NAME).install("etcd", "*");
        one(problems(lab), "programs.apt.key expired on 2026-01-01");
        assertEquals(List.of(), lab.plan().errors());
    }

    @Test
    void aRunningClusterIsWarnedKeptAndGivenTheRenewedKey() {
        var lab = new Lab(cluster(SigningKey.EXPIRING));
        one(problems(lab), "programs.apt.key expires on 2026-02-01");
        lab.apply().orThrow();
        one(lab.findings(CHECK), "WARNING", "programs.apt.key expires on 2026-02-01");

        lab.fleet.advance(Duration.ofDays(20));
        assertTrue(lab.plan().isUpToDate(), "no package is needed");
        one(problems(lab), "programs.apt.key expired on 2026-02-01");
        var upgrade = new Lab(lab.cluster.with(c -> c.kubernetes("1.36.3")), lab.fleet);
        assertTrue(upgrade.plan().errors().toString().contains("programs.apt.key expired"));

        var renewed = new Lab(cluster(SigningKey.RENEWED), lab.fleet);
        one(renewed.findings(CHECK), NAME, "/etc/apt/keyrings/kha-kubernetes.asc expired", "apply a plan");
        assertEquals(List.of(), problems(renewed));
        assertEquals(1, renewed.apply().orThrow().changes());
        renewed.isDone();
    }

    @Test
    void rpmsCopyIsRenewedToo() {
        var lab = new Lab(cluster(SigningKey.RENEWED));
        var path = "/etc/pki/rpm-gpg/kha-kubernetes.asc";
        lab.fleet.host(NAME).write("/etc/os-release", ROCKY);
        lab.fleet.host(NAME).write(path, SigningKey.EXPIRING.text());
        one(lab.findings(CHECK), path + " expires on 2026-02-01", "apply a plan");
        assertTrue(lab.plan().diff().contains("write " + path));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/etc/apt/keyrings/kubernetes-apt-keyring.gpg", "/usr/share/keyrings/k8s.gpg"})
    void whereAHostHasItsOwnEntryThatKeyCounts(String path) {
        var lab = new Lab(cluster(SigningKey.RENEWED));
        var host = lab.fleet.host(NAME);
        var entry = "/etc/apt/sources.list.d/kubernetes.list";
        host.write(entry, "deb [signed-by=" + path + "] https://pkgs.k8s.io/core:/stable:/v1.36/deb/ /\n");
        lab.fleet.changing(() -> host.parts().files.write(path, "0644", "root:root", SigningKey.EXPIRED.binary()));
        one(lab.plan().errors(), path + " expired on 2026-01-01", entry);
        one(lab.findings(CHECK), NAME, path + " expired on 2026-01-01");

        host.delete(entry); // the remedy
        assertEquals(List.of(), problems(lab));
    }

    @Test
    void theKeysOfFurtherRepositoriesAreWatched() {
        var inline = "Types: deb\nURIs: https://a.example.org\nSuites: /\nSigned-By:\n "
                + SigningKey.EXPIRING.text().strip().replace("\n\n", "\n.\n").replace("\n", "\n ") + "\n";
        var lab = new Lab(cluster(SigningKey.LASTING)
                .with(c -> c.system(s -> s.repository("a.sources", inline)
                        .repository("b.list", "deb [signed-by=/etc/b.asc] https://b.example.org /\n")
                        .repository("c.repo", "[c]\nbaseurl=https://c.example.org\ngpgkey=file:///etc/c.asc\n"))));
        lab.fleet.host(NAME).write("/etc/b.asc", SigningKey.EXPIRED.text());
        lab.fleet.host(NAME).write("/etc/c.asc", SigningKey.EXPIRING.text());
        for (var said : List.of(problems(lab), lab.findings(CHECK))) {
            assertEquals(3, said.size(), said::toString);
            one(said.subList(0, 1), "system.repositories.a.sources expires");
            one(said.subList(1, 2), NAME, "/etc/b.asc expired");
            one(said.subList(2, 3), NAME, "/etc/c.asc expires");
        }
    }
}
