package io.kha.k8s.internal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.KhaException;
import io.kha.Version;
import io.kha.internal.nodes.RunningPods;
import io.kha.internal.objects.Doc;
import io.kha.internal.recipe.workloads.OwnConditions;
import io.kha.k8s.ApiDocs;
import io.kha.k8s.Examples;
import io.kha.k8s.KubernetesApi;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.k8s.internal.json.Pods;
import io.kha.k8s.internal.json.Yamls;
import io.kha.k8s.internal.objects.Desired;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Placement;
import io.kha.step.Step;
import io.kha.step.UnknownRead;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Content;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What steps decide on what the API answered. */
class StepsTest {
    private static final String SERVER = "https://192.168.60.80:8443";
    private final String daemonSets = KubeProxyEndpoint.DAEMON_SET;

    @Test
    void kubeProxyWithTheRightServerIsOnlyRecycledToCarryItsDigest() {
        var config = KubeProxy.configMap(SERVER);
        var given = given().there(KubeProxyEndpoint.CONFIG_MAP, config).there(daemonSets, KubeProxy.daemonSet());
        assertEquals(
                List.of("restart kube-proxy's pods if they run with an older configuration"),
                Given.describe(given.decide(new KubeProxyEndpoint())));
        var digest = new KubeProxyConfig(Doc.parse(config)).digest();
        given.there(daemonSets, ApiDocs.daemonSet(digest, 2, 2));
        assertInstanceOf(Decision.Satisfied.class, given.decide(new KubeProxyEndpoint()));
    }

    @Test
    void kubeProxyKeepsItsPodsUnlessItsConfigurationIsNewerThanItsDaemonSet() {
        var config = Doc.parse(KubeProxy.configMap(SERVER)).copy();
        var writes = config.edit("metadata").putArray("managedFields");
        var daemonSet = Doc.parse(KubeProxy.daemonSet()).copy();
        daemonSet.edit("metadata").put("creationTimestamp", "2026-11-30T07:00:00Z");
        assertTrue(kubeProxyPatch(config, daemonSet).has("spec"), "nothing tells the configuration's age");

        writes.addObject().put("time", "2026-11-30T07:00:00Z");
        var note = kubeProxyPatch(config, daemonSet);
        assertFalse(note.has("spec"), note::toString);
        var noted = daemonSet.copy();
        noted.edit("metadata", "annotations").put(KubeProxyConfig.NOTE, note.annotation(KubeProxyConfig.NOTE));
        assertInstanceOf(Decision.Satisfied.class, kubeProxy(config, noted));
        config.edit("data").put("config.conf", "mode: iptables");
        assertTrue(kubeProxyPatch(config, noted).has("spec"), "from now on the digest decides");

        writes.addObject().put("time", "2026-11-30T07:00:01Z");
        assertTrue(kubeProxyPatch(config, daemonSet).has("spec"));
    }

    private Decision kubeProxy(Doc config, Doc daemonSet) {
        return given().there(KubeProxyEndpoint.CONFIG_MAP, config.toString())
                .there(daemonSets, daemonSet.toString())
                .decide(new KubeProxyEndpoint());
    }

    private Doc kubeProxyPatch(Doc config, Doc daemonSet) {
        var change = assertInstanceOf(Decision.Change.class, kubeProxy(config, daemonSet));
        return Doc.parse(((Content.Text) ((Op.Api) change.ops().getFirst()).body()).text());
    }

    @Test
    void kubeProxysPodsAreRecycledWhenSomebodyElseChangedTheConfiguration() {
        var before = new KubeProxyConfig(Doc.parse(KubeProxy.configMap(SERVER))).digest();
        var given = given().there(
                        KubeProxyEndpoint.CONFIG_MAP,
                        KubeProxy.configMap(SERVER).replace("nftables", "iptables"))
                .there(daemonSets, ApiDocs.daemonSet(before, 2, 2));
        assertEquals(1, Given.describe(given.decide(new KubeProxyEndpoint())).size());
    }

    @Test
    void onlyTheServerOfKubeProxysKubeconfigChanges() {
        var wrong = new KubeProxyConfig(Doc.parse(KubeProxy.configMap("https://192.168.60.71:6443")));
        var right = wrong.at(SERVER);
        assertEquals(List.of(SERVER), right.servers());
        assertEquals(
                Yamls.read(KubeProxy.kubeconfig(SERVER)),
                Yamls.read(right.data().getOrDefault("kubeconfig.conf", "")));
        assertEquals(wrong.data().get("config.conf"), right.data().get("config.conf"));
    }

