package io.kha.internal.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.objects.Unmet;
import io.kha.internal.step.AwaitedRelease;
import io.kha.internal.util.YamlTrees;
import io.kha.transport.Op;
import io.kha.transport.Watch;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** When a wait gives up on its pods. Each test gives the pods of a namespace by the seconds since the wait began. */
class PodWatchTest implements Watch {
    private static final Instant BEGAN = Instant.parse("2026-03-01T10:00:00Z");
    private static final int NEVER = -1;
    private static final String READY = "conditions: [{type: Ready, status: 'True'}]";
    private static final String CREATING = waiting("ContainerCreating", "");
    private static final String UNPULLED = waiting("ImagePullBackOff", "Back-off pulling image");
    private static final Unmet WEB = new Unmet("shop", "Deployment", "web", "availableReplicas is 0 of 1", "");

    /** When a kubelet restarts a container that crashes at once. */
    private static final int[] TRIES = {1, 13, 38, 83, 168, 333, 638};

    /** Further answers, by the end of their paths without the query. */
    private final Map<String, IntFunction<String>> answers = new HashMap<>();

    private int second;
    private String seen = "";
    private String why = "";

    @Override
    public void sees(String what) {
        seen = what;
    }

    @Override
    public boolean givesUp(String why) {
        this.why = why;
        return true;
    }

    private static String waiting(String reason, String message) {
        return "containerStatuses: [{name: app, image: 'app:2', state: {waiting: {reason: %s, message: '%s'}}}]"
                .formatted(reason, message);
    }

    private static String crashing(int age) {
        return crashed(IntStream.of(TRIES).filter(at -> at <= age).count(), "waiting: {reason: CrashLoopBackOff}");
    }

    private static String crashed(long restarts, String state) {
        return "containerStatuses: [{name: app, restartCount: %d, state: {%s}, lastState: {terminated: {exitCode: 3, reason: Error}}}]"
                .formatted(restarts, state);
    }

    /** @param name the Deployment and the hash of its template */
    private static String pod(String name, int created, String status) {
        return """
                {metadata: {namespace: shop, name: %1$s-x, creationTimestamp: '%2$s', labels: {pod-template-hash: %3$s},
                 ownerReferences: [{controller: true, kind: ReplicaSet, name: %1$s}]}, spec: {nodeName: w1, restartPolicy: Always}, status: {%4$s}}
                """.formatted(name, BEGAN.plusSeconds(created), name.replaceFirst(".*-", ""), status);
    }

    private static String ofJob(String status) {
        return pod("migrate", 0, status).replace("ReplicaSet", "Job").replace("Always", "OnFailure");
    }

    private static String list(String... items) {
        return "{items: [" + String.join(", ", items) + "]}";
    }

    private String get(String path) {
        var end = path.replaceFirst("\\?.*", "").replaceFirst(".*/", "");
        var answer = answers.getOrDefault(end, _ -> "{}").apply(second);
        return end.equals("log")
                ? answer
                : YamlTrees.ifReadable(answer).getFirst().toString();
    }

    /** The second at which the wait ends. */
    private int end(IntFunction<String> pods, BiPredicate<PodWatch, Instant> look) {
        answers.put("pods", pods);
        var watch = new PodWatch(this::get, this, BEGAN);
        for (second = 0; second < 600; second += 5) {
            if (look.test(watch, BEGAN.plusSeconds(second))) {
                return second;
            }
        }
        return NEVER;
    }

    private int end(String path, Unmet unmet, IntFunction<String> pods) {
        var wait = new Op.AwaitCondition("", path, List.of(), 0, "Ready", Duration.ZERO, Duration.ZERO);
        return end(pods, (watch, now) -> watch.ends(wait, List.of(unmet), now));
    }

    private int end(IntFunction<String> pods) {
        return end("/apis/apps/v1/deployments", WEB, pods);
    }

