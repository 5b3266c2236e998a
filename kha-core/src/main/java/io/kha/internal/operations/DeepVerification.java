package io.kha.internal.operations;

import static io.kha.internal.operations.ProbeFindings.CLEANUP;
import static io.kha.internal.operations.ProbeFindings.PODS;
import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.findTexts;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Report;
import io.kha.Wording;
import io.kha.internal.document.Reports;
import io.kha.internal.engine.HostLocks;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.releases.Release;
import io.kha.internal.releases.SystemAddon;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Retry;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.UnknownRead;
import io.kha.transport.Connection;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Starts a pod on each node, has each talk to the next one, and takes them away again. */
public final class DeepVerification {
    private static final Duration START = Duration.ofMinutes(2);
    private static final Duration STOP = Duration.ofSeconds(45);
    private static final Duration TURN = Duration.ofSeconds(1);
    private static final Remedies AGAIN = Retry.after("fix that cause, then verify again");

    private record Running(ProbePod pod, List<String> addresses) {}

    private record Asked(ProbePod pod, String peer, Host master, Read.Command logs, Read.Command probe) {}

    private final DrillTarget target;
    private final Cluster cluster;
    private final ProbeFindings findings;

    private DeepVerification(DrillTarget target) {
        this.target = target;
        this.cluster = target.cluster();
        this.findings = new ProbeFindings(cluster);
    }

    /** The report of a plain verification, with the deep checks added. */
    public static Report after(Report plain, DrillTarget target) throws InterruptedException {
        var deep = new DeepVerification(target);
        List<Finding> stopped = List.of();
        try (target) {
            deep.run();
        } catch (KhaException | UnknownRead e) {
            var what = "the checks that need test pods could not run: " + e.getMessage();
            stopped = List.of(new Finding(
                    AGAIN.to(Diagnostic.finding(Diagnostic.Severity.ERROR, PODS, "", what, ""), Wording.JAVA)
                            .withCode(Diagnostics.code(e, ErrorCode.UNKNOWN))));
        }
        return Reports.plus(plain, ProbeFindings.CHECKS, Lists.concat(deep.findings.all(), stopped), deep.cluster);
    }

    private void run() throws InterruptedException {
        var fleet = target.engine().read(cluster, Where.nodes(cluster), this::reads);
        var masters = fleet.answering(cluster.masters()).stream()
                .filter(master ->
                        Known.orElse(() -> fleet.seen(master).get(ready(master)).ok(), false))
                .toList();
        if (masters.isEmpty()) {
            throw ErrorCode.API_UNAVAILABLE.exception("no master has an apiserver that is ready");
        }
        // No drain meets these pods, and whatever has their label is left over, not another run's.
        new HostLocks(target.engine().connections(), cluster).lock(fleet.answering(cluster.masters()));
        var opened = target.toApi(masters.getFirst(), 1);
        try {
            var objects = new ProbeObjects(
                    opened.getFirst(),
                    "kha-verify-" + Long.toString(target.now().toEpochMilli(), 36));
            try {
                objects.delete();
                var service = objects.createService();
                probe(started(objects, create(objects, fleet)), masters, service, objects.run());
            } finally {
                remove(objects);
            }
        } finally {
            opened.forEach(Connection::close);
        }
    }

    private List<Read<?>> reads(Host node) {
        var reads = ProbePod.reads(node, cluster);
        return cluster.masters().contains(node) ? Lists.with(reads, ready(node)) : reads;
    }

    private Read.Command ready(Host master) {
        var path = Release.of(cluster).previous().readiness();
        return new Read.Command(
                Apiservers.get(Kubeconfig.ADMIN, Names.apiserver(master, cluster), path), Duration.ofSeconds(20), true);
    }

    private List<ProbePod> create(ProbeObjects objects, Fleet fleet) throws InterruptedException {
        var ready = objects.items(ApiLists.NODES.path()).stream()
                .filter(ApiLists::isReady)
                .map(ApiLists::name)
                .collect(Collectors.toSet());
        var nodes = Where.nodes(cluster);
        var life = Duration.ofMinutes(10).plusSeconds(30L * nodes.size());
        var pods = new ArrayList<ProbePod>();
        // A single node gets two, so that one has another to talk to.
        for (var node : nodes.size() == 1 ? Lists.concat(nodes, nodes) : nodes) {
            if (cluster.outForRepair().contains(node)) {
                continue;
            }
            if (!fleet.answers(node) || !ready.contains(node.name())) {
                notTried(node, fleet.answers(node) ? "it is not a Ready node" : "it" + Repairs.silence(node, fleet));
                continue;
            }
            try {
                var pod = ProbePod.on(fleet.seen(node), objects.run() + "-" + pods.size(), cluster);
                objects.createPod(pod.name(), pod.object(life));
                pods.add(pod);
            } catch (UnknownRead e) {
                notTried(node, String.valueOf(e.getMessage()));
            }
        }
        return pods;
    }

    private void notTried(Host node, String why) {
        findings.error(PODS, node.name(), "no test pod runs on this node, so the node was not tested: " + why, AGAIN);
    }

