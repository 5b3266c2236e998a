package io.kha.internal.recipe.addons;

import com.fasterxml.jackson.databind.JsonNode;
import io.kha.Chart;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Secret;
import io.kha.internal.model.Charts;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.util.Lists;
import io.kha.internal.util.TextDigest;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * The objects that a chart gives with the definition's values. Only a master has Helm, the cluster's kinds and what templates look up, and a
 * plan sends it nothing. So an apply renders the chart, and the result stays in the master's memory until Helm has run: a later plan reads it.
 */
record Rendering(Mode mode, String text, Chart chart) {
    /** Each is better than the one before. */
    enum Mode {
        /** As {@link #CLIENT}, but it may fail; a rendering with this mode has failed. */
        TRY,
        /** Works before earlier add-ons have brought their kinds, and while the objects are another's. Templates can look nothing up. */
        CLIENT,
        /** As the upgrade will render it. */
        SERVER;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static final String LEFT = "an earlier apply has left the rendering of a chart, with its Secrets";

    private static final String KINDS = "\n# kha: kinds\n";
    private static final String FOLDER = "/run/kha/rendered";
    static final Read.Command NAMES = Read.passing("ls", "-1", FOLDER);

    static Read.File file(Chart chart) {
        return Read.secret(FOLDER + "/" + chart.name() + ".gz");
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
                var text = unpacked(packed, chart, master);
                var key = key(chart, ChartFiles.of(chart, fleet.seen(master), fleet), fleet);
                for (var mode : Mode.values()) {
                    if (mode.compareTo(least) >= 0 && text.startsWith("# " + mode.word() + " " + key + "\n")) {
                        return Optional.of(new Rendering(mode, text, chart));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** The operations that render a chart on a master; none if that is done. */
    static List<Op> needed(Chart chart, Mode mode, Seen master, Fleet fleet) {
        return of(chart, mode, fleet).isPresent() ? List.of() : ops(chart, mode, master, fleet);
    }

    static List<Op> ops(Chart chart, Mode mode, Seen master, Fleet fleet) {
        var files = ChartFiles.of(chart, master, fleet);
        var version = List.of("--kube-version=" + fleet.cluster().kubernetes());
        return Lists.with(
                files.ops(),
                HostScript.of("helm-render", mode.word(), chart.name(), chart.namespace(), key(chart, files, fleet))
                        .defining("helm", List.of(Helm.PROGRAM))
                        .with(files.source())
                        .with(version)
                        .with(files.values())
                        .attached(chart.timeout().plusMinutes(2), Map.of(file(chart), Op.Unsettled.UNSETTLED)));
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
            throw new KhaException(file(chart).path() + " on " + master + " is damaged: delete it", e);
        }
    }

    /** Before the first document are kha's line, and what Helm says of a download. */
    private Stream<String> texts() {
        return Revision.SEPARATOR.splitAsStream(text.split(KINDS, 2)[0]).skip(1);
    }

    Map<ObjectName, JsonNode> objects() {
        return ObjectName.index(
                texts().flatMap(each -> YamlTrees.ifReadable(each).stream()).flatMap(ObjectName::unlisted),
                chart.namespace());
    }

    /** The documents in the folders {@code crds} of the chart and its subcharts. Only a rendering for an upgrade has them. */
    Stream<JsonNode> definitions() {
        return Stream.of(text.split(KINDS, 2))
                .skip(1)
                .flatMap(Revision.SEPARATOR::splitAsStream)
                .flatMap(each -> YamlTrees.ifReadable(each).stream());
    }

    Optional<String> unreadable() {
        return Revision.unreadable(texts(), "the chart " + chart.name());
    }

    /** Without the text, which has secrets. */
    @Override
    public String toString() {
        return "a rendering of " + chart.name();
    }
}
