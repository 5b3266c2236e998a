package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addons;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Event;
import io.kha.Health;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Progress;
import io.kha.ssh.Ssh;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What verify says and what applies do where a wrong answer would page people or cut pods off, on three masters under requests. It needs
 * Helm 4, and a release with another etcd in {@code KHA_LAB_UPGRADES}.
 */
@Tag("proof")
@Tag("kept")
@Order(1)
class VerdictOnHostsTest extends JudgedCluster {
    private static final Path FILES = Path.of("src/test/resources/verdict").toAbsolutePath();

    /** Longer than an election of etcd and the requests that it costs. */
    private static final Duration SILENCE = Duration.ofSeconds(10);

    private static final String OWN_SCHEDULER = "pgrep -f '^kube-scheduler .*/scheduler[.]conf'";
    private static final String SECOND_SCHEDULER = "pgrep -f '^kube-scheduler --config='";
    private static final String ETCD = "pgrep -f '^etcd '";
    private static final String ETCD_IMAGE = "grep image: /etc/kubernetes/manifests/etcd.yaml";

    @Test
    @Order(1)
    void buildIsNeverCalledDown() throws IOException {
        try (var _ = new Verdicts(this, first())) {
            now();
            expectHealthy();
        }
    }

    @Test
    @Order(2)
    void loginWithoutSudoGivesUnknown() throws IOException {
        expectUnknown("ops without sudo", lab.ssh("ops").withoutSudo());
        expectUnknown("dev without the password of sudo", lab.ssh("dev"));
    }

    private void expectUnknown(String login, Ssh ssh) throws IOException {
        var defined = now();
        try (var other = Kha.over(ssh)) {
            var report = other.verify(defined);
            var status = other.status(defined);
            System.out.println(report + "\n" + status);
            expectEqual(Health.State.UNKNOWN, state(report), login + ": verify's state");
            expect(!report.healthy(), login + ": verify does not say healthy");
            expect(report.toString().contains("sudo"), login + ": verify names sudo");
            expectEqual(Health.State.UNKNOWN, status.health().state(), login + ": the status' state");
            expect(status.toString().contains("sudo"), login + ": the status names sudo");
        }
    }