    @Test
    void aClusterWithoutKubeProxyIsLeftAlone() {
        var given = given().absent(KubeProxyEndpoint.CONFIG_MAP).absent(daemonSets);
        assertInstanceOf(Decision.Satisfied.class, given.decide(new KubeProxyEndpoint()));
    }

    @Test
    void waitsForTheNodesOfHostsThatAnswer() {
        var given = given().there(NodesReady.NODES, ApiDocs.nodes("m1", "m2", "m3"));
        var change = assertInstanceOf(Decision.Change.class, given.decide(new NodesReady()));
        assertEquals("w1: does not exist", change.reason());
        assertEquals("wait until 4 nodes are Ready", change.ops().getFirst().describe());
        given.silent(Examples.ha().workers().getFirst());
        assertInstanceOf(Decision.Satisfied.class, given.decide(new NodesReady()));
    }

    /** The API shows all pods of the control plane as Ready, with the hash {@code a1}. The scheduler of m2 runs in the given pod. */
    private Given schedulerIn(String first, String now) {
        var pods = new ArrayList<String>();
        var given = given();
        for (var master : List.of("m1", "m2", "m3")) {
            for (var program : List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler")) {
                var name = program + "-" + master;
                pods.add(ApiDocs.pod(name, master, "", true)
                        .replace(
                                "\"labels\"",
                                "\"uid\":\"of-" + name + "\",\"annotations\":{\"" + RunningPods.HASH
                                        + "\":\"a1\"},\"labels\""));
            }
            given.told(master, RunningPods.READ, new CommandAnswer(0, "kube-apiserver pods/a1/\n", ""));
        }
        Map.of(RunningPods.READ, first, RunningPods.NOW, now)
                .forEach((read, hash) ->
                        given.told("m2", read, new CommandAnswer(0, "kube-scheduler pods/" + hash + "/\n", "")));
        return given.there(Pods.PATH, ApiDocs.list(pods.toArray(String[]::new)));
    }

    @Test
    void aReadyPodFromBeforeARestartDoesNotCount() {
        var change =
                assertInstanceOf(Decision.Change.class, schedulerIn("b2", "b2").decide(new ControlPlaneReady()));
        assertEquals("the API still shows the pods from before a restart: kube-scheduler-m2", change.reason());
        var gone = assertInstanceOf(Op.AwaitCondition.class, change.ops().get(0));
        var shown = schedulerIn("b2", "b2").get(new Read.Api(Pods.PATH)).body();
        assertEquals(1, OwnConditions.lacking(gone, shown).orElseThrow().size());
        assertEquals(Optional.of(List.of()), OwnConditions.lacking(gone, shown.replace("of-kube-scheduler-m2", "new")));
        assertEquals(
                "wait until the control plane's 9 pods are Ready",
                change.ops().get(1).describe());
    }

    @Test
    void noPodIsWaitedForBecauseOfAnOldAnswer() {
        assertInstanceOf(Decision.Satisfied.class, schedulerIn("b2", "a1").decide(new ControlPlaneReady()));
    }

    @Test
    void refusesWhatWaitingDoesNotMend() {
        var older = ApiDocs.nodes("m1", "m2", "m3", "w1").replaceFirst("v1.36.2", "v1.35.4");
        assertEquals("m1: the node has Kubernetes 1.35.4, not 1.36.2", refusal(given().there(NodesReady.NODES, older)));
        var address = Examples.ha().masters().get(1).address();
        assertEquals(
                "m2: the node at " + address + " has the name node-2",
                refusal(given().there(NodesReady.NODES, ApiDocs.list(at(address, "node-2", "True")))));
    }

    @Test
    void nodesThatAreDeadRefuseNobody() {
        var address = Examples.ha().masters().get(1).address();
        for (var nodes : List.of(
                ApiDocs.list(at(address, "node-2", "Unknown")),
                ApiDocs.list(at(address, "node-2", "True"), ApiDocs.node("m2", "True", "", "v1.36.2")),
                ApiDocs.list(ApiDocs.node("m2", "Unknown", "", "v1.35.4")))) {
            assertInstanceOf(
                    Decision.Change.class,
                    given().there(NodesReady.NODES, nodes).decide(new NodesReady()),
                    nodes);
        }
    }

