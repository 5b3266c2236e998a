package io.kha.k8s.internal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.DualStack;
import io.kha.Hosts;
import io.kha.Kubeadm.Component;
import io.kha.Wording;
import io.kha.internal.nodes.HostPortRules;
import io.kha.internal.objects.AddressUser;
import io.kha.internal.objects.Doc;
import io.kha.internal.step.RepairWaits;
import io.kha.internal.util.JsonTrees;
import io.kha.k8s.ApiDocs;
import io.kha.k8s.Examples;
import io.kha.k8s.KubernetesApi;
import io.kha.k8s.internal.json.Pods;
import io.kha.k8s.internal.json.Warnings;
import io.kha.k8s.internal.json.Yamls;
import io.kha.step.Check;
import io.kha.transport.CommandAnswer;
import io.kha.transport.FileState;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each check is seen to be content with a healthy cluster, and to find what it is there for. */
class ChecksTest {
    private static final String SERVER = "https://192.168.60.80:8443";
    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/";
    private static final String NODE_LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
    private static final String NOW = "2026-11-21T10:00:00.000000Z";

    @Test
    void aHealthyClusterHasNoFindings() {
        for (var check : new KubernetesApi().checks()) {
            assertEquals(List.of(), found(check, healthy()), check.id());
        }
    }

    @Test
    void aHostPortWithoutItsRule() {
        assertEquals(
                List.of(
                        "ERROR network/host-ports w1: the pod web/front has no NAT rule for its hostPort 80/TCP, as after a"
                                + " firewall reload that flushes all rules: recreate the pod with `kubectl -n web delete pod front`"),
                hostPorts(false, "btime 10 90"));
        assertEquals(List.of(), hostPorts(false, "tcp dport 80 dnat to 10.244.0.4:80\nbtime 10 90"));
        assertEquals(List.of(), hostPorts(true, "btime 10 90"));
        assertEquals(List.of(), hostPorts(false, ""), "no portmap");
        assertEquals(List.of(), hostPorts(false, "btime 10 60"), "the pod is newer than the list");
        assertEquals(List.of(), hostPorts(false, "btime 70 90"), "its status is older than the boot");
    }

    private static List<String> hostPorts(boolean hostNetwork, String rules) {
        var pod = "{metadata: {name: front, namespace: web}, spec: {nodeName: w1, hostNetwork: " + hostNetwork
                + ", containers: [{ports: [{hostPort: 80, protocol: TCP}, {containerPort: 1}]}]}, status: {phase: Running,"
                + " conditions: [{type: Ready, status: 'True', lastTransitionTime: '1970-01-01T00:01:00Z'}]}}";
        return found(
                new HostPortsForwarded(),
                healthy()
                        .there(PortsLeftFree.PODS, ApiDocs.list(Yamls.read(pod).toString()))
                        .told("w1", HostPortRules.READ, new CommandAnswer(0, rules, "")));
    }

    @Test
    void anApiServiceWithoutAServer() {
        var broken = Yamls.read("{metadata: {name: v1.example.org}, spec: {service: {namespace: web, name: api}},"
                        + " status: {conditions: [{type: Available, status: 'False', reason: ServiceNotFound}]}}")
                .toString();
        var given = healthy().there(AggregatedApis.PATH, ApiDocs.list(broken, broken.replace("False", "True")));
        assertEquals(
                List.of(
                        "WARNING api/aggregated: the APIService v1.example.org is unavailable, so deleted namespaces stay"
                                + " Terminating: ServiceNotFound: check the pods of the Service web/api; if it is gone for good,"
                                + " run `kubectl delete apiservice v1.example.org`"),
                found(new AggregatedApis(), given));
    }

    @Test
    void aWebhookFailsOnlyIfTheApiCannotCallIt() {
        var denied = "admission webhook 'pods.example.org' denied the request";
        assertEquals(List.of(), webhook(400, denied, true));
        assertEquals(List.of(), webhook(403, "exceeded quota", true));
        assertEquals(List.of(), webhook(500, "failed calling webhook \\\"other\\\": EOF", true));
        assertEquals(List.of("EOF"), webhook(500, "failed calling webhook \\\"pods.example.org\\\": EOF", true));
        assertEquals(List.of("its Service policy/engine is missing"), webhook(400, "does not support dry run", false));
        assertEquals(List.of("it or another webhook did not answer within 20 seconds"), webhook(504, "Timeout", true));
    }

