package io.kha.k8s.internal.json;

import io.kha.internal.objects.Doc;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last warning that the cluster's events have of each object, and of each node what its kubelet last warned of: why it is not Ready. */
public record Warnings(Map<String, String> byName) {
    private static final Pattern NAMESPACE = Pattern.compile("/namespaces/([^/?]+)/");

    /** The events that are about a list's objects: for nodes, which have no namespace, flannel's, without which they are not Ready. */
    public static String path(String list) {
        var namespace = NAMESPACE.matcher(list);
        return "/api/v1/namespaces/" + (namespace.find() ? namespace.group(1) : "kube-flannel")
                + "/events?fieldSelector=type%3DWarning";
    }

    public static Warnings of(List<Doc> events) {
        var named = events.stream()
                .sorted(Comparator.comparing(Doc::lastSeen))
                .flatMap(event -> Stream.of(event.text("involvedObject", "name"), event.text("source", "host"))
                        .filter(name -> !name.isEmpty())
                        .map(name -> Map.entry(
                                name,
                                event.text("reason") + ": "
                                        + event.text("message").strip())));
        return new Warnings(named.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (_, b) -> b)));
    }

    /** The last warning about an object, to be added to a message; empty when there is none. */
    public String of(String name) {
        var warning = byName.getOrDefault(name, "");
        return warning.isEmpty() ? "" : " (" + warning + ")";
    }
}