    private List<Running> started(ProbeObjects objects, List<ProbePod> pods) throws InterruptedException {
        var end = target.now().plus(START);
        var listed = objects.pods();
        while (listed.stream().anyMatch(pod -> isStarting(pod.path("status")))
                && target.now().isBefore(end)) {
            target.pause(TURN);
            listed = objects.pods();
        }
        var states = new HashMap<String, JsonNode>();
        listed.forEach(pod -> states.put(ApiLists.name(pod), pod.path("status")));
        var running = new ArrayList<Running>();
        for (var pod : pods) {
            var status = states.get(pod.name());
            if (status == null) {
                notTried(pod.node(), "somebody has deleted the test pod");
            } else if (asText(status.path("phase")).equals("Running") && !isStarting(status)) {
                var addresses = findTexts(status.path("podIPs"), "ip");
                running.add(new Running(pod, addresses.isEmpty() ? List.of(asText(status.path("podIP"))) : addresses));
            } else if (asText(status.path("reason")).equals("OutOfpods")) {
                findings.warning(
                        PODS,
                        pod.node().name(),
                        "the node has reached its kubelet's pod limit, so it was not tested",
                        Retry.after("move a pod to another node, then verify again"));
            } else {
                notTried(pod.node(), cause(status, objects.warning(pod.name())));
            }
        }
        return running;
    }

    private static boolean isStarting(JsonNode status) {
        var phase = asText(status.path("phase"));
        return !phase.matches("Failed|Succeeded") && !(phase.equals("Running") && status.has("podIP"));
    }

    private static String cause(JsonNode status, String warning) {
        var state = status.at("/containerStatuses/0/state");
        return Lists.concat(List.of(asText(status.path("message"))), findTexts(state, "message"), List.of(warning))
                .stream()
                .filter(text -> !text.isBlank())
                .map(text -> text.strip().replace("\n", "; "))
                .findFirst()
                .orElse(
                        isStarting(status)
                                ? "the test pod has not started within " + START.toSeconds() + " s"
                                : "the test pod has terminated: " + state);
    }

    /** The masters take turns, so each apiserver is used and the cost grows as the nodes do. */
    private void probe(List<Running> running, List<Host> masters, List<String> service, String name)
            throws InterruptedException {
        if (running.size() == 1) {
            findings.warning(
                    ProbeFindings.NETWORK, "", "only one test pod runs, so pod-to-pod traffic was not tested", AGAIN);
        }
        var hasDns = SystemAddon.DNS.isWanted(cluster);
        if (!hasDns) {
            findings.warning(
                    ProbeFindings.DNS,
                    "",
                    "the definition has no DNS for the cluster, so no name was looked up",
                    "try your own DNS from a pod, if you have installed one");
        }
        var all = new ArrayList<Asked>();
        Map<Host, List<Read<?>>> reads = new LinkedHashMap<>();
        for (int i = 0; i < running.size(); i++) {
            var pod = running.get(i).pod();
            var next = running.get((i + 1) % running.size());
            var master = masters.get(i % masters.size());
            var probe = pod.probe(master, cluster, next.addresses(), service, hasDns ? List.of(name) : List.of());
            var asked = new Asked(pod, next.pod().node().name(), master, pod.logs(master, cluster), probe);
            all.add(asked);
            // A host runs a few commands at a time. With the slow ones together, none waits beside quick ones.
            var own = reads.computeIfAbsent(master, _ -> new ArrayList<>());
            own.add(own.size() / 2, probe);
            own.add(asked.logs());
        }
        var fleet = target.engine()
                .read(cluster, List.copyOf(reads.keySet()), master -> reads.getOrDefault(master, List.of()));
        for (var asked : all) {
            var seen = fleet.seen(asked.master());
            findings.add(asked.pod(), asked.peer(), seen.get(asked.logs()), seen.get(asked.probe()));
        }
    }

    private void remove(ProbeObjects objects) throws InterruptedException {
        var delete = "kubectl -n kube-system delete pod,service,networkpolicy -l " + ProbeObjects.LABEL;
        var remedy = Remedies.of("the next deep verification deletes them")
                .or("or run ", Remedies.command(List.of(), delete));
        try {
            try {
                objects.delete();
            } catch (InterruptedException e) { // who stops the run still wants its objects gone
                objects.delete();
                throw e;
            }
            var end = target.now().plus(STOP);
            var left = objects.all();
            while (!left.isEmpty() && target.now().isBefore(end)) {
                target.pause(TURN);
                left = objects.all();
            }
            if (!left.isEmpty()) {
                findings.warning(
                        CLEANUP,
                        "",
                        left.size() + " of kha's test objects were not deleted within " + STOP.toSeconds()
                                + " s, such as " + left.getFirst(),
                        "check the kubelets of their nodes; ",
                        remedy);
            }
        } catch (KhaException e) {
            findings.warning(CLEANUP, "", "kha's test objects may still exist: " + e.getMessage(), remedy);
        }
    }
}
