package io.kha.internal.objects;

import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The lock that kured takes before it reboots a node: an annotation of a DaemonSet. Its value is one entry, or a list of them if kured runs with
 * a concurrency above one. An entry has a node, the time of its creation, and a TTL in nanoseconds, of which 0 means none.
 *
 * @param slots how many nodes may hold it at once
 */
public record KuredLock(String namespace, String name, String annotation, int slots) {
    /** The place of the warning with which a plan announces that its apply takes the lock. */
    public static final String PLACE = "kured";

    public static final String DAEMON_SETS = "/apis/apps/v1/daemonsets";

    private static final String KHA = "kha";

    /** The lock of the first kured among these DaemonSets. */
    public static Optional<KuredLock> among(List<Doc> daemonSets) {
        return daemonSets.stream()
                .flatMap(set -> set.at("spec", "template", "spec", "containers").items().stream()
                        .filter(it -> it.text("image").matches("(.*/)?kured([:@].*)?")
                                || it.text("name").equals("kured"))
                        .map(container -> of(set, container)))
                .findFirst();
    }

    private static KuredLock of(Doc set, Doc container) {
        var slots = setting(container, "concurrency", "1", "1");
        return new KuredLock(
                setting(container, "ds-namespace", "kube-system", set.namespace()),
                setting(container, "ds-name", "kured", set.name()),
                setting(container, "lock-annotation", "weave.works/kured-node-lock", "weave.works/kured-node-lock"),
                slots.matches("[1-9]\\d{0,2}") ? Integer.parseInt(slots) : 1);
    }

    /**
     * The value of a flag, or else of its environment variable.
     *
     * @param indirect stands for a value that only the kubelet fills in
     */
    private static String setting(Doc container, String flag, String unset, String indirect) {
        var variable = "KURED_" + flag.toUpperCase(Locale.ROOT).replace('-', '_');
        var value = unset;
        for (var each : container.at("env").items()) {
            if (each.text("name").equals(variable)) {
                value = each.has("value") ? each.text("value") : indirect;
            }
        }
        var previous = "";
        for (var each : Lists.concat(
                container.at("command").items(), container.at("args").items())) {
            var word = each.text();
            if (previous.equals("--" + flag) || word.startsWith("--" + flag + "=")) {
                value = word.replaceFirst("^--[^=]*=", "");
            }
            previous = word;
        }
        return value.contains("$(") ? indirect : value;
    }

    public String path() {
        return "/apis/apps/v1/namespaces/" + namespace + "/daemonsets/" + name;
    }

    /** The command that removes the lock. */
    public String removal() {
        return "kubectl -n " + namespace + " annotate daemonset " + name + " " + annotation + "-";
    }

    private List<Doc> entries(Doc daemonSet) {
        var value = Doc.parse(daemonSet.annotation(annotation));
        return value.has("nodeID") ? List.of(value) : value.at("locks").items();
    }

    /** The entries that are not kha's, and have not expired. */
    private List<Doc> others(Doc daemonSet, Instant now) {
        return entries(daemonSet).stream()
                .filter(it -> !it.text("nodeID").equals(KHA))
                .filter(it -> it.number("TTL") <= 0
                        || Doc.instant(it.text("created"))
                                .plusNanos(it.number("TTL"))
                                .isAfter(now))
                .toList();
    }

    /** The names under which others hold the lock. */
    public List<String> holders(Doc daemonSet, Instant now) {
        return others(daemonSet, now).stream().map(it -> it.text("nodeID")).toList();
    }

    /** The merge patch that gives kha all slots. Empty if somebody else has the only one, which keeps kured out as well. */
    public Optional<String> taken(Doc daemonSet, Instant now, Duration ttl) {
        var own = Doc.of(Map.of("nodeID", KHA, "created", now.toString(), "TTL", ttl.toNanos()));
        var others = others(daemonSet, now);
        return slots == 1 && !others.isEmpty()
                ? Optional.empty()
                : Optional.of(patch(daemonSet, Lists.concat(others, Collections.nCopies(slots, own))));
    }

    /** The merge patch that removes kha's entries; empty if there are none. */
    public Optional<String> released(Doc daemonSet) {
        var left = new ArrayList<>(entries(daemonSet));
        return left.removeIf(it -> it.text("nodeID").equals(KHA))
                ? Optional.of(patch(daemonSet, left))
                : Optional.empty();
    }

    /** With the resourceVersion, the API refuses the patch if kured was faster. */
    private String patch(Doc daemonSet, List<Doc> entries) {
        var patch = JsonTrees.JSON.createObjectNode();
        var annotations = patch.putObject("metadata")
                .put("resourceVersion", daemonSet.text("metadata", "resourceVersion"))
                .putObject("annotations");
        List<JsonNode> locks = entries.stream().map(Doc::node).toList();
        if (locks.isEmpty()) {
            annotations.putNull(annotation);
        } else {
            var value = slots == 1 ? entries.getFirst() : Doc.of(Map.of("maxOwners", slots, "locks", locks));
            annotations.put(annotation, value.toString());
        }
        return patch.toString();
    }
}