    private static String at(String address, String name, String ready) {
        var addresses = "\"status\":{\"addresses\":[{\"type\":\"InternalIP\",\"address\":\"" + address + "\"}],";
        return ApiDocs.node(name, ready, "", "v1.36.2").replace("\"status\":{", addresses);
    }

    private static String refusal(Given given) {
        var refused = assertInstanceOf(Decision.Refused.class, given.decide(new NodesReady()));
        return refused.why().where() + ": " + refused.why().what();
    }

    @Test
    void waitsForKubeProxyOnEveryNodeAndForDns() {
        var proxies = Pods.PATH + "?labelSelector=k8s-app%3Dkube-proxy";
        var given = given().there(KubeProxyEndpoint.DAEMON_SET, "{}")
                .there(proxies, ApiDocs.list(ApiDocs.pod("p1", "m1", "kube-proxy", true), pending("p2")));
        var change = assertInstanceOf(Decision.Change.class, given.decide(AddonReady.kubeProxy()));
        assertEquals("p2: not Ready yet; there are 2 of 4", change.reason());
        var wait = assertInstanceOf(Op.AwaitCondition.class, change.ops().getFirst());
        assertEquals("wait until kube-proxy is Ready on every node", wait.describe());
        assertEquals(proxies, wait.path());
        var all = List.of("m1", "m2", "m3", "w1").stream()
                .map(n -> ApiDocs.pod("p" + n, n, "kube-proxy", true))
                .toArray(String[]::new);
        assertInstanceOf(
                Decision.Satisfied.class,
                given.there(proxies, ApiDocs.list(all)).decide(AddonReady.kubeProxy()));
        var leftOut = given().absent("/apis/apps/v1/namespaces/kube-system/deployments/coredns");
        assertInstanceOf(Decision.Satisfied.class, leftOut.decide(AddonReady.dns()));
    }

    @Test
    void waitsForFlannelOnEveryNode() {
        var pods = FlannelHealthy.PODS + "?labelSelector=app%3Dflannel";
        var all = Stream.of("m1", "m2", "m3", "w1").map(n -> ApiDocs.pod("f-" + n, n, "flannel", true));
        var given = given().there(pods, ApiDocs.list(all.toArray(String[]::new)));
        assertInstanceOf(Decision.Satisfied.class, given.decide(AddonReady.flannel()));
        given.there(pods, ApiDocs.list(ApiDocs.pod("f-m1", "m1", "flannel", false)));
        var change = assertInstanceOf(Decision.Change.class, given.decide(AddonReady.flannel()));
        assertEquals("f-m1: not Ready (False); there are 1 of 4", change.reason());
        assertEquals(
                "wait until flannel is Ready on every node",
                change.ops().getFirst().describe());
        change = assertInstanceOf(
                Decision.Change.class, given.there(pods, ApiDocs.list()).decide(AddonReady.flannel()));
        assertEquals("there are 0 of 4", change.reason());
    }

    @Test
    void ofKubeProxyOnlyThePodsOnTheDefinitionsNodesCount() {
        var proxies = Pods.PATH + "?labelSelector=k8s-app%3Dkube-proxy";
        var own = Stream.of("m1", "m2", "m3", "w1").map(n -> ApiDocs.pod("p-" + n, n, "kube-proxy", true));
        var others = Stream.of(
                ApiDocs.pod("p-w9", "w9", "kube-proxy", false), ApiDocs.pod("p-w2", "w2", "kube-proxy", true));
        var all = Stream.concat(own, others).toList();
        var given = given().there(KubeProxyEndpoint.DAEMON_SET, "{}")
                .there(proxies, ApiDocs.list(all.toArray(String[]::new)));
        assertInstanceOf(Decision.Satisfied.class, given.decide(AddonReady.kubeProxy()));

        var without = new ArrayList<>(all.subList(1, all.size()));
        without.add(pending("p-m1"));
        given.there(proxies, ApiDocs.list(without.toArray(String[]::new)));
        var change = assertInstanceOf(Decision.Change.class, given.decide(AddonReady.kubeProxy()));
        assertEquals("p-m1: not Ready yet", change.reason());
        var wait = assertInstanceOf(Op.AwaitCondition.class, change.ops().getFirst());
        assertEquals("wait until kube-proxy is Ready on every node of the definition", wait.describe());
        assertEquals(proxies + "&fieldSelector=spec.nodeName!%3Dw2,spec.nodeName!%3Dw9", wait.path());
        assertEquals(4, wait.atLeast());

        given.there(proxies, ApiDocs.list(without.subList(1, all.size() - 1).toArray(String[]::new)));
        change = assertInstanceOf(Decision.Change.class, given.decide(AddonReady.kubeProxy()));
        assertEquals("there are 2 of 4", change.reason(), "others do not stand in for one that is missing");
    }

