package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.Gson;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.objects.Doc;
import io.kha.internal.recipe.workloads.OwnConditions;
import io.kha.k8s.Examples;
import io.kha.k8s.KubernetesApi;
import io.kha.k8s.LoopbackHost;
import io.kha.k8s.OpensTunnels;
import io.kha.step.Fleet;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import io.kha.transport.Reply;
import io.kha.transport.Transport;
import io.kha.transport.Watch;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.JacksonException;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** What a rotation does in the API: it publishes the authorities and restarts workloads. */
@OpensTunnels
class RotatedObjectsTest {
    private static final String MERGE = "application/merge-patch+json";
    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final String APPS = "/apis/apps/v1/namespaces/default/";
    private static final String EXTENSIONS =
            "/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication";
    private static final String INFO = "/api/v1/namespaces/kube-public/configmaps/cluster-info";
    private static final String ROOT = "/api/v1/namespaces/default/configmaps/kube-root-ca.crt";
    private static final String TOKEN = "/api/v1/namespaces/default/secrets/robot";
    private static final String CONTAINERS = "containers: [{name: main, image: web}]";

    private final Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters("10.0.0.1")
                    .workers("10.0.0.11")
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    private final SimulatedFleet fleet = SimulatedFleet.of(cluster);
    private final Kha kha = Kha.over(fleet, o -> o.executor(Runnable::run));

