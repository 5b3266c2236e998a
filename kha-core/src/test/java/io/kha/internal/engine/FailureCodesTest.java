package io.kha.internal.engine;

import static io.kha.internal.engine.Bench.*;
import static org.junit.jupiter.api.Assertions.*;

import io.kha.Outcome;
import io.kha.internal.recipe.base.Distribution;
import io.kha.step.Decision;
import io.kha.testing.Fault;
import io.kha.transport.Op;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureCodesTest {
    @Test
    void anUnknownPackageBesideAFailedRepositoryHasTwoCauses() {
        var bench = new Bench();
        var said = "W: Failed to fetch a  Could not resolve 'a'\nE: Unable to locate package x";
        bench.fleet.failAt(point -> point.is(Op.Install.class), Fault.exit(100, said));
        var step = step(
                "fails",
                List.of(),
                (seen, _) -> Decision.change("due", Distribution.of(seen).install(List.of("x"))));
        try (var kha = bench.kha(on("m1", step))) {
            var remedy = assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(bench.cluster)))
                    .failure()
                    .remedy();
            assertTrue(remedy.contains("DNS servers; or correct the package's name"), remedy);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            apt-get    | host-busy        | package manager | E: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 7
            apt-mark   | host-busy        | package manager | ~dpkg: error: dpkg frontend lock was locked by another process\nE: Sub-process dpkg --set-selections returned an error code (2)~
            dnf        | host-busy        | package manager | Waiting for process with pid 812 to finish.
            apt-get    | dns-failed       | DNS servers     | Temporary failure resolving 'deb.example.org'
            apt-get    | download-failed  | has recovered   | E: Failed to fetch http://deb.example.org/a.deb  503  Service Unavailable
            apt-get    | disk-full        | free space      | E: You don't have enough free space in /var/cache/apt/archives/.
            pull-image | download-failed  | has recovered   | unexpected status from HEAD request: 502 Bad Gateway
            pull-image | download-failed  | rate limit      | 429 Too Many Requests
            pull-image | download-failed  | can reach       | Head "https://r.example.org/v2/a": dial tcp 192.0.2.1:443: i/o timeout
            pull-image | dns-failed       | DNS servers     | dial tcp: lookup r.example.org on 127.0.0.53:53: server misbehaving
            pull-image | download-refused | name and tag    | failed to resolve reference "r.example.org/a:503": not found
            pull-image | disk-full        | free space      | write /var/lib/containerd/a: no space left on device
            dnf        | download-failed  | can reach       | Curl error (28): Timeout was reached for https://rpm.example.org/repomd.xml
            dnf        | dns-failed       | DNS servers     | Curl error (6): Couldn't resolve host name for https://rpm.example.org
            apt-get    | operation-failed | shown above     | ~W: Failed to fetch a  Could not resolve 'a'\nE: Sub-process /usr/bin/dpkg returned an error code (1)~
            bash       | operation-failed | shown above     | kube-apiserver does not work: dial tcp: lookup oidc.example.org: no such host
            kubeadm    | operation-failed | shown above     | the health check got 503 Service Unavailable
            kubeadm    | operation-failed | shown above     | W0102 10:00:00 version.go:104] dial tcp: lookup dl.example.org: no such host
            """)
    void theCodeAndTheRemedyFollowTheCause(String program, String code, String remedy, String output) {
        var bench = new Bench();
        bench.fleet.failAt(point -> point.is(Op.Exec.class), Fault.exit(1, output));
        var step = step("fails", List.of(), (_, _) -> Decision.change("due", run(Map.of(), program)));
        try (var kha = bench.kha(on("m1", step))) {
            var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(bench.cluster)));
            assertEquals(code, failed.code().id());
            assertTrue(failed.failure().remedy().contains(remedy), failed::toString);
        }
    }
}