    @Test
    void dnsThatIsAllOnOneNodeIsRestartedOnceForEachSetOfNodes() {
        var given = dns("m1", "m1").there(NodesReady.NODES, ApiDocs.nodes("m2", "m1"));
        var change = assertInstanceOf(Decision.Change.class, given.decide(new DnsSpread()));
        assertEquals("all 2 pods are on m1", change.reason());
        var roll = assertInstanceOf(Op.Api.class, change.ops().get(0));
        assertEquals("PATCH " + DnsSpread.DEPLOYMENT, roll.method() + " " + roll.path());
        var labels = Doc.parse(((Content.Text) roll.body()).text()).at("spec", "template", "metadata", "labels");
        var set = labels.text(DnsSpread.LABEL);
        assertTrue(set.matches("[0-9a-f]{8}-[0-9a-f]{8}"), set);
        var wait = assertInstanceOf(Op.AwaitCondition.class, change.ops().get(1));
        assertEquals(DnsSpread.PODS + ",io.kha/spread-over%3D" + set, wait.path());
        assertEquals(2, wait.atLeast());
        var rule = Doc.parse(((Content.Text) roll.body()).text()).at("spec", "template", "spec", "affinity");
        assertEquals(
                "kubernetes.io/hostname",
                rule.at("podAntiAffinity", "preferredDuringSchedulingIgnoredDuringExecution")
                        .items()
                        .getFirst()
                        .text("podAffinityTerm", "topologyKey"));
        assertTrue(rule.toString().contains(set), "only new pods keep new pods away: " + rule);
        assertTrue(
                rule.toString().matches(".*podAffinityTerm.*labelSelector.*topologyKey.*weight.*"),
                "a plan that another JVM saved has the same digest: " + rule);
        var own = coredns("").replace("\"metadata\"", "\"spec\":{\"affinity\":{}},\"metadata\"");
        change = assertInstanceOf(
                Decision.Change.class, given.there(DnsSpread.DEPLOYMENT, own).decide(new DnsSpread()));
        var body = ((Content.Text) ((Op.Api) change.ops().get(0)).body()).text();
        assertFalse(body.contains("affinity"), "its own rule is left alone: " + body);

        given.there(DnsSpread.DEPLOYMENT, coredns(set));
        assertInstanceOf(Decision.Satisfied.class, given.decide(new DnsSpread()));
        given.there(DnsSpread.PODS, pods("2026-11-30T07:00:00Z", "2026-11-30T07:00:59Z"));
        assertInstanceOf(Decision.Satisfied.class, given.decide(new DnsSpread()), "the scheduler wants them there");
        given.there(DnsSpread.PODS, pods("2026-11-30T07:00:00Z", "2026-11-30T07:01:01Z"));
        change = assertInstanceOf(Decision.Change.class, given.decide(new DnsSpread()), "an outage put one there");
        var next = assertInstanceOf(Op.Api.class, change.ops().get(0));
        set = Doc.parse(((Content.Text) next.body()).text())
                .at("spec", "template", "metadata", "labels")
                .text(DnsSpread.LABEL);
        given.there(DnsSpread.DEPLOYMENT, coredns(set));
        assertInstanceOf(Decision.Satisfied.class, given.decide(new DnsSpread()), "it has been asked for");
        given.there(NodesReady.NODES, ApiDocs.nodes("m1", "m2", "m3"));
        assertInstanceOf(Decision.Change.class, given.decide(new DnsSpread()), "another node could take one now");
    }