    @BeforeEach
    void build() {
        kha.apply(confirmed(kha.plan(cluster))).orThrow();
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private Plan first() {
        return kha.planRotation(cluster, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA);
    }

    private Diagnostic failure(Plan plan) {
        return assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(plan)))
                .failure();
    }

    private String authorities() {
        return fleet.host("ip-10-0-0-1").text("/etc/kubernetes/pki/ca.crt");
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String json(String yaml) {
        try {
            return new YAMLMapper().readTree(yaml).toString();
        } catch (JacksonException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static String workload(String name, String pod) {
        return json(
                "{metadata: {name: %s}, spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {%s}}}}"
                        .formatted(name, pod));
    }

    private void create(String list, String object) {
        assertEquals(201, fleet.ask("POST", list, "application/json", object).status());
    }

    private Doc get(String path) {
        return Doc.parse(fleet.ask("GET", path, "", "").body());
    }

    private long restarts(String deployment) {
        return get(APPS + "deployments/" + deployment).number("metadata", "generation") - 1;
    }

    @Test
    void theApiHasTheAuthoritiesOfEachStageAndWorkloadsRestartForThem() {
        create(APPS + "deployments", workload("web", CONTAINERS));
        create(APPS + "deployments", workload("quiet", "automountServiceAccountToken: false"));
        var counts = new ArrayList<Long>();
        for (var stage : Rotation.values()) {
            var plan = kha.planRotation(cluster, stage, Rotation.Key.CLUSTER_CA);
            assertEquals(
                    stage != Rotation.ISSUE_NEW, plan.diff().contains("restart Deployment default/web"), plan::diff);
            kha.apply(confirmed(Plan.read(cluster, plan.toJson()))).orThrow();
            counts.add(restarts("web"));
            if (stage != Rotation.ISSUE_NEW) {
                assertEquals(authorities(), get(EXTENSIONS).text("data", "client-ca-file"));
                assertTrue(get(INFO).text("data", "kubeconfig").contains(": " + base64(authorities()) + "\n"));
            }
        }
        assertEquals(List.of(1L, 1L, 2L), counts);
        assertEquals(0, restarts("quiet"));
    }

    @Test
    void aRestartNamesTheEmptyDirDataThatItDeletes() {
        create(APPS + "deployments", workload("web", CONTAINERS));
        assertEquals(List.of(), first().destroys());
        create(APPS + "deployments", workload("cache", CONTAINERS + ", volumes: [{name: data, emptyDir: {}}]"));
        var plan = first();
        assertEquals(
                List.of("empty-dir default/Deployment/cache"),
                plan.destroys().stream().map(l -> l.kind() + " " + l.name()).toList());
        kha.apply(confirmed(plan)).orThrow();
        assertEquals(1, restarts("cache"));
    }

    @Test
    void anInterruptedStageRestartsNothingTwice() {
        create(APPS + "deployments", workload("a", CONTAINERS));
        create(APPS + "deployments", workload("b", CONTAINERS));
        var plan = Plan.read(cluster, first().toJson());
        var due = new ArrayList<>(List.of("wait until Deployment default/a is ready after its restart"));
        fleet.failAlways(point -> point.op() != null && due.remove(point.op().describe()), Fault.exit(1, "late"));
        assertEquals("trust-both/pods", failure(plan).step());
        assertEquals(List.of(1L, 0L), List.of(restarts("a"), restarts("b")));
        create(APPS + "deployments", workload("later", CONTAINERS));
        kha.apply(confirmed(plan)).orThrow();
        assertEquals(List.of(1L, 1L, 0L), List.of(restarts("a"), restarts("b"), restarts("later")));
        assertTrue(first().isEmpty());
    }

    @Test
    void aStageThatAnEarlierReleaseLeftAmongThePodsRestartsOnlyTheRest() {
        create(APPS + "deployments", workload("done", CONTAINERS));
        create(APPS + "deployments", workload("due", CONTAINERS));
        var due = get(PODS).at("items").items().stream()
                .filter(pod -> pod.name().startsWith("due"))
                .map(pod -> pod.text("metadata", "uid") + " default " + pod.name() + " Deployment/due\n")
                .findFirst()
                .orElseThrow();
        var list = "/var/lib/kha/rotation-trust-both";
        fleet.host("ip-10-0-0-1").write(list, "2026-01-15T09:00:00Z\n" + due);
        kha.apply(confirmed(first())).orThrow();
        assertEquals(List.of(0L, 1L), List.of(restarts("done"), restarts("due")));
        for (var stage : List.of(Rotation.ISSUE_NEW, Rotation.DISTRUST_OLD)) {
            kha.apply(confirmed(kha.planRotation(cluster, stage, Rotation.Key.CLUSTER_CA)))
                    .orThrow();
        }
        assertEquals("", fleet.host("ip-10-0-0-1").text(list));
    }

    @Test
    void podsWithoutAWorkloadStopTheStageAlsoIfTheyStartDuringIt() {
        var due = new ArrayList<>(List.of("bare", "spared"));
        fleet.failAlways(
                point -> {
                    while (point.host().equals(Fleet.API.name()) && point.op() != null && !due.isEmpty()) {
                        create(
                                PODS,
                                json("{metadata: {name: %s}, spec: {nodeName: ip-10-0-0-11}}"
                                        .formatted(due.removeFirst())));
                    }
                    return false;
                },
                Fault.exit(1, "never"));
        assertTrue(failure(first()).output().endsWith("started with: default/bare, default/spared"));
        fleet.ask(
                "PATCH",
                PODS + "/spared",
                MERGE,
                json("{metadata: {annotations: {io.kha/reloads-credentials: 'true'}}}"));
        assertTrue(first().errors().getFirst().what().endsWith("started with: default/bare"));
        fleet.ask("DELETE", PODS + "/bare", "", "");
        kha.apply(confirmed(first())).orThrow();
    }

    @Test
    void thePlanNamesPodsWithoutAWorkload() {
        create(PODS, json("{metadata: {name: bare}, spec: {nodeName: ip-10-0-0-11}}"));
        var diff = first().diff();
        assertTrue(diff.contains("the rotation stage cannot finish while they run: default/bare"), diff);
    }

    @Test
    void aWorkloadThatThePlanDoesNotNameIsNotRestarted() {
        var plan = first();
        create(APPS + "deployments", workload("later", CONTAINERS));
        assertEquals("restart Deployment default/later", failure(plan).operation());
        assertEquals(0, restarts("later"));
        kha.apply(confirmed(first())).orThrow();
        assertEquals(1, restarts("later"));
    }

    /** The hosts are simulated. The test is the controller-manager, and acts only when kha has found that it must wait. */
    @Tag("slow")
    @Test
    @TakesTurns
    void aRealApiserverTakesTheOperationsAndEndsNoWaitEarly(@TempDir Path folder) throws Exception {
        var programs = LabPrograms.find();
        assumeTrue(programs.isPresent(), "no kube-apiserver of 1.34 or later and etcd in the lab's cache");
        try (var server = new ApiServer(programs.get(), folder)) {
            var host = new LoopbackHost().route(ApiServer.VIP + ":8443", server.port);
            Callable<Connection> open =
                    () -> new KubernetesApi().connect(Examples.ha(), server.kubeconfig(), List.of(host));
            try (var api = open.call()) {
                var real = new RealApi(api);
                real.fill();
                try (var through = Kha.over(real.beside(open), o -> o.executor(Runnable::run))) {
                    var plan = through.planRotation(cluster, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA);
                    through.apply(plan).orThrow();
                    assertTrue(
                            through.planRotation(cluster, Rotation.TRUST_BOTH).isEmpty());
                    assertFalse(plan.toJson().contains(base64("hidden")));
                }
                assertEquals(
                        List.of(
                                "default/kube-root-ca.crt: has a different ca.crt",
                                "default/robot: has a different ca.crt",
                                "default/DaemonSet/a: its controller has not seen the change",
                                "default/DaemonSet/a: updatedNumberScheduled is 0 of 1",
                                "default/DaemonSet/a: numberAvailable is 0 of 1",
                                "default/Deployment/a: its controller has not seen the change",
                                "default/Deployment/a: updatedReplicas is 1 of 2",
                                "default/Deployment/a: availableReplicas is 0 of 1",
                                "default/StatefulSet/a: its controller has not seen the change",
                                "default/StatefulSet/a: updatedReplicas is 0 of 1",
                                "default/StatefulSet/a: readyReplicas is 0 of 1",
                                "default/daemon: still exists",
                                "default/manual: still exists",
                                "default/replica: still exists",
                                "default/stateful: still exists"),
                        real.awaited);
                assertEquals(
                        "certificate-authority-data: " + base64(authorities()),
                        real.get(INFO).text("data", "kubeconfig"));
                assertTrue(real.get(EXTENSIONS).text("data", "client-ca-file").contains(authorities()));
            }
        }
    }

    private final class RealApi {
        final List<String> awaited = new ArrayList<>();
        private final Connection api;
        private final Map<String, List<String>> statuses = Map.of(
                "daemonsets",
                new ArrayList<>(
                        List.of("desiredNumberScheduled: 1", "updatedNumberScheduled: 1", "numberAvailable: 1")),
                "deployments",
                new ArrayList<>(List.of(
                        "replicas: 2, updatedReplicas: 1", "replicas: 1", "readyReplicas: 1, availableReplicas: 1")),
                "statefulsets",
                new ArrayList<>(List.of("replicas: 1", "updatedReplicas: 1", "readyReplicas: 1")));

        RealApi(Connection api) {
            this.api = api;
        }

        void fill() throws InterruptedException {
            for (int i = 0;
                    i < 100
                            && (get(EXTENSIONS).name().isEmpty()
                                    || get("/api/v1/namespaces/default").name().isEmpty());
                    i++) {
                Thread.sleep(200);
            }
            post(INFO, "data: {kubeconfig: 'certificate-authority-data: b2xk'}");
            post(ROOT, "data: {ca.crt: old}");
            send(
                    "POST",
                    "/api/v1/namespaces/default/secrets",
                    json("{metadata: {name: robot, annotations: {kubernetes.io/service-account.name: robot}},"
                            + " type: kubernetes.io/service-account-token, stringData: {token: hidden}}"));
            for (var kind : statuses.keySet()) {
                send("POST", APPS + kind, workload("a", CONTAINERS));
            }
            send("POST", APPS + "statefulsets", workload("b", CONTAINERS));
            send(
                    "PATCH",
                    APPS + "statefulsets/b",
                    json("{spec: {updateStrategy: {type: OnDelete, rollingUpdate: null}}}"));
            for (int i = 0; i < 500; i++) { // these fill the first page of every list of pods
                post(PODS + "/a" + i, "spec: {nodeName: n, automountServiceAccountToken: false, " + CONTAINERS + "}");
            }
            pod("daemon", "DaemonSet", "a", "n");
            pod("replica", "ReplicaSet", "a-123", "n");
            pod("stateful", "StatefulSet", "a", "n");
            pod("manual", "StatefulSet", "b", "n");
            pod("unscheduled", "Job", "a", "");
            pod("ended", "Job", "a", "n");
            send("PATCH", PODS + "/ended/status", json("{status: {phase: Succeeded}}"));
        }

        private void post(String path, String fields) {
            int slash = path.lastIndexOf('/');
            send(
                    "POST",
                    path.substring(0, slash),
                    json("{metadata: {name: " + path.substring(slash + 1) + "}, " + fields + "}"));
        }

        private void pod(String name, String kind, String owner, String node) {
            send("POST", PODS, json("""
                    metadata:
                      name: %s
                      labels: {pod-template-hash: "123"}
                      ownerReferences: [{apiVersion: apps/v1, kind: %s, name: %s, uid: u}]
                    spec: {nodeName: "%s", %s, volumes: [{name: v, projected: {sources: [{configMap: {name: kube-root-ca.crt}}]}}]}
                    """.formatted(name, kind, owner, node, CONTAINERS)));
        }

        Transport beside(Callable<Connection> open) {
            return (Transport) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {Transport.class},
                    (_, method, arguments) -> method.getName().equals("cluster")
                            ? Optional.of(controlled(open.call()))
                            : method.invoke(fleet, arguments));
        }

        private Connection controlled(Connection connection) {
            return (Connection) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {Connection.class},
                    (_, method, arguments) -> method.getName().equals("execute")
                            ? connection.execute((Batch) arguments[0], controller((Batch) arguments[0]))
                            : method.invoke(connection, arguments));
        }

        private Watch controller(Batch batch) {
            return new Watch() {
                private int current;

                @Override
                public void begin(int index) {
                    current = index;
                }

                @Override
                public String needless() {
                    var wait = (Op.AwaitCondition) batch.ops().get(current);
                    OwnConditions.lacking(wait, text(wait.path())).orElseThrow().stream()
                            .limit(1)
                            .forEach(unmet -> {
                                awaited.add(unmet.toString());
                                advance(wait.path().replaceFirst("\\?.*", "").replaceFirst(".*/", ""), unmet.name());
                            });
                    return "";
                }
            };
        }

        private void advance(String kind, String name) {
            switch (kind) {
                case "configmaps" ->
                    send("PATCH", ROOT, new Gson().toJson(Map.of("data", Map.of("ca.crt", authorities()))));
                case "secrets" -> send("PATCH", TOKEN, json("{data: {ca.crt: '" + base64(authorities()) + "'}}"));
                case "pods" -> {
                    send("DELETE", PODS + "/" + name + "?gracePeriodSeconds=0", "");
                    pod(name, "StatefulSet", "a", "n"); // with the same name, but not the old pod
                }
                default ->
                    send(
                            "PATCH",
                            APPS + kind + "/" + name + "/status",
                            json("{status: {observedGeneration: 2, "
                                    + Objects.requireNonNull(statuses.get(kind)).removeFirst() + "}}"));
            }
        }

        Doc get(String path) {
            return Doc.parse(text(path));
        }

        private String text(String path) {
            var read = new Read.Api(path);
            return ((ApiAnswer) Objects.requireNonNull(
                            execute(Batch.reading(List.of(read))).answers().get(read)))
                    .body();
        }

        private void send(String method, String path, String body) {
            var op = new Op.Api(
                    path,
                    method,
                    path,
                    method.equals("PATCH") ? MERGE : "application/json",
                    Content.of(body),
                    Map.of());
            var result = execute(new Batch(List.of(op), List.of(), 1)).results().getFirst();
            assertTrue(result.ok(), path + ": " + result.err());
        }

        private Reply execute(Batch batch) {
            try {
                return api.execute(batch, Watch.NONE);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
