package io.kha.k8s.internal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kha.Access;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.KhaException;
import io.kha.Manifests;
import io.kha.Secret;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Installed;
import io.kha.internal.render.Flannel;
import io.kha.internal.step.StepId;
import io.kha.k8s.ClusterClient;
import io.kha.k8s.Examples;
import io.kha.k8s.KubernetesApi;
import io.kha.k8s.Leftovers;
import io.kha.k8s.LoopbackHost;
import io.kha.k8s.OpensTunnels;
import io.kha.k8s.internal.application.Api;
import io.kha.k8s.internal.application.Deployed;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.k8s.internal.json.Yamls;
import io.kha.k8s.internal.objects.Desired;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.scenarios.ApiServer;
import io.kha.scenarios.ApplicationTest;
import io.kha.scenarios.LabPrograms;
import io.kha.scenarios.Loopback;
import io.kha.scenarios.ManifestsTest;
import io.kha.scenarios.Nodes;
import io.kha.step.Decision;
import io.kha.step.Placement;
import io.kha.step.Step;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.Content;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.Read;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.util.Config;
import java.io.IOException;
import java.io.StringReader;
import java.net.Socket;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against a real kube-apiserver. */
@OpensTunnels
@Tag("slow")
class KubernetesApiTest {
    private static final String VIP = ApiServer.VIP + ":8443";
    private static final String MASTER = ApiServer.MASTER + ":6443";
    private static ApiServer server;