    @Test
    void dnsThatADrainHasMovedAtOnceIsRestarted() {
        var given = dns("m1", "m1").there(NodesReady.NODES, ApiDocs.nodes("m1", "m2"));
        var roll = assertInstanceOf(Decision.Change.class, given.decide(new DnsSpread()))
                .ops()
                .getFirst();
        var label = Doc.parse(((Content.Text) ((Op.Api) roll).body()).text())
                .text("spec", "template", "metadata", "labels", DnsSpread.LABEL);
        var ended = "{\"status\":{\"conditions\":[{\"type\":\"Progressing\",\"reason\":\"NewReplicaSetAvailable\","
                + "\"lastUpdateTime\":\"2026-11-30T07:00:05Z\"}]},";
        given.there(DnsSpread.DEPLOYMENT, ended + coredns(label).substring(1));
        given.there(DnsSpread.PODS, pods("2026-11-30T07:00:04Z", "2026-11-30T07:00:05Z"));
        assertInstanceOf(Decision.Satisfied.class, given.decide(new DnsSpread()), "the scheduler wants them there");
        given.there(DnsSpread.PODS, pods("2026-11-30T07:00:06Z", "2026-11-30T07:00:07Z"));
        assertInstanceOf(Decision.Change.class, given.decide(new DnsSpread()));
    }

    @Test
    void dnsIsRestartedAfterARestoreOntoBareHosts() {
        var two = ApiDocs.nodes("m1", "m2");
        var given = dns("m1", "former").there(NodesReady.NODES, two);
        var change = assertInstanceOf(Decision.Change.class, given.decide(new DnsSpread()));
        assertEquals("a pod is on a node that no longer exists", change.reason());

        var label = Doc.parse(((Content.Text) ((Op.Api) change.ops().getFirst()).body()).text())
                .text("spec", "template", "metadata", "labels", DnsSpread.LABEL);
        given.there(DnsSpread.DEPLOYMENT, coredns(label))
                .there(DnsSpread.PODS, pods("2026-11-30T07:00:00Z", "2026-11-30T07:00:01Z"));
        for (var joined : List.of("06", "08")) {
            var made = "\"creationTimestamp\":\"2026-11-30T" + joined + ":00:00Z\",";
            given.there(NodesReady.NODES, two.replace("\"name\":\"m2\"", made + "\"name\":\"m2\""));
            assertEquals(joined.equals("08"), given.decide(new DnsSpread()) instanceof Decision.Change, joined);
        }
    }

    @Test
    void dnsIsLeftAloneWhereARestartWouldNotSpreadIt() {
        var two = ApiDocs.nodes("m1", "m2");
        for (var given : List.of(
                dns("m1", "m2").there(NodesReady.NODES, two),
                dns("m1").there(NodesReady.NODES, two),
                dns("m1", "").there(NodesReady.NODES, two),
                dns("m1", "m1").there(NodesReady.NODES, ApiDocs.nodes("m1")),
                dns("m1", "m1").there(NodesReady.NODES, with("m2", "\"unschedulable\":true")),
                dns("m1", "m1").there(NodesReady.NODES, with("m2", taint("gpu"))),
                dns("m1", "m1")
                        .there(
                                NodesReady.NODES,
                                ApiDocs.list(
                                        ApiDocs.node("m1", "True", "", "v1.36.2"),
                                        ApiDocs.node("m2", "Unknown", "", "v1.36.2"))),
                dns("m1", "m1")
                        .there(NodesReady.NODES, two)
                        .silent(Examples.ha().workers().getFirst()),
                dns("m1", "m1")
                        .there(NodesReady.NODES, two)
                        .there(DnsSpread.DEPLOYMENT, coredns("").replace("{\"replicas", "{\"paused\":true,\"replicas")),
                dns("m1", "m1").there(NodesReady.NODES, two).absent(DnsSpread.DEPLOYMENT))) {
            assertInstanceOf(Decision.Satisfied.class, given.decide(new DnsSpread()));
        }
        for (var key : List.of(
                "node-role.kubernetes.io/control-plane",
                "node.cilium.io/agent-not-ready",
                "node.kubernetes.io/not-ready",
                "node.kubernetes.io/unschedulable")) {
            var given = dns("m1", "m1").there(NodesReady.NODES, with("m2", taint(key)));
            assertInstanceOf(Decision.Change.class, given.decide(new DnsSpread()), key);
        }
    }

    /** The cluster's DNS with a pod on each of these. */
    private static Given dns(String... nodes) {
        var pods = IntStream.range(0, nodes.length)
                .mapToObj(i -> ApiDocs.pod("coredns-" + i, nodes[i], "kube-dns", true))
                .toArray(String[]::new);
        return given().there(DnsSpread.PODS, ApiDocs.list(pods)).there(DnsSpread.DEPLOYMENT, coredns(""));
    }

