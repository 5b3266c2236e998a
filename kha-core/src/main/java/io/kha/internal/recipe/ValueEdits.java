package io.kha.internal.recipe;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Chart;
import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.Highlight;
import io.kha.internal.definition.Edits;
import io.kha.internal.definition.SecretReferences;
import io.kha.internal.model.Charts;
import io.kha.internal.model.PublicValues;
import io.kha.internal.recipe.addons.Releases;
import io.kha.internal.recipe.addons.Releases.ValueChange;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.step.Fleet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Puts the public values of charts into a plan's edits. The history tells only that values have changed; Helm's record tells how. */
final class ValueEdits {
    private static final String UNTOLD = "...";

    /** A summary is cut at its end, so these values come first: volumes, resources, images. */
    private static final List<Pattern> FIRST = Stream.of(
                    "(size|storage|capacity|sizeLimit)$",
                    "(cpu|memory|replicas|replicaCount)$|\\.(requests|limits)\\.",
                    "(tag|image|digest|version)$")
            .map(words -> Pattern.compile(words, Pattern.CASE_INSENSITIVE))
            .toList();

    private ValueEdits() {}

    static List<Highlight> in(List<Highlight> edits, Fleet fleet) {
        var all = new ArrayList<>(edits);
        for (var chart : Charts.of(fleet.cluster())) {
            var subjects = subjects(chart, fleet.cluster());
            edits.stream()
                    .flatMap(edit -> subjects.matcher(edit.subject()).results())
                    .findFirst()
                    .ifPresent(place -> {
                        var changes = Known.orElse(
                                () -> Releases.valueChanges(chart, fleet.advisory()), List.<ValueChange>of());
                        if (!changes.stream().allMatch(ValueChange::isHidden)) {
                            tell(changes, place.group(), chart, all);
                        }
                    });
        }
        all.sort(Comparator.comparingInt(ValueEdits::rank));
        return all;
    }

    private static int rank(Highlight edit) {
        if (!PublicValues.areEditedBy(edit)) {
            return -1;
        }
        return (int) FIRST.stream()
                        .takeWhile(words -> !words.matcher(edit.subject()).find())
                        .count()
                + (edit.subject().endsWith(".publicValues") ? 1 : 0);
    }

    private static Pattern subjects(Chart chart, Cluster cluster) {
        var own = cluster.network().chart().equals(Optional.of(chart))
                ? "|network(\\.chart)?"
                : cluster.cloudProvider()
                                .flatMap(CloudProvider::controllerChart)
                                .equals(Optional.of(chart))
                        ? "|cloudProvider\\.external\\.controller"
                        : "";
        return Pattern.compile(
                "^((addons|network)(\\.install)?\\." + Pattern.quote(chart.name()) + own + ")\\.values(?=\\.|$)");
    }

    /** Replaces the edits that say less. */
    private static void tell(List<ValueChange> changes, String place, Chart chart, List<Highlight> all) {
        var words = "chart " + chart.name() + " values";
        int at = all.stream()
                .takeWhile(edit -> !edit.subject().startsWith(place))
                .toList()
                .size();
        all.removeIf(edit -> edit.subject().equals(place)
                && edit.before().equals(UNTOLD)
                && edit.after().equals(UNTOLD));
        for (var change : changes.stream().filter(it -> !it.isHidden()).toList()) {
            var subject = place + "." + change.key().replace("\\", "");
            all.removeIf(edit -> edit.subject().equals(subject)
                    && (edit.before() + edit.after()).contains(SecretReferences.WITHHELD));
            if (all.stream().noneMatch(edit -> edit.subject().equals(subject))) {
                var edit = edit(chart, subject, side(change.before()), side(change.after()), words + " " + change);
                all.add(Math.min(at++, all.size()), edit);
            }
        }
        if (changes.stream().anyMatch(ValueChange::isHidden)) {
            var edit = edit(chart, place, UNTOLD, UNTOLD, words + ": hidden values change; the diff names them");
            all.add(Math.min(at, all.size()), edit);
        }
    }

    private static String side(JsonNode value) {
        boolean asJson = value.isContainer() || "".equals(value.stringValue(null)); // an empty side means no value
        return value.equals(PublicValues.HIDDEN) ? UNTOLD : asJson ? value.toString() : asText(value);
    }

    private static Highlight edit(Chart chart, String subject, String before, String after, String text) {
        var edit = Edits.edit(subject, before, after, List.of(), text);
        return edit.withAction(edit.action(), List.of(chart.name()));
    }
}
