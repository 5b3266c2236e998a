package io.kha.k8s.internal.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.kha.internal.objects.Doc;
import io.kha.k8s.ApiDocs;
import io.kha.k8s.internal.json.Pods;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Op;
import io.kha.transport.Watch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a wait that fails tells. */
class WaitTest {
    private static final String EVENT =
            "{\"reason\":\"%s\",\"message\":\"%s\",\"%s\":\"%s\",\"involvedObject\":{\"name\":\"%s\"},\"source\":{\"host\":\"%s\"}}";

    @Test
    void thePodsLastWarning() throws Exception {
        var events = ApiDocs.list(
                EVENT.formatted("FailedScheduling", "no node", "eventTime", "2026-11-21T10:00:01.500000Z", "dns-1", ""),
                EVENT.formatted("Failed", "no image", "lastTimestamp", "2026-11-21T10:00:02Z", "dns-1", "w1"),
                EVENT.formatted("Failed", "older", "lastTimestamp", "2026-11-21T10:00:00Z", "dns-1", "w1"));
        assertEquals(
                "dns-1: not Ready (False); CrashLoopBackOff on w1 (Failed: no image)\ndns-2: not Ready (False); CrashLoopBackOff on w1",
                waited(
                        Pods.PATH,
                        Map.of(
                                Pods.PATH,
                                ApiDocs.list(pod("dns-1"), pod("dns-2")),
                                "/api/v1/namespaces/kube-system/events",
                                events)));
    }

    @Test
    void whatKeepsFlannelFromANode() throws Exception {
        var event = EVENT.formatted("Failed", "no image", "lastTimestamp", "2026-11-21T10:00:02Z", "flannel-1", "n1");
        assertEquals(
                "n1: not Ready: cni plugin not initialized (Failed: no image)",
                waited(
                        "/api/v1/nodes",
                        Map.of(
                                "/api/v1/nodes",
                                ApiDocs.list(ApiDocs.node("n1", "False", "cni plugin not initialized", "v1.36.2")),
                                "/api/v1/namespaces/kube-flannel/events",
                                ApiDocs.list(event))));
    }

    @Test
    void noMoreWhereEventsAreNotTold() throws Exception {
        assertEquals(
                "dns-1: not Ready (False); CrashLoopBackOff on w1",
                waited(Pods.PATH, Map.of(Pods.PATH, ApiDocs.list(pod("dns-1")))));
    }

    @Test
    void theWatchLearnsWhereThePodsAre_andCanEndTheWait() throws Exception {
        var answers = Map.of(Pods.PATH, ApiDocs.list(pod("dns-1"), ApiDocs.pod("dns-2", "w2", "kube-dns", true)));
        var watch = mock(Watch.class, CALLS_REAL_METHODS);
        when(watch.hopeless(any())).then(call -> call.getArgument(0).toString());
        var op = Wait.ready("all are Ready", Pods.PATH, List.of("etcd-m1"), 3);
        assertEquals(
                "etcd-m1: does not exist\ndns-1: not Ready (False); CrashLoopBackOff on w1\nthere are 2 of 3\n"
                        + "kha stopped waiting: {dns-1=w1, etcd-m1=}",
                new Wait(answering(answers)).carryOut(op, watch).err());
    }

    @Test
    void thePodsOfAWorkloadThatIsNotRolledOut() throws Exception {
        var path = "/apis/apps/v1/deployments";
        var answers = Map.of(
                path,
                "{\"kind\":\"DeploymentList\",\"items\":[{\"metadata\":{\"namespace\":\"shop\",\"name\":\"web\"}}]}",
                "/api/v1/namespaces/shop/pods",
                ApiDocs.list(
                        pod("other"),
                        pod("web-5f-x")
                                .replace(
                                        "\"labels\"",
                                        "\"ownerReferences\":[{\"controller\":true,\"kind\":\"Deployment\",\"name\":\"web\"}],\"labels\"")));
        var op = new Op.AwaitCondition(
                "rolled out", path, List.of(), 0, "io.kha/RolledOut", Duration.ZERO, Duration.ZERO);
        assertEquals(
                "shop/Deployment/web: updatedReplicas is 0 of 1; the pod web-5f-x on w1 is not ready: CrashLoopBackOff",
                new Wait(answering(answers)).carryOut(op, Watch.NONE).err());
    }

    @Test
    void thePodsOfANamespaceAreReadInPages() throws Exception {
        var answers = Map.of(
                Pods.PATH + "?limit=500",
                "{\"metadata\":{\"continue\":\"more\"},\"items\":[" + pod("a") + "]}",
                Pods.PATH + "?limit=500&continue=more",
                ApiDocs.list(pod("b")));
        var op = new Op.AwaitCondition("all are Ready", Pods.PATH, List.of(), 1, "Ready", Duration.ZERO, Duration.ZERO);
        assertEquals(
                "a: not Ready (False); CrashLoopBackOff on w1\nb: not Ready (False); CrashLoopBackOff on w1",
                new Wait(answering(answers)).carryOut(op, Watch.NONE).err());
    }

    private static String pod(String name) {
        return ApiDocs.pod(name, "w1", "kube-dns", false);
    }

    private static String waited(String path, Map<String, String> answers) throws InterruptedException {
        var names = Doc.parse(answers.get(path)).at("items").items().stream()
                .map(Doc::name)
                .toList();
        var op = new Op.AwaitCondition("all are Ready", path, names, 0, "Ready", Duration.ZERO, Duration.ofMillis(1));
        return new Wait(answering(answers)).carryOut(op, Watch.NONE).err();
    }

    private static Reach answering(Map<String, String> answers) throws InterruptedException {
        var reach = mock(Reach.class);
        when(reach.ask(any())).then(call -> {
            Request request = call.getArgument(0);
            var body = answers.getOrDefault(request.target(), answers.get(request.path()));
            return body == null ? new ApiAnswer(403, "{\"message\":\"forbidden\"}") : new ApiAnswer(200, body);
        });
        return reach;
    }
}
