package io.kha.k8s.internal.client;

import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Unmet;
import io.kha.k8s.internal.json.Pods;
import io.kha.k8s.internal.json.Warnings;
import io.kha.transport.Op;
import io.kha.transport.TransportException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Where the objects are that a wait lacks, and why they are not ready. */
record Unready(Reach reach) {
    private static final Pattern OF_NODES = Pattern.compile("/api/v1/nodes(\\?.*)?");
    private static final Pattern OF_PODS = Pattern.compile(".*/pods(\\?.*)?");
    private static final Pattern OF_WORKLOADS = Pattern.compile(".*/(deployments|daemonsets|statefulsets)(\\?.*)?");

    /** How many workloads get their pods named, and how many pods each. */
    private static final int NAMED = 3;

    /** The pods or nodes that are waited for, each with its node; with an empty text for a pod that has none. */
    static Map<String, String> nodes(Op.AwaitCondition op, List<Unmet> unmet, List<Doc> items) {
        var nodes = new TreeMap<String, String>();
        var ofNodes = OF_NODES.matcher(op.path()).matches();
        if (ofNodes || OF_PODS.matcher(op.path()).matches()) {
            var byName = byName(items);
            unmet.stream()
                    .map(Unmet::name)
                    .filter(name -> byName.containsKey(name) || op.names().contains(name))
                    .forEach(name -> nodes.put(
                            name,
                            ofNodes
                                    ? name
                                    : byName.getOrDefault(name, Doc.NOTHING).text("spec", "nodeName")));
        }
        return nodes;
    }

    private static Map<String, Doc> byName(List<Doc> items) {
        return items.stream().collect(Collectors.toMap(Doc::name, item -> item, (a, _) -> a));
    }

    /** Returns a line for each object, and adds the state of pods, the pods of workloads, and the last warning on each object. */
    List<String> explained(Op.AwaitCondition op, List<Unmet> unmet, List<Doc> items) throws InterruptedException {
        if (!op.path().startsWith("/")) {
            return unmet.stream().map(Unmet::toString).toList();
        }
        var warnings = Warnings.of(list(Warnings.path(op.path())));
        var pods = byName(OF_PODS.matcher(op.path()).matches() ? items : List.of());
        var explained = new ArrayList<String>();
        for (int i = 0; i < unmet.size(); i++) {
            var it = unmet.get(i);
            var pod = pods.get(it.name());
            explained.add(it + (pod == null ? "" : "; " + state(pod)) + warnings.of(it.name()));
            if (i < NAMED
                    && OF_WORKLOADS.matcher(op.path()).matches()
                    && !it.namespace().isEmpty()) {
                explained.addAll(podsOf(it.namespace(), it.name()));
            }
        }
        return List.copyOf(explained);
    }

    /** The pods of a workload that are not ready. If none can be made, the warning is on its ReplicaSet. */
    private List<String> podsOf(String namespace, String workload) throws InterruptedException {
        var path = "/api/v1/namespaces/" + namespace + "/pods";
        var events = list(Warnings.path(path));
        var warnings = Warnings.of(events);
        var own = Pattern.compile(Pattern.quote(workload) + "(-[a-z0-9]+)?");
        var unready = new Pods(list(path))
                .staying().all().stream()
                        .filter(pod -> !Pods.ready(pod))
                        .filter(pod -> pod.at("metadata", "ownerReferences").items().stream()
                                .anyMatch(
                                        owner -> own.matcher(owner.text("name")).matches()))
                        .limit(NAMED)
                        .map(pod -> "  pod " + pod.name() + ": " + state(pod) + warnings.of(pod.name()))
                        .toList();
        return !unready.isEmpty()
                ? unready
                : events.stream()
                        .filter(event -> event.text("reason").equals("FailedCreate")
                                && own.matcher(event.text("involvedObject", "name"))
                                        .matches())
                        .limit(1)
                        .map(event -> "  no pod can be created: " + event.text("message"))
                        .toList();
    }

    private static String state(Doc pod) {
        var node = pod.text("spec", "nodeName");
        return Pods.trouble(pod) + (node.isEmpty() ? ", on no node" : " on " + node);
    }

    /** Empty if the API does not give the list: the wait has told of that already. */
    private List<Doc> list(String path) throws InterruptedException {
        try {
            return Doc.parse(PagedReads.get(reach, path).body()).at("items").items();
        } catch (TransportException _) {
            return List.of();
        }
    }
}