    /** Why the webhook is reported, if the API gives this answer to the dry run. */
    private static List<String> webhook(int status, String message, boolean hasService) {
        var configuration =
                Yamls.read("{metadata: {name: policy}, webhooks: [{name: pods.example.org, timeoutSeconds: 30,"
                        + " clientConfig: {service: {namespace: policy, name: engine}},"
                        + " rules: [{apiGroups: [''], operations: [CREATE], resources: [pods]}]}]}");
        var given = healthy()
                .there(WebhooksAnswer.path("MutatingWebhookConfiguration"), ApiDocs.list(configuration.toString()))
                .there("/api/v1/namespaces", ApiDocs.list("{\"metadata\":{\"name\":\"default\"}}"))
                .answered("/api/v1/namespaces/policy/services/engine", hasService ? 200 : 404, "{}")
                .answered(WebhooksAnswer.dryRun("default").read(), status, "{\"message\":\"" + message + "\"}");
        return found(new WebhooksAnswer(), given).stream()
                .map(it -> it.replaceFirst("ERROR .* MutatingWebhookConfiguration policy: (.*): repair .*", "$1"))
                .toList();
    }

    @Test
    void theEndpointDoesNotAnswer() {
        var given = healthy().answered(SERVER + "/readyz", 0, "192.168.60.80 port 8443: Connection refused");
        assertEquals(
                List.of("ERROR api/endpoint: the API does not answer at its endpoint 192.168.60.80:8443:"
                        + " 192.168.60.80"
                        + " port 8443: Connection refused: check the load balancer, and which host has the address"),
                found(new EndpointAnswers(), given));
    }

    @Test
    void withoutAnyReadyApiserverTheLoadBalancerIsNotBlamed() {
        var given = healthy().answered(SERVER + "/readyz", 500, "");
        for (int master = 71; master <= 73; master++) {
            given = given.answered("https://192.168.60." + master + ":6443/readyz", 500, "");
        }
        assertEquals(
                "ERROR api/endpoint: the API does not answer at its endpoint 192.168.60.80:8443: the answer is 500:"
                        + " check kube-apiserver and etcd on the masters, since none has a ready apiserver",
                found(new EndpointAnswers(), given).getFirst());
    }

    @Test
    void oneMastersApiserverIsNotReady() {
        var given = healthy().answered("https://192.168.60.72:6443/readyz", 500, "[-]etcd failed");
        assertEquals(
                List.of("ERROR api/endpoint m2: the apiserver is not ready: the answer is 500: check the pod"
                        + " kube-apiserver-m2 and etcd"),
                found(new EndpointAnswers(), given));
    }

    @Test
    void nodesThatAreDownStallDaemonSets() {
        assertEquals(
                List.of("WARNING nodes/healthy: the DaemonSet logs/agent still runs old pods, and its rollout can"
                        + " stall while these nodes are not Ready: w1: " + RepairWaits.STALLED),
                stalled("Unknown", "RollingUpdate", 2, 0));
        assertEquals(List.of(), stalled("Unknown", "RollingUpdate", 3, 0), "only the pod of w1 is old");
        assertEquals(1, stalled("Unknown", "RollingUpdate", 3, 1).size(), "the pod of w1 is counted apart");
        assertEquals(List.of(), stalled("Unknown", "OnDelete", 0, 0));
        assertEquals(List.of(), stalled("True", "RollingUpdate", 0, 0));
    }

    private static List<String> stalled(String ready, String strategy, int updated, int misscheduled) {
        var set = "{metadata: {name: agent, namespace: logs}, spec: {updateStrategy: {type: " + strategy
                + "}}, status: {currentNumberScheduled: 4, numberUnavailable: 1, updatedNumberScheduled: " + updated
                + ", numberMisscheduled: " + misscheduled + "}}";
        var given = healthy()
                .there(NodesReady.NODES, ApiDocs.list(ApiDocs.node("w1", ready, "", "v1.36.2")))
                .there("/apis/apps/v1/daemonsets", ApiDocs.list(Yamls.read(set).toString()));
        return found(new NodesHealthy(), given).stream()
                .filter(line -> line.contains("DaemonSet"))
                .toList();
    }

