package io.kha.internal.recipe.addons;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Chart;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.Secret;
import io.kha.internal.model.ChartValues;
import io.kha.internal.model.Charts;
import io.kha.internal.model.PublicValues;
import io.kha.internal.objects.CrdChange;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.recipe.addons.Releases.ValueChange;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.PasswordFiles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.ParseCache;
import io.kha.internal.util.LazySchemas;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.internal.util.TextDigest;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import tools.jackson.databind.JsonNode;

/**
 * The objects that a chart gives with the definition's values. Only a master has Helm, the cluster's kinds and what templates look up, and a
 * plan sends it nothing. So an apply renders the chart, and the result stays in the master's memory until Helm has run: a later plan reads it.
 *
 * @param objects without hooks. Callers share them, and must not change them
 * @param definitions the documents in the folders {@code crds} of the chart and its subcharts. Only a rendering for an upgrade has them
 */
record Rendering(
        Mode mode,
        Chart chart,
        Map<ObjectName, JsonNode> objects,
        List<JsonNode> hooks,
        List<JsonNode> definitions,
        Optional<String> unreadable) {
    /** Each is better than the one before. */
    enum Mode {
        /** As {@link #CLIENT}, but it may fail; a rendering with this mode has failed. */
        TRY,
        /** Works before earlier add-ons have brought their kinds, and while the objects are another's. Templates can look nothing up. */
        CLIENT,
        /** Of an upgrade, before earlier add-ons have changed. That may change what its templates look up. */
        EARLY,
        /** As the upgrade will render it. */
        SERVER;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static final String LEFT = "a chart's rendered manifests are no longer needed, and may contain Secrets";

    private static final String HOOK = "/metadata/annotations/helm.sh~1hook";
    private static final String KINDS = "\n# kha: kinds\n";
    private static final String FOLDER = "/run/kha/rendered";
    static final Read.Command NAMES = Read.passing("ls", "-1", FOLDER);

    static Read.File file(Chart chart) {
        return Read.secret(FOLDER + "/" + chart.name() + ".gz");
    }

    static List<Read<?>> reads(Chart chart) {
        return List.of(Read.file(Helm.PROGRAM), PasswordFiles.MACHINE, file(chart));
    }

    /** Removes those of charts that the definition lacks, and all on a master that no longer runs Helm. They have the charts' Secrets. */
    static List<Op> abandoned(Seen master, Fleet fleet) {
        var left = new TreeSet<>(master.get(NAMES).out().lines().toList());
        if (fleet.answering(fleet.cluster().masters()).indexOf(master.host()) == 0) {
            Charts.of(fleet.cluster()).forEach(chart -> left.remove(chart.name() + ".gz"));
        }
        return left.stream().<Op>map(name -> new Op.Remove(FOLDER + "/" + name)).toList();
    }

    /** Empty unless a master has one of this very chart and values, in this mode or a better one. */
    static Optional<Rendering> of(Chart chart, Mode least, Fleet fleet) {
        for (var master : fleet.answering(fleet.cluster().masters())) {
            var packed = fleet.seen(master).get(file(chart)).secret();
            if (packed != null) {
                var seen = fleet.seen(master);
                var key = key(chart, ChartFiles.of(chart, seen, fleet), fleet);
                var found = ParseCache.get(
                        seen,
                        List.of(Rendering.class, chart.name(), master),
                        key + seen.get(file(chart)).sha256(),
                        _ -> parsed(unpacked(packed, chart, master), key, chart));
                if (found.isPresent() && found.get().mode.compareTo(least) >= 0) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    static List<Op> ops(Chart chart, String mode, Seen master, Fleet fleet) {
        var files = ChartFiles.of(chart, master, fleet);
        var makes = Map.<Read<?>, Object>of(file(chart), Op.Unsettled.UNSETTLED);
        var version = List.of("--kube-version=" + fleet.cluster().kubernetes());
        return Lists.with(
                files.ops(),
                HostScript.of("helm-render", mode, chart.name(), chart.namespace(), key(chart, files, fleet))
                        .defining("helm", List.of(Helm.PROGRAM))
                        .with(files.source())
                        .with(version)
                        .with(files.values())
                        .attached(chart.timeout().plusMinutes(2), makes));
    }

    /** Of secret values this has only the salted digest that the plan has anyway. */
    private static String key(Chart chart, ChartFiles files, Fleet fleet) {
        var all = new StringBuilder(chart.namespace() + " " + fleet.cluster().kubernetes() + " " + files.source());
        files.ops().stream().flatMap(op -> Stream.ofNullable(op.content())).forEach(each -> all.append(each.sha256()));
        return TextDigest.of(all.toString()).substring(0, 16);
    }

    private static String unpacked(Secret packed, Chart chart, Host master) {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(packed.reveal()))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw ErrorCode.UNREADABLE_STATE.exception(
                    file(chart).path() + " on " + master + " is damaged", "delete it", e);
        }
    }

    private static Optional<Rendering> parsed(String text, String key, Chart chart) {
        var mode = Stream.of(Mode.values())
                .filter(it -> text.startsWith("# " + it.word() + " " + key))
                .findFirst();
        return mode.map(it -> {
            int kinds = text.indexOf(KINDS);
            var empty = new ArrayList<String>();
            var byHook = documents(text.substring(0, kinds), empty::add)
                    .collect(Collectors.partitioningBy(
                            document -> !document.at(HOOK).isMissingNode()));
            var objects = byHook.getOrDefault(false, List.of()).stream().flatMap(ObjectName::unlisted);
            return new Rendering(
                    it,
                    chart,
                    ObjectName.index(objects, chart.namespace()),
                    byHook.getOrDefault(true, List.of()),
                    documents(text.substring(kinds), _ -> {}).toList(),
                    Revision.unreadable(empty.stream(), "the chart " + chart.name()));
        });
    }

    /** Before the first document are kha's line, and what Helm says of a download. */
    private static Stream<JsonNode> documents(String text, Consumer<String> empty) {
        return Revision.split(text).stream().skip(1).flatMap(each -> {
            var documents = LazySchemas.yaml(each);
            if (documents.isEmpty()) {
                empty.accept(each);
            }
            return documents.stream();
        });
    }

    /** The names of those hooks whose event has this part. */
    static List<String> hooks(Stream<JsonNode> hooks, String event) {
        return hooks.filter(it -> asText(it.at(HOOK)).contains(event))
                .map(it -> Shown.plain(asText(it.path("kind")) + "/" + ApiLists.name(it)))
                .sorted(Comparator.comparing(name -> !name.matches("(Job|Pod)/.*"))) // the others only serve these
                .toList();
    }

    /** A line for each object that is new or changes. Most values may be secret, and so may the keys of a Secret. */
    List<String> changes(Revision before, Fleet now) {
        var lines = new ArrayList<String>();
        var earlier = before.byObject();
        // The objects of a failed upgrade or of somebody else's may have secrets that kha knows nothing of.
        var shown = Revision.last(Revision.of(chart, now))
                .filter(last -> last.is("deployed") && ChartState.isOurs(last))
                .map(last -> ChartState.publicValues(
                        last, chart, Stream.concat(objects.values().stream(), hooks.stream()), now));
        objects.forEach((object, given) -> {
            var old = earlier.get(object);
            if (!CrdChange.isCrd(given) && !given.equals(old)) {
                lines.add(object
                        + (old == null
                                ? " is new"
                                : object.kind().equals("Secret")
                                        ? " changes"
                                        : " changes " + fields(old, given, shown)));
            }
        });
        ChartKinds.all(this, now).stream()
                .filter(CrdChange::seemsToDiffer)
                .forEach(it -> lines.add(ObjectName.DEFINITION + "/" + it.name()
                        + (it.live().isMissingNode() ? " is new" : " changes")));
        return lines;
    }

    /** Public fields come first, with their values. Labels and annotations come last, because they change with each version. */
    private static String fields(JsonNode old, JsonNode given, Optional<PublicValues> shown) {
        var was = shown.map(it -> it.fields(old)).orElse(Map.of());
        var is = shown.map(it -> it.fields(given)).orElse(Map.of());
        var before = ChartValues.scalars(old);
        var after = ChartValues.scalars(given);
        var byHidden = Stream.concat(after.keySet().stream(), before.keySet().stream())
                .filter(key -> !Objects.equals(before.get(key), after.get(key)))
                .map(key -> key.replaceFirst("(metadata\\.\\w+).*", "$1"))
                .distinct()
                .sorted(Comparator.comparing(key -> key.contains("metadata.")))
                .map(key -> ValueChange.of(key, was, is))
                .collect(Collectors.partitioningBy(ValueChange::isHidden));
        var told = byHidden.getOrDefault(false, List.of()).stream().map(it -> it.key() + " (" + it.sides() + ")");
        var named = Lists.few(byHidden.getOrDefault(true, List.of()).stream()
                .map(ValueChange::key)
                .toList());
        return Stream.concat(told, Stream.of(named).filter(it -> !it.isEmpty())).collect(Collectors.joining(", "));
    }

    /** Without the objects, which have secrets. */
    @Override
    public String toString() {
        return "a rendering of " + chart.name();
    }
}