    @Test
    void aCrashEndsTheWaitWithinAMinute_withTheLog() {
        answers.put("log", _ -> "no such database: shop\n");
        assertEquals(55, end(at -> list(pod("web-b", 0, crashing(at)), pod("db-a", 0, READY))));
        assertEquals(
                "shop/Deployment/web: availableReplicas is 0 of 1; the pod web-b-x on w1 is not ready:"
                        + " CrashLoopBackOff: the container app ended with exit status 3",
                seen);
        assertTrue(why.contains("failed with exit status 3\n    no such database: shop"), why);
    }

    @Test
    void aMomentOfReadinessBetweenCrashesIsNoSuccess() {
        var wait =
                new Op.AwaitCondition("", "/apis/apps/v1/deployments", List.of(), 0, "", Duration.ZERO, Duration.ZERO);
        assertEquals(50, end(at -> list(pod("web-b", 0, crashing(at))), (watch, now) -> {
            var unmet = second == 15 || second >= 40 ? List.<Unmet>of() : List.of(WEB);
            return watch.isMet(wait, unmet, now) || watch.ends(wait, unmet, now);
        }));
    }

    /** The second at which a rollout that is complete at the first look counts. */
    private int met(String container, int started, IntPredicate ready) {
        var wait = new Op.AwaitCondition(
                "",
                "/apis/apps/v1/namespaces/shop/deployments?a=b",
                List.of(),
                0,
                ObjectConditions.ROLLED_OUT,
                Duration.ZERO,
                Duration.ZERO);
        var runs = "containerStatuses: [{name: app, state: {running: {startedAt: '%s'}}}]"
                .formatted(BEGAN.plusSeconds(started));
        var pod =
                pod("web-b", 0, READY + ", " + runs).replace("nodeName:", "containers: [" + container + "], nodeName:");
        return end(
                _ -> list(pod), (watch, now) -> watch.isMet(wait, ready.test(second) ? List.of() : List.of(WEB), now));
    }

    @Test
    void aNewPodWithoutAProbeHasToKeepRunning() {
        assertEquals(NEVER, met("{name: app}", 0, at -> at < 10));
        assertEquals(10, met("{name: app}", 0, _ -> true));
        assertEquals(10, met("{name: app}", 3600, _ -> true));
        assertEquals(0, met("{name: app}", -60, _ -> true));
        assertEquals(0, met("{name: app, readinessProbe: {tcpSocket: {port: 80}}}", 0, _ -> true));
    }

    @Test
    void aConfigErrorEndsIt() {
        assertEquals(55, end(_ -> list(pod("web-b", 0, waiting("CreateContainerConfigError", "secret db not found")))));
        assertTrue(why.contains("secret db not found"), why);
    }

    @Test
    void aPodGetsAnotherTryAfterItsSiblingIsReady() {
        assertEquals(335, end(at -> list(pod("web-b", 0, crashing(at)), pod("db-a", 0, at < 180 ? CREATING : READY))));
    }

    @Test
    void aSiblingThatCrashedTooGetsItsTry() {
        IntFunction<String> db = at -> at < 20 ? crashing(at) : at < 200 ? crashed(3, "running: {}") : READY;
        assertEquals(335, end(at -> list(pod("web-b", 0, crashing(at)), pod("db-a", 0, db.apply(at)))));
    }

    @Test
    void aJobThatRunsIsProgress_andAnOldPodThatHangsIsNot() {
        assertEquals(NEVER, end(at -> list(pod("web-b", 0, crashing(at)), ofJob(READY))));
        assertEquals(55, end(at -> list(pod("web-b", 0, crashing(at)), pod("other-a", -3600, CREATING))));
    }

    @Test
    void crashesFromBeforeTheWaitDoNotCount() {
        assertEquals(240, end(at -> list(pod("web-b", -400, crashing(at + 400)))));
    }

    @Test
    void podsOfTheFormerRevisionDoNotCount() {
        assertEquals(NEVER, end(_ -> list(pod("web-a", -30, UNPULLED), pod("web-b", 0, CREATING))));
        assertTrue(seen.endsWith("the pod web-b-x on w1 is not ready: ContainerCreating"), seen);
    }