    @Test
    void nodesThatAreMissingNotReadyOldCordonedOrOthers() {
        var given = healthy()
                .there("/apis/apps/v1/daemonsets", ApiDocs.list())
                .there(
                        NodesReady.NODES,
                        ApiDocs.list(
                                ApiDocs.node("m1", "Unknown", "Kubelet stopped posting node status.", "v1.36.2"),
                                ApiDocs.node("m2", "True", "", "v1.36.1"),
                                "{\"spec\":{\"unschedulable\":true},"
                                        + ApiDocs.node("m3", "True", "", "v1.36.2")
                                                .substring(1),
                                ApiDocs.node("w9", "True", "", "v1.36.2")));
        assertEquals(
                List.of(
                        "ERROR nodes/healthy m1: not Ready: Kubelet stopped posting node status.: read the"
                                + " kubelet's log on the host with `journalctl -u kubelet`",
                        "ERROR nodes/healthy m2: the node has Kubernetes 1.36.1, not 1.36.2: "
                                + NodesReady.KEEP.text(Wording.JAVA),
                        "WARNING nodes/healthy m3: the node is cordoned, so it accepts no new pods: run `kubectl uncordon m3`",
                        "ERROR nodes/healthy w1: the host is not a node of the cluster: "
                                + "apply the definition to join the host. If the host had joined before, run `systemctl restart kubelet` there",
                        "WARNING nodes/healthy: the definition does not name these nodes of the cluster: w9:"
                                + " add them to the definition,"
                                + " or name them in .leaving(..); nodes that joined with a join command from kha need not be listed"),
                found(new NodesHealthy(), given));
    }

    @Test
    void aKubeletThatTheApiDoesNotReachIsNamedUnlessItsHostIsSilent() {
        var given = healthy().answered(kubelet("w1"), 503, "{\"message\":\"no route to host\"}");
        var found = found(new KubeletsReached(), given).toString();
        assertTrue(
                found.matches("\\[ERROR nodes/kubelets w1: .*: no route to host: .*TCP 10250[^,]*, read [^,]*"), found);
        given.silent(Examples.ha().host("w1"));
        assertEquals(3, new KubeletsReached().furtherReads(given).size());
        assertEquals(List.of(), found(new KubeletsReached(), given));
    }

    @Test
    void controlPlanePodsThatAreMissingOrCrash() {
        var given = healthy()
                .there(
                        Pods.PATH,
                        ApiDocs.pods(
                                List.of("kube-scheduler-m2", "kube-apiserver-m3"),
                                ApiDocs.pod("kube-apiserver-m3", "m3", "", false)));
        assertEquals(
                List.of(
                        "ERROR control-plane/pods m2: no pod kube-scheduler-m2: check that"
                                + " /etc/kubernetes/manifests/kube-scheduler.yaml exists, and read the kubelet's log",
                        "ERROR control-plane/pods m3: pod kube-apiserver-m3 is not ready: CrashLoopBackOff:"
                                + " run `kubectl -n"
                                + " kube-system logs kube-apiserver-m3`"),
                found(new ControlPlanePods(), given));
    }

    @Test
    void onlyASingleMasterDoesWithoutAnElection() {
        var several = Examples.ha()
                .with(c -> c.kubeadm(k -> k.extraArgs(Component.SCHEDULER, Map.of("leader-elect", "false"))));
        assertEquals(
                List.of(
                        "ERROR control-plane/leaders: kube-scheduler has no leader: remove its flag leader-elect from the"
                                + " definition, because several masters need an election"),
                found(new Leaders(), healthy(several).absent(LEASES + "kube-scheduler")));
        var single = several.with(c -> c.masters(several.masters().getFirst()));
        assertEquals(List.of(), found(new Leaders(), healthy(single).absent(LEASES + "kube-scheduler")));
        assertEquals(List.of(LEASES + "kube-controller-manager"), new LeadersPart().paths(single));
    }

    @Test
    void aLeaderThatIsMissingStrangeOrStale() {
        var missing = healthy().absent(LEASES + "kube-scheduler");
        assertEquals(
                List.of("ERROR control-plane/leaders: kube-scheduler has no leader: read the logs of its pods on the"
                        + " masters"),
                found(new Leaders(), missing));
        var strange = healthy().there(LEASES + "kube-scheduler", ApiDocs.lease("kube-scheduler", "laptop_4b1e", NOW));
        assertEquals(
                List.of(
                        "WARNING control-plane/leaders: kube-scheduler is led by laptop_4b1e, which is not a master of this cluster: find out which other cluster uses this API or etcd"),
                found(new Leaders(), strange));
        var renamed = healthy()
                .there(LEASES + "kube-scheduler", ApiDocs.lease("kube-scheduler", "laptop_4b1e", NOW))
                .calledItself(Examples.ha().masters().get(1), "laptop");
        assertEquals(List.of(), found(new Leaders(), renamed), "a host's own name is not its node's");
        var stale = healthy()
                .there(
                        LEASES + "kube-scheduler",
                        ApiDocs.lease("kube-scheduler", "m2_4b1e", "2026-11-21T09:58:00.000000Z"));
        assertEquals(
                List.of("ERROR control-plane/leaders m2: kube-scheduler's leader has not renewed its lease for 120 s:"
                        + " read the logs of its pods on the masters"),
                found(new Leaders(), stale));
    }