    /** Other pods, all on one node, that were made at these times. */
    private static String pods(String... made) {
        return ApiDocs.list(Stream.of(made)
                .map(time -> ApiDocs.pod("made-" + time, "m1", "kube-dns", true)
                        .replace("\"metadata\":{", "\"metadata\":{\"creationTimestamp\":\"" + time + "\","))
                .toArray(String[]::new));
    }

    private static String coredns(String set) {
        return "{\"spec\":{\"replicas\":2,\"template\":{\"metadata\":{\"labels\":{\"" + DnsSpread.LABEL + "\":\"" + set
                + "\"}}}}}";
    }

    private static String with(String node, String spec) {
        var other = ApiDocs.node(node, "True", "", "v1.36.2");
        return ApiDocs.list(
                ApiDocs.node("m1", "True", "", "v1.36.2"),
                other.substring(0, other.length() - 1) + ",\"spec\":{" + spec + "}}");
    }

    private static String taint(String key) {
        return "\"taints\":[{\"key\":\"" + key + "\",\"effect\":\"NoSchedule\"}]";
    }

    @Test
    void aPodThatWasEvictedIsNotWaitedForButItsReplacementIs() {
        var dns = Pods.PATH + "?labelSelector=k8s-app%3Dkube-dns";
        var evicted = ApiDocs.pod("dns-1", "m1", "kube-dns", false).replace("\"Running\"", "\"Failed\"");
        var given = given().there("/apis/apps/v1/namespaces/kube-system/deployments/coredns", "{}")
                .there(dns, ApiDocs.list(evicted, ApiDocs.pod("dns-2", "m2", "kube-dns", true)));
        assertInstanceOf(Decision.Satisfied.class, given.decide(AddonReady.dns()));
        given.there(dns, ApiDocs.list(evicted, pending("dns-2")));
        var change = assertInstanceOf(Decision.Change.class, given.decide(AddonReady.dns()));
        assertEquals("dns-2: not Ready yet", change.reason());
        given.there(dns, ApiDocs.list(evicted));
        change = assertInstanceOf(Decision.Change.class, given.decide(AddonReady.dns()));
        assertEquals("there are 0 of 1", change.reason());
    }

    @Test
    void withoutANetworkOfKhasNothingWaitsForOne() {
        var without = Examples.ha().with(c -> c.network(Cni.none("10.244.0.0/16")));
        assertEquals(
                List.of(
                        "network/flannel",
                        "network/policies",
                        "nodes/ready",
                        "flannel/ready",
                        "network/policies-ready",
                        "dns/ready"),
                waits(Examples.ha()).stream()
                        .filter(id -> !waits(without).contains(id))
                        .toList());
        // The DNS pods are spread only after a move of the endpoint.
        var given = new Given(without).there(DnsSpread.DEPLOYMENT, "{}");
        without.masters().forEach(master -> given.told(master.name(), DnsSpread.MOVED, FileState.ABSENT));
        var unknown = new UnknownRead(Fleet.API, new Read.Api(DnsSpread.PODS), UnknownRead.Why.UNREACHABLE);
        assertInstanceOf(Decision.Satisfied.class, new DnsSpread().bound(given, given, unknown));
        assertInstanceOf(Decision.Satisfied.class, new DnsSpread().decideOnAnswers(given, given));
    }

    private static List<String> waits(Cluster cluster) {
        return new KubernetesApi()
                .placements().stream()
                        .filter(placement -> !placement.where().apply(cluster).isEmpty())
                        .map(placement -> placement.step().id())
                        .toList();
    }

    @Test
    void doesNotWaitForPodsWhileHostsAreAbsent() {
        var given = given().there(KubeProxyEndpoint.DAEMON_SET, "{}")
                .there(Pods.PATH + "?labelSelector=k8s-app%3Dkube-proxy", ApiDocs.list(pending("p1")))
                .silent(Examples.ha().workers().getFirst());
        assertInstanceOf(Decision.Satisfied.class, given.decide(AddonReady.kubeProxy()));
    }

    private static String pending(String name) {
        return "{\"metadata\":{\"name\":\"" + name + "\"},\"status\":{\"phase\":\"Pending\"}}";
    }

    @Test
    void anAnswerThatSaysNothingIsRefused() {
        var given = given().answered(NodesReady.NODES, 403, "{\"message\":\"nodes is forbidden\"}");
        var refused = assertInstanceOf(Decision.Refused.class, given.decide(new NodesReady()));
        assertEquals(
                "GET /api/v1/nodes answered 403: nodes is forbidden",
                refused.why().what());
    }