    private LoopbackHost host;
    private Connection api;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        var programs = LabPrograms.find();
        assumeTrue(programs.isPresent(), "no kube-apiserver of 1.34 or later and etcd in the lab's cache");
        server = new ApiServer(programs.get(), folder);
        var host = new LoopbackHost().route(VIP, server.port);
        try (var api = new KubernetesApi().connect(Examples.ha(), server.kubeconfig(), List.of(host))) {
            var ready = new Read.Api("/readyz");
            for (int i = 0; i < 100 && !ok(api, ready); i++) {
                Thread.sleep(200);
            }
        }
    }

    private static boolean ok(Connection api, Read.Api read) throws InterruptedException {
        var answer =
                api.execute(Batch.reading(List.of(read)), Watch.NONE).answers().get(read);
        return answer instanceof ApiAnswer a && a.found();
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @BeforeEach
    void connect() throws Exception {
        host = new LoopbackHost().route(VIP, server.port).route(MASTER, server.port);
        api = new KubernetesApi().connect(Examples.ha(), server.kubeconfig(), List.of(host));
    }

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void readsObjectsAndTheirAbsence() throws Exception {
        assertEquals(200, read("/api/v1/namespaces/kube-system").status());
        assertEquals(
                "kube-system",
                Doc.parse(read("/api/v1/namespaces/kube-system").body()).name());
        assertEquals(404, read("/api/v1/namespaces/nowhere").status());
        assertEquals(List.of(VIP), host.asked.stream().distinct().toList());
    }

    @Test
    void aBatchUsesOneTunnel() throws Exception {
        api.execute(
                Batch.reading(List.of(
                        new Read.Api("/api/v1/nodes"), new Read.Api("/readyz"), new Read.Api("/api/v1/namespaces"))),
                Watch.NONE);
        assertEquals(1, host.opened.size());
    }

    @Test
    void createsOnceHoweverOftenItIsAsked() throws Exception {
        var create = ObjectOps.create(
                "create ConfigMap", CONFIG_MAPS, CONFIG_MAPS + "/once", Content.of(configMap("once", "a: b")));
        assertTrue(done(create).ok());
        assertTrue(done(create).ok());
        var delete = new Op.Api("delete it", "DELETE", CONFIG_MAPS + "/once", "", Content.of(""), Map.of());
        assertTrue(done(delete).ok());
        assertTrue(done(delete).ok());
        assertEquals(404, read(CONFIG_MAPS + "/once").status());
    }

    @Test
    void anApplicationIsDeployedTwiceWithoutAChange() throws IOException {
        try (var client = ClusterClient.through(_ -> host, Examples.ha(), new Access(server.kubeconfig()))) {
            var own = new Api(client.api());
            for (int turn = 0; turn < 2; turn++) {
                for (var workload : Deployed.of(own, ApplicationTest.WEB).workloads()) {
                    var now = own.object(workload.path()).orElseThrow();
                    assertEquals(1, now.number("metadata", "generation"), now::toString);
                }
            }
            var old = "{apiVersion: policy/v1beta1, kind: PodDisruptionBudget, metadata: {name: x}}";
            var e = assertThrows(KhaException.class, () -> Deployed.of(own, old));
            assertEquals(
                    "the cluster has no PodDisruptionBudget of policy/v1beta1: write apiVersion: policy/v1",
                    e.getMessage());
        }
    }

    @Test
    void whatTheApiRefusesIsAResultWithItsMessage() throws Exception {
        var result =
                done(ObjectOps.apply("apply", CONFIG_MAPS + "/Bad_Name", Content.of(configMap("Bad_Name", "a: b"))));
        assertEquals(1, result.exit());
        assertTrue(result.err().startsWith("HTTP 422: ") && result.err().contains("Bad_Name"), result.err());
    }

    @Test
    void aSecretBodyArrives() throws Exception {
        var secret = Content.of(Secret.of("{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"metadata\":"
                + "{\"name\":\"hidden\"},\"stringData\":{\"k\":\"v\"}}"));
        assertTrue(done(ObjectOps.apply("apply", "/api/v1/namespaces/default/secrets/hidden", secret))
                .ok());
        assertEquals(
                "dg==",
                Doc.parse(read("/api/v1/namespaces/default/secrets/hidden").body())
                        .text("data", "k"));
    }

    @Test
    void kubeProxyIsPointedAtTheEndpointAndRecycledOnce() throws Exception {
        KubeProxy.install(this::done, "https://192.168.60.71:6443");
        var step = new KubeProxyEndpoint();
        var decision = decide(step);
        assertEquals(
                List.of(
                        "point kube-proxy at https://192.168.60.80:8443 if needed",
                        "restart kube-proxy's pods if they run with an older configuration"),
                Given.describe(decision));
        carryOut(decision);
        assertInstanceOf(Decision.Satisfied.class, decide(step));
        var config =
                new KubeProxyConfig(Doc.parse(read(KubeProxyEndpoint.CONFIG_MAP).body()));
        assertEquals(List.of("https://192.168.60.80:8443"), config.servers());
        assertEquals(KubeProxy.CONFIG, config.data().get("config.conf"));
        var daemonSet = Doc.parse(read(KubeProxyEndpoint.DAEMON_SET).body());
        assertEquals("2", daemonSet.text("metadata", "generation"));
    }

    @Test
    void flannelIsAppliedOnceAndAgainWhenItChanges() throws Exception {
        var step = flannel(Examples.ha());
        var decision = decide(step);
        assertEquals(6, Given.describe(decision).size());
        carryOut(decision);
        assertInstanceOf(Decision.Satisfied.class, decide(step));
        var changed = Examples.ha().with(c -> c.network(Cni.flannel("10.245.0.0/16")));
        var next = new Given(changed).read(api, step).decide(step);
        assertEquals(
                List.of(
                        "apply ConfigMap kube-flannel/kube-flannel-cfg",
                        "apply DaemonSet kube-flannel/kube-flannel-ds"),
                Given.describe(next));
        carryOut(next);
        assertInstanceOf(
                Decision.Satisfied.class, new Given(changed).read(api, step).decide(step));
    }

    @Test
    void beforeServerSideApplyItIsCreatedAndMerged() throws Exception {
        var old = Examples.ha("1.15.12");
        var step = new Manifest(
                StepId.NETWORK_FLANNEL, "test", c -> Flannel.manifest(c).replace("flannel", "old"));
        carryOut(new Given(old).read(api, step).decide(step));
        assertInstanceOf(
                Decision.Satisfied.class, new Given(old).read(api, step).decide(step));
        var changed = old.with(c -> c.network(Cni.flannel("10.245.0.0/16")));
        carryOut(new Given(changed).read(api, step).decide(step));
        assertInstanceOf(
                Decision.Satisfied.class, new Given(changed).read(api, step).decide(step));
        var config = Doc.parse(
                read("/api/v1/namespaces/kube-old/configmaps/kube-old-cfg").body());
        assertTrue(config.text("data", "net-conf.json").contains("10.245.0.0/16"), config.toString());
    }

    @Test
    void theDnsGetsItsSettingsAndItsDefaultsAgain() throws Exception {
        var plain = Examples.ha().with(c -> c.network(Cni.none("10.244.0.0/16"))); // no pod runs here
        var coredns = Desired.of(Addons.manifest(plain));
        coredns.forEach(object ->
                assertTrue(done(object.op(ApiRelease.of(plain), () -> false)).ok(), object::name));
        var before = Doc.parse(read(DnsSpread.DEPLOYMENT).body()).at("spec");
        var corefile = Doc.parse(read(DnsChanges.CONFIG).body()).at("data");
        var set = plain.with(c -> c.dns(d -> d.replicas(3)
                .requests(Map.of("cpu", "0.25"))
                .limits(Map.of("cpu", "1000m", "memory", "1024Mi"))
                .upstream("10.0.0.2")
                .zone("corp.example", "10.0.0.3:5353")));
        var step = new DnsSet();

        carryOut(new Given(set).asking(api).decide(step));
        assertEquals(Decision.satisfied(), new Given(set).asking(api).decide(step));
        var deployment = read(DnsSpread.DEPLOYMENT).body();
        assertTrue(deployment.contains("\"limits\":{\"cpu\":\"1\",\"memory\":\"1Gi\"}"), deployment);

        carryOut(new Given(plain).asking(api).decide(step));
        assertEquals(Decision.satisfied(), new Given(plain).asking(api).decide(step));
        assertEquals(before, Doc.parse(read(DnsSpread.DEPLOYMENT).body()).at("spec"));
        assertEquals(corefile, Doc.parse(read(DnsChanges.CONFIG).body()).at("data"));
        coredns.forEach(object -> done(ObjectOps.delete("delete it", object.path())));
    }

    @Test
    void manifestsAreInstalledChangedAndPurged() throws Exception {
        var text = ManifestsTest.SHOP
                .replace("name: shop}", "name: store}")
                .replace("namespace: shop", "namespace: default");
        // It is in no namespace, and the cluster has no gadgets.
        var gadget = "{apiVersion: shop.example/v1, kind: Gadget, metadata: {name: late}}";
        var cache = new AddonObjects.Cache();
        var shop = Manifests.of("shop", text).timeout(Duration.ofSeconds(1));
        var cluster = Examples.ha().with(c -> c.addons(io.kha.Addons.of(shop)));
        converge(cluster, new ManifestsNoted(cache, List.of()), new ManifestsApplied(shop, cache));
        var waits = assertInstanceOf(
                Decision.Change.class, new Given(cluster).asking(api).decide(new ManifestsReady(shop, cache)));
        assertTrue(done(waits.ops().getFirst()).err().contains("seed: not Complete yet"), waits::toString);

        var blue = Manifests.of(
                "shop",
                text.replace("red", "blue")
                        .replace("replicas: 1", "replicas: 2")
                        .replace("hunter2", "hunter3"));
        var changed = cluster.with(c -> c.addons(io.kha.Addons.of(blue)));
        assertEquals(
                "ConfigMap default/web changes data.color (\"red\" -> \"blue\");  Secret default/login was made from another manifest; "
                        + " Deployment default/web changes spec.replicas (1 -> 2)",
                assertInstanceOf(Decision.Change.class, given(changed).decide(new ManifestsApplied(blue, cache)))
                        .reason());
        converge(changed, new ManifestsApplied(blue, cache));

        var late = Manifests.of("late", gadget);
        var dropped = cluster.with(c -> c.addons(io.kha.Addons.of(late)));
        converge(
                dropped,
                new ManifestsNoted(cache, List.of()),
                new ManifestsRemoved(cache),
                new ManifestsApplied(late, cache));
        assertEquals(
                404, read("/apis/apps/v1/namespaces/default/deployments/web").status());
        assertEquals(
                404,
                read("/apis/shop.example/v1/namespaces/default/gadgetry/one").status());
        assertEquals(
                200,
                read("/apis/shop.example/v1/namespaces/default/gadgetry/late").status());

        // No controller-manager runs here that would end the deletion of a namespace or a claim.
        for (var path : List.of("/api/v1/namespaces/store", "/api/v1/namespaces/default/persistentvolumeclaims/data")) {
            assertTrue(done(ObjectOps.merge("keep it", path, Content.of("{\"metadata\":{\"annotations\":null}}")))
                    .ok());
        }
        converge(Examples.ha().with(c -> c.addons(io.kha.Addons.none().purge("shop"))), new ManifestsRemoved(cache));
        assertEquals(
                404,
                read("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/gadgetry.shop.example")
                        .status());
        assertEquals(404, read(Records.CONFIG_MAPS + "/kha-manifests").status());
    }

    @Test
    void objectsThatWereThereAreGivenBack() throws Exception {
        var web = """
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: found, namespace: default},
                 spec: {selector: {matchLabels: {app: found}}, template: {metadata: {labels: {app: found}},
                   spec: {containers: [{name: web, image: "%s", ports: [{containerPort: %d}], env: [%s]}]}}}}
                """;
        var login = "{apiVersion: v1, kind: Secret, metadata: {name: found, namespace: default}, stringData: {%s}}";
        var theirs = Desired.of(web.formatted("web:1", 80, "{name: B, value: b}, {name: A, value: $(B)}") + "---\n"
                + login.formatted("user: ada, password: theirs"));
        for (var each : theirs) {
            var body = each.body().replace(ObjectOps.DIGEST, "example.org/made");
            assertTrue(done(ObjectOps.create("make it", each.list(), each.path(), Content.of(body)))
                    .ok());
        }
        var before = contents(theirs);

        var cache = new AddonObjects.Cache();
        var first = Manifests.of(
                "own",
                web.formatted("web:2", 8080, "{name: B, value: c}, {name: C, value: d}") + "---\n"
                        + login.formatted("password: mine, extra: more"));
        converge(with(first), new ManifestsNoted(cache, List.of()), new ManifestsApplied(first, cache));
        var second = Manifests.of(
                "own",
                web.formatted("web:2", 8080, "{name: D, value: e}") + "---\n" + login.formatted("password: mine"));
        assertEquals(
                "Secret default/found removes 1 key;  Deployment default/found changes spec.template.spec.containers[0].ports,"
                        + " spec.template.spec.containers[0].env, and gives back spec.template.spec.containers[web].env[B],"
                        + " and removes spec.template.spec.containers[web].env[C]",
                assertInstanceOf(Decision.Change.class, given(with(second)).decide(new ManifestsApplied(second, cache)))
                        .reason());
        converge(with(second), new ManifestsApplied(second, cache));
        converge(Examples.ha(), new ManifestsRemoved(cache));

        assertEquals(before, contents(theirs));
        assertEquals(
                404, read("/api/v1/namespaces/kube-system/secrets/kha-found").status());
    }

    /** Release 6edc1b59 sent stringData, and did not note what was there. */
    @Test
    void theObjectsOfAnEarlierReleaseTellWhatItHasDone() throws Exception {
        var secret = "{apiVersion: v1, kind: Secret, metadata: {name: %s, namespace: default%s}, stringData: {%s}}";
        var mark = ", annotations: {io.kha/digest: earlier}";
        var list = "/api/v1/namespaces/default/secrets";
        var lines = List.of("old Secret " + list + "/made", "old Secret " + list + "/taken");
        done(Records.write("note them", Installed.RECORD, lines, false, Examples.ha()));
        var theirs = Yamls.read(secret.formatted("taken", "", "user: ada")).toString();
        done(ObjectOps.create("make it", list, list + "/taken", Content.of(theirs)));
        Thread.sleep(1100); // the API's times are whole seconds
        for (var name : List.of("made", "taken")) {
            var body = Content.of(secret.formatted(name, mark, "a: one, b: two"));
            assertTrue(
                    done(ObjectOps.apply("apply it", list + "/" + name, body)).ok());
        }

        var cache = new AddonObjects.Cache();
        var old = Manifests.of(
                "old", secret.formatted("made", "", "a: one") + "\n---\n" + secret.formatted("taken", "", "a: one"));
        converge(with(old), new ManifestsApplied(old, cache));
        assertEquals(
                Map.of("a", "b25l"),
                Doc.parse(read(list + "/made").body()).at("data").texts());

        converge(Examples.ha(), new ManifestsRemoved(cache));
        assertEquals(404, read(list + "/made").status());
        assertEquals(
                Map.of("a", "b25l", "user", "YWRh"),
                Doc.parse(read(list + "/taken").body()).at("data").texts());
    }

    private List<Doc> contents(List<Desired> objects) throws Exception {
        var contents = new ArrayList<Doc>();
        for (var each : objects) {
            var object = Doc.parse(read(each.path()).body());
            contents.addAll(List.of(object.at("metadata", "annotations"), object.at("spec"), object.at("data")));
        }
        return contents;
    }

    private static Cluster with(Manifests addon) {
        return Examples.ha().with(c -> c.addons(io.kha.Addons.of(addon)));
    }

    private Given given(Cluster cluster) {
        return new Given(cluster)
                .asking(api)
                .told(cluster.masters().getFirst().name(), Read.text("/etc/machine-id"), FileState.ABSENT);
    }

    private void converge(Cluster cluster, Step... steps) {
        for (var step : steps) {
            carryOut(given(cluster).decide(step));
            assertEquals(Decision.satisfied(), given(cluster).decide(step));
        }
    }

    @Test
    void everyCheckGetsItsAnswers() throws Exception {
        for (var check : new KubernetesApi().checks()) {
            var found = check.findings(new Given(Examples.ha()).read(api, check));
            assertTrue(found.stream().noneMatch(f -> f.what().contains("answered")), check.id() + ": " + found);
        }
        var reached = new EndpointAnswers().findings(new Given(Examples.ha()).read(api, new EndpointAnswers()));
        assertEquals(
                List.of("m2", "m3"), // only m1 leads anywhere
                reached.stream().map(Diagnostic::host).toList());
    }

    @Test
    void waitsForNodesAndTellsWhatItSawLast() throws Exception {
        Nodes.put(this::done, "n1", "True", "kubelet is posting ready status");
        Nodes.put(this::done, "n2", "False", "cni plugin not initialized");
        var fails = new Op.AwaitCondition(
                "3 nodes are Ready", "/api/v1/nodes", List.of("n1", "n2", "n3"), 0, "Ready", millis(300), millis(100));
        var failed = done(fails);
        assertEquals(137, failed.exit());
        assertEquals("n2: not Ready: cni plugin not initialized\nn3: does not exist", failed.err());
        var later = new Thread(() -> {
            try (var other = new KubernetesApi().connect(Examples.ha(), server.kubeconfig(), List.of(host))) {
                Thread.sleep(300);
                Nodes.put(op -> done(other, op), "n2", "True", "ready");
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        });
        later.start();
        var waits = new Op.AwaitCondition(
                "2 nodes are Ready", "/api/v1/nodes", List.of("n1", "n2"), 0, "Ready", millis(20_000), millis(50));
        assertTrue(done(waits).ok());
        later.join();
    }

    /** No kubelet is there: a pod that was put on a node stays as it is. */
    @Test
    void podsOnNodesThatTheDefinitionDoesNotNameAreNotWaitedFor() throws Exception {
        KubeProxy.install(this::done, "https://192.168.60.71:6443");
        for (var node : List.of("m1", "m2", "m3", "w8", "w9")) {
            KubeProxy.pod(this::done, node, !node.startsWith("w"));
        }
        var step = AddonReady.kubeProxy();
        var decision = decide(step);
        assertEquals(
                "there are 3 of 4",
                assertInstanceOf(Decision.Change.class, decision).reason());
        KubeProxy.pod(this::done, "w1", true);
        carryOut(decision);
        assertInstanceOf(Decision.Satisfied.class, decide(step));
    }

    @Test
    void aWaitEndsAlsoBetweenTwoLooksWhenItIsNeedless() throws Exception {
        var waits = new Op.AwaitCondition(
                "2 nodes are Ready", "/api/v1/nodes", List.of("never"), 0, "Ready", millis(60_000), millis(30_000));
        var began = System.nanoTime();
        var watch = new Watch() {
            @Override
            public String needless() {
                return System.nanoTime() - began > millis(500).toNanos() ? "enough" : "";
            }
        };
        var result = api.execute(new Batch(List.of(waits), List.of(), 1), watch)
                .results()
                .getFirst();
        assertEquals(1, result.exit());
        assertTrue(result.err().endsWith("kha stopped waiting: enough"), result.err());
        assertTrue(System.nanoTime() - began < millis(10_000).toNanos());
    }

    @Test
    void goesOnByAMastersOwnAddressWhenTheEndpointFails() throws Exception {
        host.cut(VIP);
        host.opened.forEach(KubernetesApiTest::end);
        assertEquals(200, read("/api/v1/nodes").status());
        var direct = read("https://" + ApiServer.VIP + ":8443/readyz");
        assertEquals(0, direct.status());
        assertTrue(direct.body().contains("192.168.60.80 port 8443: Connection refused"), direct.body());
        host.route(VIP, server.port);
        assertEquals(new ApiAnswer(200, "ok"), read("https://" + ApiServer.VIP + ":8443/readyz"));
    }

    @Test
    void aWriteThatWasNotSentGoesAnotherWay() throws Exception {
        host.cut(VIP);
        host.opened.forEach(KubernetesApiTest::end);
        Thread.sleep(5500); // until the pool has let go of the broken connection
        var create = ObjectOps.create(
                "create", CONFIG_MAPS, CONFIG_MAPS + "/other-way", Content.of(configMap("other-way", "a: b")));
        assertTrue(done(create).ok());
    }

    @Test
    void anotherClustersCertificateIsRefused() throws Exception {
        var other = Secret.of(server.kubeconfig().revealText().replace(ApiServer.VIP, "192.168.60.99"));
        host.route("192.168.60.99:8443", server.port).cut(MASTER);
        var e = assertThrows(
                TransportException.class, () -> new KubernetesApi().connect(Examples.ha(), other, List.of(host)));
        assertEquals(TransportException.Kind.HOST_KEY, e.kind());
        assertTrue(
                String.valueOf(e.getMessage())
                        .contains("192.168.60.99 port 8443: the certificate was not issued by this cluster"),
                e.getMessage());
    }

    @Test
    void overACallersClientNothingOfItIsClosed() throws Exception {
        ApiClient callers =
                Config.fromConfig(new StringReader(server.kubeconfig().revealText()));
        callers.setHttpClient(callers.getHttpClient()
                .newBuilder()
                .socketFactory(new Loopback(server.port))
                .build());
        try (var over = KubernetesApi.over(callers).connect(Examples.ha(), Secret.of(""), List.of())) {
            assertTrue(done(
                            over,
                            ObjectOps.apply("apply", CONFIG_MAPS + "/over", Content.of(configMap("over", "a: b"))))
                    .ok());
        }
        assertFalse(callers.getHttpClient().dispatcher().executorService().isShutdown());
        var ready = new okhttp3.Request.Builder()
                .url(callers.getBasePath() + "/readyz")
                .build();
        try (var answer = callers.getHttpClient().newCall(ready).execute()) {
            assertEquals(200, answer.code());
        }
        callers.getHttpClient().connectionPool().evictAll();
        callers.getHttpClient().dispatcher().executorService().shutdown();
    }

    @Test
    void closeLeavesNoThreadNoSocketAndNoProvider() throws Exception {
        var providers = Arrays.toString(Security.getProviders());
        read("/api/v1/nodes");
        api.close();
        assertTrue(host.opened.stream().allMatch(Socket::isClosed));
        Leftovers.none();
        assertEquals(providers, Arrays.toString(Security.getProviders()));
        assertThrows(TransportException.class, () -> read("/api/v1/nodes"));
    }

    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";

    private static Step flannel(Cluster cluster) {
        return new KubernetesApi()
                .placements().stream()
                        .filter(p -> !p.where().apply(cluster).isEmpty())
                        .map(Placement::step)
                        .filter(s -> s.id().equals("network/flannel"))
                        .findFirst()
                        .orElseThrow();
    }

    private static String configMap(String name, String data) {
        return new Doc(Yamls.read("{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + "}, data: {" + data
                                + "}}")
                        .node())
                .toString();
    }

    private static Duration millis(int n) {
        return Duration.ofMillis(n);
    }

    private static void end(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private ApiAnswer read(String path) throws InterruptedException {
        var read = new Read.Api(path);
        var answers = api.execute(Batch.reading(List.of(read)), Watch.NONE).answers();
        return (ApiAnswer) Objects.requireNonNull(answers.get(read));
    }

    private Decision decide(Step step) throws InterruptedException {
        return new Given(Examples.ha()).read(api, step).asking(api).decide(step);
    }

    private void carryOut(Decision decision) {
        var ops = assertInstanceOf(Decision.Change.class, decision).ops();
        for (var op : ops) {
            var result = done(op);
            assertTrue(result.ok(), op.describe() + ": " + result.err());
        }
    }

    private OpResult done(Op op) {
        return done(api, op);
    }

    private static OpResult done(Connection connection, Op op) {
        try {
            return connection
                    .execute(new Batch(List.of(op), List.of(), 1), Watch.NONE)
                    .results()
                    .getFirst();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