    @Test
    void aSchedulerThatHasJustStartedGetsTimeForItsElection() {
        assertEquals(List.of(), leadersAfterRestart("09:58:37", "09:59:45"));
        assertEquals(1, leadersAfterRestart("09:58:00", "09:58:30").size(), "it has had its time");
        assertEquals(1, leadersAfterRestart("09:50:00", "09:59:45").size(), "it keeps crashing");
    }

    private List<String> leadersAfterRestart(String renewed, String started) {
        var pods = JsonTrees.orMissing(ApiDocs.pods());
        pods.path("items")
                .forEach(pod -> pod.withObject("/status/containerStatuses/0/state/running")
                        .put("startedAt", "2026-11-21T" + started + "Z"));
        var lease = ApiDocs.lease("kube-scheduler", "m2_4b1e", "2026-11-21T" + renewed + ".000000Z");
        return found(
                new Leaders(), healthy().there(Pods.PATH, pods.toString()).there(LEASES + "kube-scheduler", lease));
    }

    @Test
    void nobodyCouldTakeOver() {
        var given = healthy().there(Pods.PATH, ApiDocs.pods(List.of("kube-scheduler-m1", "kube-scheduler-m3")));
        assertEquals(
                List.of(
                        "ERROR control-plane/leaders: kube-scheduler has no other process on standby that could take over as leader:"
                                + " start its pods on the other masters"),
                found(new Leaders(), given));
    }

    @Test
    void before120LeadersAreInAnAnnotationOfEndpoints() {
        var old = Examples.ha("1.19.16");
        var record = "{\\\"holderIdentity\\\":\\\"m1.example.com_9f\\\",\\\"leaseDurationSeconds\\\":15,"
                + "\\\"renewTime\\\":\\\"2026-11-21T09:50:00Z\\\"}";
        var endpoints =
                "{\"metadata\":{\"annotations\":{\"control-plane.alpha.kubernetes.io/leader\":\"" + record + "\"}}}";
        var given = new Given(old)
                .there(Pods.PATH, ApiDocs.pods())
                .there(NODE_LEASES, ApiDocs.list(ApiDocs.lease("m1", "m1", NOW)))
                .there("/api/v1/namespaces/kube-system/endpoints/kube-scheduler", endpoints)
                .there(
                        "/api/v1/namespaces/kube-system/endpoints/kube-controller-manager",
                        endpoints.replace("09:50:00Z", "09:59:58Z"));
        assertEquals(
                List.of("ERROR control-plane/leaders m1: kube-scheduler's leader has not renewed its lease for"
                        + " 600 s: read the logs of its pods on the masters"),
                found(new Leaders(), given));
    }

    @Test
    void kubeProxyAtAnotherAddress() {
        var elsewhere = KubeProxy.configMap("https://192.168.60.71:6443");
        var given = healthy()
                .there(KubeProxyEndpoint.CONFIG_MAP, elsewhere)
                .there(KubeProxyEndpoint.DAEMON_SET, ApiDocs.daemonSet(digest(elsewhere), 2, 2));
        assertEquals(
                List.of("ERROR kube-proxy/healthy: kube-proxy uses the API at https://192.168.60.71:6443, not at"
                        + " https://192.168.60.80:8443: apply the definition"),
                found(new KubeProxyHealthy(), given));
    }

    @Test
    void kubeProxyMissingOnANodeOrWithAnOldConfiguration() {
        var given = healthy().there(Pods.PATH, ApiDocs.pods(List.of("kube-proxy-w1")));
        assertEquals(
                List.of("ERROR kube-proxy/healthy w1: no kube-proxy pod is ready on this node: run `kubectl -n"
                        + " kube-system describe"
                        + " pod -l k8s-app=kube-proxy`"),
                found(new KubeProxyHealthy(), given));
        given.there(KubeProxyEndpoint.DAEMON_SET, ApiDocs.daemonSet(digest(KubeProxy.configMap(SERVER)), 3, 2));
        assertEquals(
                List.of("WARNING kube-proxy/healthy w1: kube-proxy is restarting on this node: verify again in"
                        + " a minute"),
                found(new KubeProxyHealthy(), given));
        given.there(KubeProxyEndpoint.DAEMON_SET, ApiDocs.daemonSet("old", 2, 2))
                .there(Pods.PATH, ApiDocs.pods());
        assertEquals(
                List.of("WARNING kube-proxy/healthy: kube-proxy may run with an older configuration: apply the"
                        + " definition"),
                found(new KubeProxyHealthy(), given));
    }

    @Test
    void thereIsNoKubeProxy() {
        var given = healthy().absent(KubeProxyEndpoint.CONFIG_MAP);
        assertEquals(
                List.of(
                        "ERROR kube-proxy/healthy: the ConfigMap kube-system/kube-proxy is missing, so no new pod of kube-proxy can start: apply the definition"),
                found(new KubeProxyHealthy(), given));
    }

