package io.kha.internal.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the lines of logs mean, and when they end a wait. */
class LastErrorsTest {
    private static final List<String> PROGRAMS = List.of("etcd", "kube-apiserver", "kube-scheduler", "kubelet");
    private static final String NO_FILE =
            "\"command failed\" err=\"open /etc/kubernetes/pki/oidc-ca.crt: no such file or directory\"";
    private static final String REFUSED =
            "kubelet unit E1225 22:30:04.000000 812 kubelet_node_status.go:107] \"Unable to"
                    + " register node\" err=\"dial tcp 10.0.0.80:8443: connect: connection refused\"\n";

    private static String pod(int restarts, String words) {
        return "kube-apiserver /var/log/pods/kube-system_kube-apiserver-m1_1f/kube-apiserver/" + restarts
                + ".log E1225 22:30:0" + restarts + ".232631       1 run.go:72] " + words + "\n";
    }

    private static String unit(String program, String words) {
        var head = program + " unit ";
        return head + words + "\n" + head + program + ".service: Main process exited, code=exited, status=1/FAILURE\n"
                + head + program + ".service: Failed with result 'exit-code'.\n" + head + "Started " + program
                + ".service.\n";
    }

    private static String noSandbox(String pod) {
        return "kubelet unit E1225 22:30:03.232631 812 pod_workers.go:1301] \"Error syncing pod, skipping\" err=\"failed"
                + " to \\\"CreatePodSandbox\\\" for \\\"" + pod + "_kube-system(1f)\\\" with CreatePodSandboxError:"
                + " \\\"rpc error: code = Unknown desc = failed to get sandbox image \\\\\\\"pause:3.10\\\\\\\": dial tcp:"
                + " no such host\\\"\" pod=\"kube-system/" + pod + "\" podUID=\"1f\"\n";
    }

    private static LastErrors errors(String answer) {
        return new LastErrors("m1", PROGRAMS, answer);
    }

    /** The number of the look, ten seconds after the one before, that ends the wait; 0 if none does. */
    private static int ending(boolean settled, String... looks) {
        var relapses = new Relapses("m1", settled);
        for (int i = 0; i < looks.length; i++) {
            if (!relapses.add(errors(looks[i]), Instant.EPOCH.plusSeconds(10L * i))
                    .isEmpty()) {
                return i + 1;
            }
        }
        return 0;
    }

    @Test
    void aCauseIsToldWithoutTheErrorsThatFollowFromIt() {
        assertEquals(
                "kube-apiserver on m1 has exited with an error:\n  " + NO_FILE + "\n",
                errors(pod(1, NO_FILE) + pod(2, NO_FILE) + REFUSED).text());
    }

    @Test
    void theRestartsOfAnUpgradeAreNoCrashes() {
        var line = "kube-apiserver /var/log/pods/kube-system_kube-apiserver-m1_%s/kube-apiserver/%d.log"
                + " E0109 21:34:10.512345 1 options.go:205] %s\n";
        var survived = "failed to read a cache";
        var first = line.formatted("1f", 0, survived);
        var second = line.formatted("1f", 1, survived);
        assertEquals(0, ending(false, first, second, line.formatted("2e", 0, survived)));
        assertEquals(3, ending(false, first, second, line.formatted("1f", 2, survived)));
        assertEquals(
                "",
                errors(line.formatted("1f", 0, "The manifest file is empty, ignoring."))
                        .text());
    }

    @Test
    void anImageThatAllPodsLackIsToldOnce() {
        assertEquals(
                "kube-apiserver on m1 cannot be started:\n  failed to get sandbox image \"pause:3.10\": dial tcp: no such host\n",
                errors(noSandbox("kube-apiserver-m1") + noSandbox("kube-scheduler-m1") + REFUSED)
                        .text());
    }

    @Test
    void aPodThatIsNotWaitedForIsNoCause() {
        assertFalse(errors(noSandbox("etcd-backup-7x") + noSandbox("web-1")).hasCause());
    }

    @Test
    void withoutACauseTheLastErrorsAreToldOnceEach() {
        var errors = errors(REFUSED + "kubelet unit E1225 22:30:04.1 812 a.go:1] no network\n" + REFUSED);
        assertFalse(errors.hasCause());
        assertEquals(
                "the last errors of kubelet on m1:\n  no network\n  \"Unable to register node\" err=\"dial tcp"
                        + " 10.0.0.80:8443: connect: connection refused\"\n",
                errors.text());
    }

