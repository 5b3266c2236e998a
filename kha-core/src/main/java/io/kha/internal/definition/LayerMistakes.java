package io.kha.internal.definition;

import io.kha.internal.util.Shown;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds files that merge well, but hardly as their author meant: above all, a cluster with the hosts, keys or name of another. */
record LayerMistakes(List<Value.Fields> documents, ReadContext context) {
    private static final Pattern NOT_INHERITED = Pattern.compile(
            "masters|workers|leaving|pools\\[\\d+]\\.hosts|etcd\\.(members|existing\\.endpoints)|endpoint\\.(vip|existing)"
                    + "|ssh\\.inventory|outForRepair|pki\\.\\w+Ca|kubeadm\\.encryptionKeys");

    void check(Value.Fields merged) {
        // Terraform prints {} where it has no state.
        documents.stream()
                .filter(document -> document.fields().isEmpty())
                .forEach(document ->
                        context.warning(document, "the file has no settings", "check that this is the right file"));
        var names = having("name");
        var masters = having("masters");
        if (names.isEmpty() || masters.isEmpty()) {
            return;
        }
        int named = names.getLast();
        int hosted = masters.getLast();
        var other = names.stream().filter(i -> !name(i).equals(name(named))).reduce((_, last) -> last);
        int since = names.get(other.map(names::indexOf).orElse(-1) + 1);
        // The last document that belongs to another cluster.
        int last = other.map(it -> Math.max(it, masters.getFirst() < since ? masters.getFirst() : 0))
                .orElse(-1);
        if (other.isPresent()) {
            var theirs = documents.subList(0, last + 1).stream()
                    .map(it -> it.position().layer())
                    .toList();
            ofOneCluster(merged)
                    .filter(value -> theirs.contains(value.position().layer()))
                    .forEach(value -> context.error(
                            value,
                            "the cluster " + name(named) + " would inherit this setting from the cluster "
                                    + name(other.get()),
                            "set it in " + documents.get(named).position().layer() + ", or remove it there with null"));
        }
        if (named < hosted && masters.stream().anyMatch(i -> last < i && i < hosted)) {
            context.error(
                    Objects.requireNonNull(documents.get(hosted).fields().get("masters")),
                    "this file replaces the masters of the cluster " + name(named) + ", but would inherit its name",
                    "set name in this file too: use a new name for a different cluster, or repeat the name for the same cluster");
        }
        Stream.of("kubernetes", "network")
                .flatMap(key -> having(key).stream().limit(1))
                .filter(first -> first > names.getFirst())
                .findFirst()
                .ifPresent(base -> swapped(documents.get(names.getFirst()), documents.get(base)));
    }

    private void swapped(Value.Fields own, Value.Fields base) {
        var what =
                "this file looks like the base file, but is given later. Its settings would override the cluster's own file";
        var remedy = "give the base file first; or refer to it with extends in "
                + own.position().layer();
        if (Collections.disjoint(own.fields().keySet(), base.fields().keySet())) {
            context.warning(base, what, remedy);
        } else {
            context.error(base, what, remedy);
        }
    }

    /** A file that names its cluster and its bases is not meant to get the settings of a cluster that was given before it. */
    void refuseOtherClusters(Value.Fields next) {
        var name = Overlay.text(next, "name");
        for (int earlier : having("name")) {
            if (!name.isEmpty() && !Shown.quoted(name).equals(name(earlier))) {
                context.error(
                        next,
                        "the cluster " + Shown.quoted(name) + " would get the settings of the cluster " + name(earlier)
                                + " from " + documents.get(earlier).position().layer(),
                        "give the file of one cluster at a time");
            }
        }
    }

    private List<Integer> having(String key) {
        return IntStream.range(0, documents.size())
                .filter(i -> documents.get(i).fields().containsKey(key))
                .boxed()
                .toList();
    }

    private String name(int document) {
        return Shown.quoted(Overlay.text(documents.get(document), "name"));
    }

    private static Stream<Value> ofOneCluster(Value value) {
        var parts = switch (value) {
            case Value.Fields mapping -> mapping.fields().values();
            case Value.Items list -> list.items();
            case Value.Scalar _ -> List.<Value>of();
        };
        return NOT_INHERITED.matcher(value.where()).matches()
                ? Stream.of(value).filter(it -> it instanceof Value.Scalar ? !it.isEmpty() : !parts.isEmpty())
                : parts.stream().flatMap(LayerMistakes::ofOneCluster);
    }
}