    @Test
    void dnsIsMissingOrDown() {
        assertEquals(
                List.of("ERROR dns/pods: the cluster has no DNS: pods cannot resolve names: "
                        + ApiCheck.installing("coredns", List.of()).text(Wording.JAVA)
                        + "; if you run a DNS of your own, say so in the definition with dns.managed: false"),
                found(new DnsPods(), healthy().there(Pods.PATH, ApiDocs.pods(List.of("coredns-1")))));
        assertEquals(
                List.of("WARNING dns/pods m2: pod coredns-2 is not ready: CrashLoopBackOff: run `kubectl -n kube-system"
                        + " describe pod coredns-2`"),
                found(
                        new DnsPods(),
                        healthy()
                                .there(
                                        Pods.PATH,
                                        ApiDocs.pods(List.of(), ApiDocs.pod("coredns-2", "m2", "kube-dns", false)))));
    }

    @Test
    void allPodsOfDnsAreOnOneNode() {
        var crowded = ApiDocs.pods(List.of(), ApiDocs.pod("coredns-2", "m1", "kube-dns", true));
        var found = found(new DnsPods(), healthy().there(Pods.PATH, crowded));
        assertEquals(
                List.of(
                        "WARNING dns/pods m1: all DNS pods are on this node: if the node fails, pods cannot"
                                + " resolve names: run `kubectl -n kube-system delete pod coredns-1`, so that Kubernetes starts another pod on another node"),
                found);
        assertEquals(
                List.of(),
                found(new DnsPods(), healthy().there(Pods.PATH, crowded).there(NodesReady.NODES, ApiDocs.nodes("m1"))),
                "no other node could take one");
        var spread = ApiDocs.pods(List.of(), ApiDocs.pod("coredns-2", "m2", "kube-dns", true));
        assertEquals(List.of(), found(new DnsPods(), healthy().there(Pods.PATH, spread)));
    }

    @Test
    void noPodOfDnsIsReady() {
        var down = ApiDocs.pods(List.of("coredns-1"), ApiDocs.pod("coredns-2", "m2", "kube-dns", false));
        var pod = "WARNING dns/pods m2: pod coredns-2 is not ready: CrashLoopBackOff: run `kubectl -n kube-system"
                + " describe pod coredns-2`";
        var both = List.of(
                "ERROR dns/pods: no DNS pod is ready: pods cannot resolve names: run `kubectl -n kube-system"
                        + " describe pod -l k8s-app=kube-dns`",
                pod);
        assertEquals(both, found(new DnsPods(), healthy().there(Pods.PATH, down)));
        var none = Examples.ha().with(c -> c.network(Cni.none("10.244.0.0/16")));
        var own = new Given(none).there(Warnings.path(Pods.PATH), ApiDocs.list());
        assertEquals(both, found(new DnsPods(), own.there(Pods.PATH, down)));
        assertEquals(
                List.of(pod),
                found(new DnsPods(), own.there(Pods.PATH, down.replace("Running", "Pending"))),
                "the user's network is not installed yet");
    }

    @Test
    void flannelIsMissingOrDown() {
        var one = ApiDocs.list(ApiDocs.pod("kube-flannel-ds-1", "m1", "", true));
        var found = found(new FlannelHealthy(), healthy().there(FlannelHealthy.PODS, one));
        assertEquals(3, found.size(), found::toString);
        assertEquals(
                "ERROR flannel/healthy m2: no flannel pod is ready on this node: run `kubectl -n kube-flannel"
                        + " describe pod`",
                found.getFirst());
        assertEquals(
                List.of("ERROR flannel/healthy: the cluster has no flannel: apply the definition"),
                found(new FlannelHealthy(), healthy().absent(FlannelHealthy.DAEMON_SET)));
        var bridge = Examples.ha().with(c -> c.network(Cni.bridge("10.244.0.0/16")));
        assertEquals(List.of(), found(new FlannelHealthy(), new Given(bridge)));
    }

    @Test
    void thePolicyControllerIsDown() {
        var pods = Stream.of("m1", "m2", "m3").map(node -> ApiDocs.pod("controller-" + node, node, "", true));
        var given = healthy()
                .there(PoliciesEnforced.DAEMON_SET, ApiDocs.daemonSet("", 2, 2))
                .there(PoliciesEnforced.PODS, ApiDocs.list(pods.toArray(String[]::new)));
        assertEquals(
                List.of(
                        "ERROR network/enforcement w1: no kha-network-policies pod is ready on this node: run `kubectl -n"
                                + " kube-system describe pod -l app=kha-network-policies`"),
                found(new PoliciesHold(), given));
    }