    @ParameterizedTest
    @ValueSource(strings = {"flag provided but not defined: -nope", "any last words"})
    void aUnitThatFailsAtThreeLooksEndsTheWait(String words) {
        var failed = unit("etcd", words);
        assertEquals(3, ending(false, failed, failed, failed));
        assertEquals(0, ending(false, failed, failed, "", ""), "it has come up");
        assertEquals(
                "etcd on m1 has exited with an error:\n  " + words + "\n",
                errors(failed).text());
    }

    @Test
    void etcdsErrorIsPreferredToThePanicAfterIt() {
        var logged = "etcd unit {\"level\":\"panic\",\"ts\":\"1\",\"msg\":\"failed to create WAL\","
                + "\"error\":\"no space left on device\",\"stacktrace\":\"go.etcd.io\"}\n";
        assertEquals(
                "etcd on m1 has exited with an error:\n  failed to create WAL: no space left on device\n",
                errors(logged + unit("etcd", "panic: failed to create WAL")).text());
    }

    @Test
    void passwordsOfOthersAreMasked() {
        var text = errors(unit("kubelet", "no way to http://ann:hunter2@proxy with password=hunter2"))
                .text();
        assertTrue(text.contains("no way to") && !text.contains("hunter2"), text);
    }

    @Test
    void aPodEndsTheWaitWithItsThirdEndAfterTwentySeconds() {
        assertEquals(4, ending(false, pod(0, NO_FILE) + pod(1, NO_FILE), pod(2, NO_FILE), "", pod(3, NO_FILE)));
        var sandbox = noSandbox("kube-apiserver-m1");
        assertEquals(4, ending(false, sandbox, "", sandbox, sandbox));
    }

    @Test
    void aWaitOnTheApiGivesARegistryAMinute_andThePodsNetworkAllItsTime() {
        var looks = new String[9];
        Arrays.fill(looks, noSandbox("kube-apiserver-m1"));
        assertEquals(7, ending(true, looks));
        Arrays.fill(looks, looks[0].replace("failed to get sandbox image", "failed to setup network for sandbox"));
        assertEquals(0, ending(true, looks));
    }

    @Test
    void aRuntimeThatIsStillAtWorkEndsNoWait() {
        var busy =
                noSandbox("kube-apiserver-m1").replace("failed to get sandbox image", "failed to reserve sandbox name");
        assertEquals(0, ending(false, busy, busy, busy, busy));
    }

    @Test
    void aContainerThatRunsAndComplainsEndsNoWait() {
        var complaint = pod(5, "cannot reach a webhook");
        assertEquals(0, ending(true, complaint, complaint, complaint, complaint));
        assertFalse(errors(complaint).hasCause());
    }

    @Test
    void whileNothingChangesOneMoreEndOfACrashLoopIsEnough() {
        assertEquals(2, ending(true, "", pod(4, NO_FILE)));
        assertEquals(0, ending(false, "", pod(4, NO_FILE)), "the operation may be about to replace the pod");
        assertEquals(0, ending(true, "", pod(1, NO_FILE)));
    }

    @Test
    void aProgramThatWaitsForAnotherEndsNoWait() {
        var noEtcd = "\"command failed\" err=\"context deadline exceeded\"";
        assertEquals(0, ending(true, pod(0, noEtcd), pod(1, noEtcd), pod(2, noEtcd), pod(3, noEtcd)));
    }

    @Test
    void aKubeletThatKubeadmHasNotConfiguredYetIsNoFault() {
        var early = unit(
                "kubelet", "\"command failed\" err=\"open /var/lib/kubelet/config.yaml: no such file or directory\"");
        assertEquals(0, ending(false, early, early, early, early));
        assertEquals("", errors(early).text());
    }

    @Test
    void anyPiecesOfLogsGiveAShortText() {
        var random = new Random(42);
        var pieces = new ArrayList<>(List.of("", " ", "etcd", "etcd unit", "etcd docker \u0000\\"));
        (pod(3, NO_FILE) + unit("etcd", "panic: x") + noSandbox("etcd-m1") + REFUSED)
                .lines()
                .forEach(pieces::add);
        for (int turn = 0; turn < 300; turn++) {
            var answer = new StringBuilder();
            for (int line = random.nextInt(30); line > 0; line--) {
                var piece = pieces.get(random.nextInt(pieces.size()));
                answer.append(piece, 0, random.nextBoolean() ? piece.length() : random.nextInt(piece.length() + 1))
                        .append('\n');
            }
            var errors = errors(answer.toString());
            assertTrue(errors.text().lines().count() <= 5L * PROGRAMS.size(), answer::toString);
            assertTrue(!errors.hasCause() || errors.text().contains(" on m1 "), answer::toString);
        }
    }
}