    @Test
    @Order(3)
    void issuerChangesWithoutARefusedToken() throws IOException {
        var issuer = "https://id.example.org/" + Instant.now().getEpochSecond();
        var wanted = now().with(c ->
                c.kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("service-account-issuer", issuer))));
        var remove = "kubectl delete --ignore-not-found pod/early pod/late service/early";
        await("the pods of an earlier run are gone", FIRST, remove);
        create(objects("account.yaml"));
        try (var probes = new ApiProbes(wanted.masters())) {
            var early = startPod("early");
            var tokens = new PodTokens(wanted.masters(), "early", early);
            eventually(
                    "tokens are issued",
                    PATIENCE,
                    () -> tokens.issued(cluster.host(FIRST)).isPresent() ? "" : FIRST + " issues none");
            tokens.round();
            changeIssuer(define(wanted), tokens, issuer);
            expect(
                    tokens.allHaveAccepted(PodTokens.issuer(early)) && tokens.allHaveAccepted(issuer),
                    "each API server has accepted tokens of both issuers");
            for (var master : wanted.masters()) {
                expectEqual(
                        Optional.of(issuer),
                        tokens.issued(master).map(PodTokens::issuer),
                        master.name() + " signs for the new issuer");
            }
            awaitANewService();
            expectAnswers(probes);
            expectNothingLeft(wanted);
            expectHealthy();
        } finally {
            await("the pods are gone", FIRST, remove);
        }
    }

    /** Applies the plan while the tokens are shown. The second pod starts as soon as the first API server signs for the new issuer. */
    private void changeIssuer(Plan plan, PodTokens tokens, String issuer) {
        var started = new AtomicBoolean();
        Runnable startLate = () -> {
            if (tokens.hasSeen(issuer) && !started.getAndSet(true)) {
                tokens.keep("the token of the pod late", startPod("late"));
            }
        };
        try (var _ = new Repeated(Duration.ofSeconds(3), tokens::round);
                var _ = new Repeated(Duration.ofSeconds(1), startLate)) {
            applied(plan);
            expect(started.get(), "a second pod was started during the change");
        } finally {
            tokens.round();
            System.out.println("    " + tokens);
            expectEqual(Map.of(), tokens.refused(), "no token is refused");
        }
    }

    /** Returns the token that the kubelet has projected into the pod. */
    private String startPod(String name) {
        create("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %1$s, labels: {app: %1$s}}
                spec:
                  nodeName: master-1
                  serviceAccountName: early
                  terminationGracePeriodSeconds: 1
                  containers:
                  - {name: httpd, image: "kha.lab/busybox:1", command: [busybox, httpd, -f, -p, "8080", -h, /etc]}
                """.formatted(name));
        return await(
                "the pod " + name + " has its token",
                FIRST,
                "uid=$(kubectl get pod " + name + " -o jsonpath={.metadata.uid} 2>/dev/null) &&"
                        + " cat /var/lib/kubelet/pods/$uid/volumes/kubernetes.io~projected/*/token");
    }

    /** kube-proxy and CoreDNS learn of a Service only if the API still accepts their tokens. */
    private void awaitANewService() {
        on(FIRST, "kubectl expose pod early --port=80 --target-port=8080");
        var address = on(FIRST, "kubectl get service early -o jsonpath={.spec.clusterIP}");
        for (var master : masters()) {
            await("a new Service answers on " + master, master, "curl -fsSm 3 http://" + address + "/passwd");
        }
        await(
                "a pod finds it by its name",
                FIRST,
                "said=$(kubectl exec early -- busybox nslookup -type=a early.default.svc.cluster.local 2>&1);"
                        + " echo \"$said\"; [[ $said = *'Address: " + address + "'* ]]");
    }

    @Test
    @Order(4)
    void renewalLeavesASecondSchedulerAlone() throws IOException {
        var defined = now();
        var objects = objects("second-scheduler.yaml")
                .replace("IMAGE", on(FIRST, "sed -n 's/^ *image: //p' /etc/kubernetes/manifests/kube-scheduler.yaml"));
        create(objects);
        try (var probes = new ApiProbes(defined.masters())) {
            letTheSecondSchedulerComeFirst();
            var second = secondScheduler();
            var own = masters().stream().map(it -> on(it, OWN_SCHEDULER)).toList();
            masters().forEach(master -> on(master, MembersTest.SHORT_CERTIFICATE));
            var plan = kha.planRenewal(defined);
            assertFalse(plan.isEmpty(), plan::summary);
            applied(plan);

            for (var master : masters()) {
                var lasts = "openssl x509 -noout -checkend 8640000 -in /etc/kubernetes/pki/apiserver.crt || true";
                expectEqual("Certificate will not expire", on(master, lasts), master + " is renewed");
                expect(
                        !own.get(masters().indexOf(master)).equals(on(master, OWN_SCHEDULER)),
                        master + " has restarted its own scheduler");
            }
            expectEqual(second, secondScheduler(), "the second scheduler has the same process, pod and restarts");
            expect(kha.planRenewal(defined).isEmpty(), "the next renewal is empty");
            expectAnswers(probes);
            expectHealthy();
        } finally {
            await("the second scheduler is gone", FIRST, "kubectl delete --ignore-not-found -f -" + input(objects));
        }
    }

    /**
     * Restarts schedulers until the second one is the first in {@code /proc}, where a search by name would find it. Process ids are sorted
     * as text there, so the later of two processes comes last unless the ids have just got another digit.
     */
    private void letTheSecondSchedulerComeFirst() {
        for (int turn = 1; ; turn++) {
            on(FIRST, "kubectl -n kube-system rollout status deployment/second-scheduler --timeout=2m");
            var second = await(
                    "one second scheduler runs",
                    FIRST,
                    "[ $(" + SECOND_SCHEDULER + " | wc -l) = 1 ] && " + SECOND_SCHEDULER);
            var own = on(FIRST, OWN_SCHEDULER);
            if (own.compareTo(second) < 0) {
                on(FIRST, "kill " + own);
                own = await("the own scheduler runs again", FIRST, OWN_SCHEDULER + " | grep -vx " + own);
            }
            System.out.println("    the second scheduler is process " + second + ", and the master's own " + own);
            if (second.compareTo(own) < 0) {
                await("the own scheduler is ready", FIRST, "curl -fsSkm 3 https://127.0.0.1:10259/readyz");
                return;
            }
            assertTrue(turn < 3, "the second scheduler does not come first");
            on(FIRST, "kubectl -n kube-system rollout restart deployment/second-scheduler");
        }
    }

    private String secondScheduler() {
        return on(
                FIRST,
                SECOND_SCHEDULER + " || echo none\nkubectl -n kube-system get pods -l version=second"
                        + " -o 'jsonpath={.items[*].metadata.name} {.items[*].status.containerStatuses[*].restartCount}'");
    }

    @Test
    @Order(5)
    void upgradeWaitsForAMasterWithoutPower() throws IOException {
        var upgraded = now().with(c -> c.kubernetes(lab.get("KHA_LAB_UPGRADES")));
        var image = on("master-2", ETCD_IMAGE);
        try (var probes = new ApiProbes(upgraded.masters());
                var _ = new Verdicts(this, upgraded)) {
            if (!upgradeThroughAPowerCut(define(upgraded))) {
                await("master-3 is back", "master-3", "curl -fsSkm 3 https://127.0.0.1:6443/readyz");
                applied(planWhenAllAreBack(upgraded));
            }
            expect(!image.equals(on("master-2", ETCD_IMAGE)), "the upgrade has replaced master-2's etcd");
            expectEqual(
                    ("v" + upgraded.kubernetes()).repeat(upgraded.hosts().size()),
                    on(FIRST, "kubectl get nodes -o 'jsonpath={..kubeletVersion}{..unschedulable}'")
                            .replace(" ", ""),
                    "all nodes are upgraded and uncordoned");
            expectAnswers(probes);
            spreadDns(upgraded);
            expectNothingLeft(upgraded);
            expectHealthy();
        }
    }

    /** What was seen at the end of the minute without master-3. */
    private record Outage(String etcd, Instant ended) {}

    /** Cuts master-3's power when kubeadm begins on master-2. Returns whether this one apply has done it all. */
    private boolean upgradeThroughAPowerCut(Plan plan) {
        var etcd = on("master-2", ETCD);
        var outages = new ArrayList<CompletableFuture<Outage>>();
        var outcome = kha.apply(shown(plan), Progress.console().andThen(event -> {
            if (event instanceof Event.Began began
                    && began.host().equals("master-2")
                    && began.operation().contains("kubeadm upgrade")
                    && outages.isEmpty()) {
                outages.add(CompletableFuture.supplyAsync(this::outage, Thread.ofPlatform()::start));
            }
        }));
        var ended = Instant.now();
        System.out.println(outcome);
        expect(!outages.isEmpty(), "kubeadm began on master-2, and master-3 lost its power");
        for (var outage : outages.stream().map(CompletableFuture::join).toList()) {
            expectEqual(etcd, outage.etcd(), "master-2's etcd keeps its process while master-3 is off");
            expect(ended.isAfter(outage.ended()), "the apply waits while master-3 is off");
        }
        return outcome instanceof Outcome.Applied;
    }

    private Outage outage() {
        script.crash("master-3");
        try {
            System.out.println("    master-3 has lost its power at " + Instant.now());
            pause(Duration.ofMinutes(1));
            return new Outage(on("master-2", ETCD + " || echo none"), Instant.now());
        } finally {
            script.boot("master-3");
            System.out.println("    master-3 has booted at " + Instant.now());
        }
    }

    private Plan planWhenAllAreBack(Cluster wanted) {
        var plans = new ArrayList<Plan>();
        eventually("nothing holds the rest back", PATIENCE, () -> {
            var plan = kha.plan(wanted);
            plans.add(plan);
            return plan.errors().isEmpty() && plan.postponed().isEmpty() ? "" : plan.summary();
        });
        return plans.getLast();
    }

    /** Drains may leave both DNS pods on one node, which the next apply mends. */
    private void spreadDns(Cluster defined) {
        var plan = kha.plan(defined);
        if (!plan.isEmpty() && plan.steps().stream().allMatch(step -> step.id().startsWith("dns/"))) {
            applied(plan);
        }
    }

    @Test
    @Order(6)
    void rebootIsNeverCalledDown() throws IOException {
        var defined = now();
        try (var probes = new ApiProbes(defined.masters());
                var _ = new Verdicts(this, defined)) {
            script.reboot(FIRST);
            // Until the pods run again, the API has their state from before the reboot.
            await(FIRST + " is back", FIRST, "curl -fsSkm 3 https://127.0.0.1:6443/readyz");
            await("its Services work", FIRST, "curl -fsSkm 3 https://10.96.0.1/readyz");
            expectAnswers(probes);
            expectHealthy();
        }
    }

    @Test
    @Order(7)
    void chartWhosePodCrashesFailsWithTheReason() throws IOException {
        var defined = now();
        // Long enough that an apply which only times out is too late.
        var chart = Chart.of("ledger", FILES.resolve("ledger")).timeout(Duration.ofSeconds(150));
        var plan = shown(kha.plan(defined.with(c -> c.addons(Addons.of(chart)))));
        try (var probes = new ApiProbes(defined.masters())) {
            var begun = Instant.now();
            var outcome = kha.apply(plan, Progress.console());
            long seconds = Duration.between(begun, Instant.now()).toSeconds();
            System.out.println(outcome + "\n" + on(FIRST, "kubectl get pods -A -l app=ledger -o wide"));
            expect(outcome instanceof Outcome.Failed, "the apply fails");
            expect(seconds <= 90, "it ends within 90 s: after " + seconds + " s");
            expect(
                    Pattern.compile("CrashLoopBackOff|no such journal|\\bexit\\D{1,20}42\\b")
                            .matcher(outcome.toString())
                            .find(),
                    "it names the pod's reason");
            expectAnswers(probes);
        } finally {
            applied(kha.plan(defined));
        }
        expectNothingLeft(defined);
        expectHealthy();
    }

    private void expectAnswers(ApiProbes probes) {
        var silence = probes.longestSilence();
        expect(
                silence.compareTo(SILENCE) < 0,
                "the API keeps answering: its longest silence was " + silence.toMillis() + " ms");
    }

    private static String objects(String file) throws IOException {
        return Files.readString(FILES.resolve(file));
    }

    /** Tries again, because an API server may be restarting. */
    private void create(String objects) {
        await("the objects are created", FIRST, "kubectl apply -f -" + input(objects));
    }
}