    @Test
    void flannelHasToldAnotherAddress() {
        var node = "{\"metadata\":{\"name\":\"m1\",\"annotations\":{\"flannel.alpha.coreos.com/public-ip\":\"%s\"%s}}}";
        var nat = ApiDocs.list(node.formatted("10.0.2.15", ""));
        assertEquals(
                List.of("ERROR flannel/healthy m1: flannel has told the other nodes the address 10.0.2.15, not"
                        + " 192.168.60.71: pods on other nodes cannot reach pods on this node: apply the"
                        + " definition, then verify again; if the address stays, run `kubectl -n kube-flannel delete pods"
                        + " --field-selector spec.nodeName=m1`, and read the log of the new pod"),
                found(new FlannelHealthy(), healthy().there(NodesReady.NODES, nat)));
        var right = ApiDocs.list(node.formatted("192.168.60.71", ""));
        assertEquals(List.of(), found(new FlannelHealthy(), healthy().there(NodesReady.NODES, right)));
        var set = ",\"flannel.alpha.coreos.com/public-ip-overwrite\":\"203.0.113.7\"";
        var chosen = ApiDocs.list(node.formatted("203.0.113.7", set));
        assertEquals(List.of(), found(new FlannelHealthy(), healthy().there(NodesReady.NODES, chosen)));
    }

    @Test
    void flannelKeepsTheSubnetOfAnEarlierNode() {
        var nodes = ApiDocs.list("{\"metadata\":{\"name\":\"m1\"},\"spec\":{\"podCIDR\":\"10.244.2.0/24\"}}");
        var given = healthy().there(NodesReady.NODES, nodes);
        assertEquals(List.of(), found(new FlannelSubnets(), subnet(given, "10.244.2.1/24")));
        assertEquals(
                List.of("ERROR flannel/subnets m1: flannel gives pods on this node addresses of 10.244.5.1/24, but the"
                        + " node has the subnet 10.244.2.0/24, so other nodes do not reach these pods: drain the node,"
                        + " reboot it, then run `kubectl uncordon m1`"),
                found(new FlannelSubnets(), subnet(given, "10.244.5.1/24")));
    }

    /** Counted in bytes that are allocated, which no other load on the machine changes. */
    @Test
    void flannelsChecksCostANodeTheSameAmongMany() {
        for (var check : List.of(new FlannelSubnets(), new FlannelHealthy())) {
            allocated(check, 1); // what is made once
            long few = allocated(check, 25);
            long many = allocated(check, 250);
            assertTrue(many < few * 12, check.id() + ": " + few + " bytes for 25 workers, " + many + " for 250");
        }
    }

    private static long allocated(Check check, int workers) {
        var cluster = Examples.ha().with(c -> c.workers(Hosts.range("10.1.0.1", workers)));
        var nodes = cluster.workers().stream().map(host -> "{\"metadata\":{\"name\":\"" + host.name() + "\"}}");
        var given = new Given(cluster)
                .there(NodesReady.NODES, ApiDocs.list(nodes.toArray(String[]::new)))
                .there(FlannelHealthy.DAEMON_SET, "{}")
                .there(FlannelHealthy.PODS, ApiDocs.list());
        cluster.hosts().forEach(host -> given.told(host.name(), FlannelSubnets.SUBNETS, FileState.ABSENT));
        var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        long began = threads.getCurrentThreadAllocatedBytes();
        check.findings(given);
        return threads.getCurrentThreadAllocatedBytes() - began;
    }

    @Test
    void aPodOfADualStackHasOneAddress() {
        var dual = DualStack.of("fd00:10:244::/56", "fd00:10:96::/112").address("m1", "fd00::71");
        var cluster = Examples.ha()
                .with(c ->
                        c.masters(Examples.ha().host("m1")).workers(List.of()).dualStack(dual));
        var pod = """
                {"metadata": {"name": "%s"}, "spec": {"nodeName": "m1", "hostNetwork": %s},
                 "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}], "podIPs": [%s]}}""";
        var four = "{\"ip\": \"10.244.0.2\"}";
        var pods = ApiDocs.list(
                pod.formatted("one", false, four),
                pod.formatted("of-the-host", true, four),
                pod.formatted("both", false, four + ", {\"ip\": \"fd00:10:244::2\"}"));
        assertEquals(
                List.of(
                        "ERROR network/families m1: the pod one has only the address 10.244.0.2, but the cluster has IPv4 and IPv6:"
                                + " turn on both IP families in the pod network, then run `kubectl -n kube-system delete pod one`"),
                found(
                        new BothFamilies(),
                        new Given(cluster)
                                .there(NodesReady.NODES, ApiDocs.list())
                                .there(Pods.PATH, pods)));
    }