    @Test
    void noSiblingExcusesAnImage_butAPullThatIsUnderWayDoes() {
        IntFunction<String> pods = _ -> list(pod("web-b", 0, UNPULLED), pod("db-a", 0, CREATING));
        assertEquals(55, end(pods));
        var event = "{reason: %s, lastTimestamp: '%s'}";
        IntUnaryOperator failed = at -> at < 200 ? 2 : 200;
        answers.put(
                "events",
                at -> list(
                        event.formatted("Pulling", BEGAN.plusSeconds(15)),
                        event.formatted("Failed", BEGAN.plusSeconds(failed.applyAsInt(at)))));
        assertEquals(200, end(pods));
    }

    @Test
    void aVolumeThatCannotBeMountedIsNamed() {
        answers.put("events", _ -> list("{type: Warning, message: secret tls not found}"));
        assertEquals(NEVER, end(_ -> list(pod("web-b", 0, CREATING))));
        assertTrue(seen.endsWith("ContainerCreating (secret tls not found)"), seen);
    }

    @Test
    void aJobThatHasUsedUpItsTriesEndsIt() {
        answers.put("migrate", at -> at < 100 ? "{}" : "{status: {conditions: [{type: Failed, status: 'True'}]}}");
        var failed = ofJob("phase: Failed, containerStatuses: [{name: app, state: {terminated: {exitCode: 2}}}]");
        assertEquals(150, end("/apis/batch/v1/namespaces/shop/jobs?a=b", Unmet.of("migrate", ""), _ -> list(failed)));
        assertTrue(why.startsWith("the Job migrate has failed\npod migrate-x on w1: the container app failed"), why);
    }

    @Test
    void aStatefulSetThatKeepsAFormerPodSaysSo() {
        answers.put("db", _ -> "{status: {updateRevision: b}}");
        answers.put("pods", _ -> list(pod("db", 0, UNPULLED).replace("ReplicaSet", "StatefulSet")));
        var db = new AwaitedPods(this::get).explained(List.of(new Unmet("shop", "StatefulSet", "db", "", "")));
        assertTrue(db.getFirst().cause().endsWith("it is of the former revision, so delete it"), db::toString);
    }

    private int endOfHelm(boolean waits, IntFunction<String> pods) {
        answers.put("secrets", _ -> list("{metadata: {creationTimestamp: '" + BEGAN + "'}}"));
        answers.put("migrate", _ -> "{metadata: {annotations: {helm.sh/hook: post-upgrade}}}");
        answers.put(
                "web",
                _ ->
                        "{metadata: {annotations: {meta.helm.sh/release-name: app, meta.helm.sh/release-namespace: shop}}}");
        return end(pods, (watch, now) -> watch.ends(new AwaitedRelease("shop", "app", waits, Duration.ZERO), now));
    }

    @Test
    void helmIsStoppedForAHookOrAWorkloadOfItsRevision() {
        assertEquals(50, endOfHelm(false, at -> list(ofJob(crashing(at)))));
        assertEquals(50, endOfHelm(true, _ -> list(ofJob(READY), pod("web-b", 1, UNPULLED))));
    }

    @Test
    void helmGoesOnBesideOtherPodsThatFail() {
        assertEquals(NEVER, endOfHelm(true, _ -> list(ofJob(READY), pod("web-a", -60, UNPULLED))));
        assertEquals(NEVER, endOfHelm(true, _ -> list(ofJob(READY), pod("other-a", 1, UNPULLED))));
        assertEquals(NEVER, endOfHelm(false, _ -> list(ofJob(READY), pod("web-b", 1, UNPULLED))));
        assertEquals(NEVER, endOfHelm(true, at -> list(ofJob(READY), pod("web-b", 1, crashing(at)))));
        assertTrue(seen.contains("web-b-x on w1 is not ready: CrashLoopBackOff"), seen);
    }
}