    @Test
    void withoutAnApiThePlanShowsWhatWillHappen() {
        var cluster = Examples.ha();
        var shown = new KubernetesApi()
                .placements().stream()
                        .filter(p -> !p.where().apply(cluster).isEmpty())
                        .map(Placement::step)
                        .flatMap(s -> Given.describe(bound(s)).stream())
                        .toList();
        assertEquals(
                List.of(
                        "point kube-proxy at https://192.168.60.80:8443 if needed",
                        "restart kube-proxy's pods if they run with an older configuration",
                        "apply Namespace kube-flannel",
                        "apply ServiceAccount kube-flannel/flannel",
                        "apply ClusterRole flannel",
                        "apply ClusterRoleBinding flannel",
                        "apply ConfigMap kube-flannel/kube-flannel-cfg",
                        "apply DaemonSet kube-flannel/kube-flannel-ds",
                        "apply ServiceAccount kube-system/kha-network-policies",
                        "apply ClusterRole kha-network-policies",
                        "apply ClusterRoleBinding kha-network-policies",
                        "apply DaemonSet kube-system/kha-network-policies",
                        "wait until 4 nodes are Ready",
                        "wait until kube-proxy is Ready on every node",
                        "wait until flannel is Ready on every node",
                        "wait until the NetworkPolicy controller is Ready on every node",
                        "wait until the cluster's DNS is Ready",
                        "restart the DNS pods if all are on one node",
                        "wait until the restarted DNS is Ready",
                        "wait until all DNS pods are Ready",
                        "wait until the control plane's 9 pods are Ready"),
                shown);
        assertEquals("prod", cluster.name());
    }

    @Test
    void whatIsAppliedToABareClusterIsWhatThePlanShowed() {
        var step = flannel();
        var given = given();
        Desired.of(io.kha.internal.render.Flannel.manifest(Examples.ha())).forEach(d -> given.absent(d.path()));
        var decided = assertInstanceOf(Decision.Change.class, given.decide(step));
        assertEquals(assertInstanceOf(Decision.Change.class, bound(step)).ops(), decided.ops());
    }

    @Test
    void flannelIsPlacedOnlyWhereItIsTheNetwork() {
        var bridged = Examples.ha().with(c -> c.network(io.kha.Cni.bridge("10.244.0.0/16")));
        var places = new KubernetesApi()
                .placements().stream()
                        .filter(p -> p.step().id().equals("network/flannel"))
                        .findFirst()
                        .orElseThrow();
        assertEquals(List.of(Fleet.API), List.copyOf(places.where().apply(Examples.ha())));
        assertEquals(List.of(), List.copyOf(places.where().apply(bridged)));
    }

    @Test
    void aManifestOfAnUnknownKindIsRefusedByName() {
        var e = assertThrows(
                KhaException.class,
                () -> Desired.of("{apiVersion: example.org/v1, kind: Gadget, metadata: {name: x}}"));
        assertEquals(
                "the manifest has a Gadget of example.org/v1, a kind that neither Kubernetes nor the manifest defines:"
                        + " add its CustomResourceDefinition to the manifest",
                e.getMessage());
    }

    @Test
    void theBodyOfAnAppliedObjectCarriesItsDigest() {
        var desired = Desired.of("{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {a: '1'}}")
                .getFirst();
        var op = assertInstanceOf(Op.Api.class, desired.op(new ApiRelease(Version.parse("1.36.2")), () -> false));
        assertEquals("/api/v1/namespaces/default/configmaps/x?fieldManager=kha&force=true", op.path());
        assertEquals(
                desired.digest(),
                Doc.parse(((Content.Text) op.body()).text()).text("metadata", "annotations", "io.kha/digest"));
    }

    private static Step flannel() {
        return new KubernetesApi()
                .placements().stream()
                        .map(Placement::step)
                        .filter(s -> s.id().equals("network/flannel"))
                        .findFirst()
                        .orElseThrow();
    }

    private static Decision bound(Step step) {
        var unknown = new UnknownRead(Fleet.API, new Read.Api("/"), UnknownRead.Why.UNREACHABLE);
        return step.bound(given(), given(), unknown);
    }

    private static Given given() {
        return new Given(Examples.ha());
    }
}
