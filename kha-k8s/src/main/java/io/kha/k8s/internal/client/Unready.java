package io.kha.k8s.internal.client;

import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Unmet;
import io.kha.k8s.internal.json.Pods;
import io.kha.k8s.internal.json.Warnings;
import io.kha.transport.Op;
import io.kha.transport.TransportException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Where the objects are that a wait lacks, and why they are not ready. */
record Unready(Reach reach) {
    private static final Pattern OF_NODES = Pattern.compile("/api/v1/nodes(\\?.*)?");
    private static final Pattern OF_PODS = Pattern.compile(".*/pods(\\?.*)?");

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

    /** Returns a line for each object, and adds the state of pods and the last warning on each object. */
    List<String> explained(Op.AwaitCondition op, List<Unmet> unmet, List<Doc> items) throws InterruptedException {
        var warnings = Warnings.of(list(Warnings.path(op.path())));
        var pods = byName(OF_PODS.matcher(op.path()).matches() ? items : List.of());
        return unmet.stream()
                .map(it -> it
                        + Optional.ofNullable(pods.get(it.name()))
                                .map(pod -> "; " + state(pod))
                                .orElse("")
                        + warnings.of(it.name()))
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
