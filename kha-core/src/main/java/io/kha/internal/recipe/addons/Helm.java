package io.kha.internal.recipe.addons;

import io.kha.Chart;
import io.kha.Host;
import io.kha.internal.model.ChartValues;
import io.kha.internal.model.Charts;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.step.Cells;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The Helm program on a master. Only one runs there at a time, and outlives the connection. */
final class Helm {
    static final String PROGRAM = "/usr/local/lib/kha/helm";

    /** In memory, for a chart and its values while Helm runs. */
    static final String FOLDER = "/run/kha/charts";

    static final Read.Run RUN = new Read.Run("helm");

    private Helm() {}

    /** A call of Helm for a release. */
    static HostScript call(String verb, String release, String namespace, Duration timeout) {
        return HostScript.of("helm", verb, release, namespace, "--timeout=" + timeout.toSeconds() + "s")
                .defining("helm", List.of(PROGRAM));
    }

    /** Waits until no Helm runs. Its unit also outlasts its result by a moment, in which the next call could not start. */
    static Op ended(Duration timeout) {
        return new Op.Await(
                "no earlier Helm process is running",
                List.of("sh", "-c", "! systemctl is-active --quiet kha-helm.service", "helm-ended"),
                limit(timeout),
                Duration.ofSeconds(1));
    }

    /** What a plan no longer knows once a chart's objects have changed. */
    static Map<Read<?>, Object> disturbed(Chart chart, Fleet fleet) {
        return Charts.beforeNodes(fleet.cluster()).contains(chart) ? ApiLists.DISTURBED : ApiLists.LEASES;
    }

    /** The limit of a call. Helm's timeout is for each hook. */
    static Duration limit(Duration timeout) {
        return timeout.multipliedBy(3).plusMinutes(5);
    }

    /** Deletes objects, or tells Helm to keep them; no operation if there are none. */
    static List<Op> objects(String verb, Stream<ObjectName> objects) {
        return objects(verb, objects, List.of());
    }

    /** @param found those of them that are also marked as having been there before kha */
    static List<Op> objects(String verb, Stream<ObjectName> objects, List<ObjectName> found) {
        var all = objects.map(object -> object.argument() + (found.contains(object) ? "/found" : ""));
        var names = all.distinct().toList();
        return names.isEmpty() ? List.of() : List.of(objects(verb, names).partOf(anyObjects(verb)));
    }

    /** Makes objects those of a chart's release; no operation if there are none. */
    static List<Op> given(Chart to, Stream<ObjectName> objects) {
        var names = objects.map(ObjectName::argument).distinct().toList();
        return names.isEmpty()
                ? List.of()
                : List.of(objects("give", Lists.concat(List.of(to.namespace() + "/" + to.name()), names))
                        .partOf(anyObjects("give")));
    }

    /** Writes objects into a file for kubectl. A plan has no digest of them, and the cell is empty so that the run does not keep them. */
    static Op documents(String file, String what, List<JsonNode> all, Function<String, Content> form, Fleet fleet) {
        var texts = all.stream().map(it -> "---\n" + ChartValues.json(it) + "\n");
        var cell = new Cells.Cell<>(file, what, _ -> "");
        return NeededOps.written(
                file, "0600", fleet.cells().content(cell, _ -> form.apply(texts.collect(Collectors.joining()))));
    }

    /** The release that an object belongs to, as {@code namespace/name}; only the slash if there is none. */
    static String release(JsonNode object) {
        return new Doc(object).release();
    }

    static boolean keeps(JsonNode object) {
        return new Doc(object).annotation("helm.sh/resource-policy").equals("keep");
    }

    /** What a plan shows in place of {@link #objects(String, Stream)} if it cannot know them. */
    static Op.Exec anyObjects(String verb) {
        return objects(
                verb,
                List.of(
                        switch (verb) {
                            case "keep" -> "the release's CRDs, namespaces and PVCs, and objects of other add-ons";
                            case "give" -> "the objects that move into a chart";
                            default -> "the hooks of a revision that did not end";
                        }));
    }

    private static Op.Exec objects(String verb, List<String> names) {
        return HostScript.of("helm-objects", verb)
                .with(names)
                .attached(Duration.ofSeconds(60 + 15L * names.size()), ApiLists.LEASES);
    }

    /** Whether Helm is to run on this master: the first that answers and has the program. */
    static boolean runsOn(Host master, Fleet fleet) {
        return fleet.answering(fleet.cluster().masters()).stream()
                .filter(each -> fleet.seen(each).file(PROGRAM).exists())
                .findFirst()
                .equals(Optional.of(master));
    }

    static boolean isThere(Fleet fleet) {
        return fleet.answering(fleet.cluster().masters()).stream().anyMatch(master -> runsOn(master, fleet));
    }
}