    private static Given subnet(Given given, String subnet) {
        var text = "FLANNEL_NETWORK=10.244.0.0/16\nFLANNEL_SUBNET=" + subnet + "\nFLANNEL_MTU=1450\n";
        return given.told(
                "m1",
                FlannelSubnets.SUBNETS,
                new FileState(FileState.Kind.FILE, "0644", "root:root", text.length(), "", text, null));
    }

    @Test
    void dnsIsAskedFromNodesAndPods() {
        var read = DnsLookup.read(Examples.ha());
        var given = healthy()
                .told("m1", read, new CommandAnswer(0, "host\npod 6b 68 85 80 00 01 00 01\n", ""))
                .told(
                        "w1",
                        read,
                        new CommandAnswer(0, "host 6b 68 85 80 00 01 00 01\npod 6b 68 85 83 00 01 00 00\n", ""));
        var found = found(new DnsLookup(), given);
        assertEquals(2, found.size(), found::toString);
        assertTrue(
                found.get(0)
                        .startsWith(
                                "ERROR dns/lookup m1: the cluster's DNS at 10.96.0.10 does not answer the node: check that kube-proxy"),
                found::toString);
        assertTrue(
                found.get(1)
                        .startsWith("ERROR dns/lookup w1: the cluster's DNS at 10.96.0.10 does not know"
                                + " kubernetes.default.svc.cluster.local when a pod on the node asks: "),
                found::toString);
        assertEquals(
                List.of(),
                found(new DnsLookup(), given.there(Pods.PATH, ApiDocs.pods(List.of("coredns-1")))),
                "dns/pods tells of pods that are not ready");
    }

    @Test
    void podsAreAskedFromAnotherNode() {
        var probed = "\"spec\":{\"containers\":[{\"ports\":[{\"name\":\"live\",\"containerPort\":8080}],"
                + "\"livenessProbe\":{\"httpGet\":{\"path\":\"/health\",\"port\":\"live\"}}}],";
        var pod = ApiDocs.pod("coredns-1", "m1", "kube-dns", true).replace("\"spec\":{", probed);
        var given = healthy().there(Pods.PATH, ApiDocs.pods(List.of("coredns-1"), pod));
        var url = "https://192.168.60.72:6443" + Pods.PATH + "/coredns-1:8080/proxy/health";
        assertEquals(List.of(), found(new PodsReached(), given.answered(url, 200, "OK")));
        assertEquals(List.of(), found(new PodsReached(), given.answered(url, 404, "{}")), "it has gone");
        var dial = "{\"message\":\"error trying to reach service: dial tcp 10.244.0.2:8080: i/o timeout\"}";
        assertEquals(
                List.of("ERROR network/pods m1: pods on this node cannot be reached from m2: error trying to reach"
                        + " service: dial tcp"
                        + " 10.244.0.2:8080: i/o timeout: open the ports that the pod network needs between the nodes (flannel's vxlan: UDP port 8472), and check that net.ipv4.ip_forward"
                        + " is 1 there; if the port is open, a NIC such as VMware's vmxnet3 may corrupt VXLAN checksums:"
                        + " try `ethtool -K flannel.1 tx-checksum-ip-generic off` on all nodes"),
                found(new PodsReached(), given.answered(url, 503, dial)));
        given.silent(given.cluster().host("m1"));
        assertEquals(List.of(), found(new PodsReached(), given), "a pod of a dead host is not waited for");
    }

    @Test
    void aPodsLastWarningSaysWhyItIsNotReady() {
        var event = "{\"reason\":\"FailedCreatePodSandBox\",\"message\":\"%s\",\"lastTimestamp\":\"%s\","
                + "\"involvedObject\":{\"name\":\"coredns-2\"}}";
        var events = ApiDocs.list(
                event.formatted("no subnet.env", "2026-11-21T09:59:00Z"),
                event.formatted("older", "2026-11-21T09:58:00Z"));
        var given = healthy()
                .there(Pods.PATH, ApiDocs.pods(List.of(), ApiDocs.pod("coredns-2", "m2", "kube-dns", false)))
                .there(Warnings.path(Pods.PATH), events);
        assertEquals(
                List.of("WARNING dns/pods m2: pod coredns-2 is not ready: CrashLoopBackOff"
                        + " (FailedCreatePodSandBox: no"
                        + " subnet.env): run `kubectl -n kube-system describe pod coredns-2`"),
                found(new DnsPods(), given));
    }

    @Test
    void aPodOfDnsThatWasEvictedIsNoFinding() {
        var evicted = ApiDocs.pod("coredns-2", "m2", "kube-dns", false).replace("\"Running\"", "\"Failed\"");
        assertEquals(List.of(), found(new DnsPods(), healthy().there(Pods.PATH, ApiDocs.pods(List.of(), evicted))));
        assertEquals(
                List.of("ERROR dns/pods: the cluster has no DNS: pods cannot resolve names: "
                        + ApiCheck.installing("coredns", List.of()).text(Wording.JAVA)
                        + "; if you run a DNS of your own, say so in the definition with dns.managed: false"),
                found(new DnsPods(), healthy().there(Pods.PATH, ApiDocs.pods(List.of("coredns-1"), evicted))));
    }

    @Test
    void anAnswerThatSaysNothingIsAFinding() {
        var given = healthy().answered(Pods.PATH, 403, "{\"message\":\"pods is forbidden\"}");
        assertEquals(
                List.of("ERROR dns/pods: GET /api/v1/namespaces/kube-system/pods answered 403: pods is"
                        + " forbidden: read the apiservers' logs, and check that the kubeconfig is an"
                        + " administrator's"),
                found(new DnsPods(), given));
    }

    private static Given healthy() {
        return healthy(Examples.ha());
    }

    private static Given healthy(Cluster cluster) {
        var given = new Given(cluster);
        given.absent(DnsSpread.DEPLOYMENT)
                .there("/apis/apps/v1/daemonsets", ApiDocs.list())
                .there("/apis/certificates.k8s.io/v1/certificatesigningrequests", ApiDocs.list())
                .answered(SERVER + "/readyz", 200, "ok")
                .there(
                        NodesReady.NODES,
                        ApiDocs.list(
                                master("m1"), master("m2"), master("m3"), ApiDocs.node("w1", "True", "", "v1.36.2")))
                .there(Pods.PATH, ApiDocs.pods())
                .there(PortsLeftFree.PODS, ApiDocs.pods())
                .there(AddressUser.PATHS.get(0), ApiDocs.list())
                .there(AddressUser.PATHS.get(1), ApiDocs.list())
                .there(AddressUser.PATHS.get(2), ApiDocs.list())
                .there(AggregatedApis.PATH, ApiDocs.list())
                .there("/api/v1/namespaces/kube-system/services/kube-dns", "{}")
                .there(WebhooksAnswer.path("MutatingWebhookConfiguration"), ApiDocs.list())
                .there(WebhooksAnswer.path("ValidatingWebhookConfiguration"), ApiDocs.list())
                .there(DnsChanges.CONFIG, "{}")
                .there(Warnings.path(Pods.PATH), ApiDocs.list())
                .there(NODE_LEASES, ApiDocs.list(ApiDocs.lease("m1", "m1", NOW)))
                .there(
                        LEASES + "kube-controller-manager",
                        ApiDocs.lease("kube-controller-manager", "m1_9f2c", "2026-11-21T09:59:58.123456Z"))
                .there(LEASES + "kube-scheduler", ApiDocs.lease("kube-scheduler", "m2_4b1e", NOW))
                .there(KubeProxyEndpoint.CONFIG_MAP, KubeProxy.configMap(SERVER))
                .there(PoliciesHold.POLICIES, ApiDocs.list())
                .absent(PoliciesHold.ACCOUNT)
                .absent(PoliciesEnforced.DAEMON_SET)
                .there(FlannelHealthy.DAEMON_SET, ApiDocs.daemonSet("", 2, 2))
                .there(
                        FlannelHealthy.PODS,
                        ApiDocs.list(Stream.of("m1", "m2", "m3", "w1")
                                .map(node -> ApiDocs.pod("kube-flannel-ds-" + node, node, "", true))
                                .toArray(String[]::new)))
                .there(KubeProxyEndpoint.DAEMON_SET, ApiDocs.daemonSet(digest(KubeProxy.configMap(SERVER)), 2, 2));
        Examples.ha().hosts().forEach(host -> given.answered(kubelet(host.name()), 200, "ok"));
        Examples.ha().masters().forEach(m -> given.answered("https://" + m.address() + ":6443/readyz", 200, "ok"));
        return given;
    }

    private static String master(String name) {
        return "{\"spec\":{\"taints\":[{\"key\":\"node-role.kubernetes.io/control-plane\",\"effect\":\"NoSchedule\"}]},"
                + ApiDocs.node(name, "True", "", "v1.36.2").substring(1);
    }

    private static String kubelet(String node) {
        return "https://192.168.60.71:6443/api/v1/nodes/" + node + "/proxy/healthz";
    }

    private static String digest(String configMap) {
        return new KubeProxyConfig(Doc.parse(configMap)).digest();
    }

    private static List<String> found(Check check, Given given) {
        return check.findings(given).stream().map(Object::toString).toList();
    }
}
