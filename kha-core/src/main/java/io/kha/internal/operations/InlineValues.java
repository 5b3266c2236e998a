package io.kha.internal.operations;

import io.kha.Chart;
import io.kha.Secret;
import io.kha.internal.adoption.FoundAddons;
import io.kha.internal.model.ChartValues;
import io.kha.internal.model.Charts;
import io.kha.internal.recipe.addons.Releases;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.step.Fleet;
import io.kha.transport.Read;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Tells which inline values of charts the history may have, by the Secrets in Helm's records. */
final class InlineValues {
    private static final Pattern WORD = Pattern.compile("\\p{Alnum}+");

    /** A shorter part of a value is in a Secret by chance. */
    private static final int PART = 8;

    private InlineValues() {}

    static List<Read<?>> reads(Fleet fleet) {
        return Charts.of(fleet.cluster()).stream().anyMatch(ChartValues::hidesInline)
                ? List.of(FoundAddons.RELEASES)
                : List.of();
    }

    /** By the text of a value, whether a Secret has it. It lacks the charts that are not known to be deployed as defined. */
    static Map<String, Boolean> inSecrets(Fleet fleet) {
        var all = new HashMap<String, Boolean>();
        for (var chart : Charts.of(fleet.cluster()).stream()
                .filter(ChartValues::hidesInline)
                .toList()) {
            Known.orEmpty(() -> Releases.objectsIfAsDefined(chart, fleet))
                    .map(it -> secrets(chart, it))
                    .ifPresent(secrets -> ChartValues.hidden(chart)
                            .values()
                            .forEach(text -> all.merge(text, isIn(text, secrets), Boolean::logicalOr)));
        }
        // A password may also be the text of a harmless value, in any chart.
        for (var chart : Charts.of(fleet.cluster())) {
            ChartValues.passwords(chart).forEach(text -> all.put(text, true));
            chart.secretValues().values().forEach(it -> all.put(it.revealText(), true));
        }
        return all;
    }

    private static List<String> secrets(Chart chart, Stream<JsonNode> objects) {
        var declared = chart.secretValues().values().stream().map(Secret::revealText);
        return ChartValues.decoded(Stream.concat(ChartValues.inSecrets(objects), declared));
    }

    /** Compares words, because templates quote, escape, fold and reorder. Helm prints 12340000 as 1.234e+07. */
    static boolean isIn(String value, List<String> secrets) {
        var fixed = value.replaceAll("\\{\\{.*?}}|\\{(podSubnet|endpointHost|endpointPort)}", " ");
        var parts = ChartValues.withDecoded(fixed)
                .flatMap(String::lines)
                .filter(line -> line.strip().length() >= PART);
        return secrets.stream().anyMatch(it -> it.contains(value) || (it.length() >= PART && value.contains(it)))
                || Stream.concat(Stream.of(fixed, fixed.replaceFirst("^(\\d)(?=\\d{6})(\\d*?)0*$", "$1.$2e")), parts)
                        .filter(form -> !form.matches(
                                "v?[\\d./]+")) // no template escapes a version, and its digits are anywhere
                        .map(form -> WORD.matcher(form)
                                .results()
                                .map(MatchResult::group)
                                .toList())
                        .anyMatch(words -> !words.isEmpty()
                                && secrets.stream()
                                        .anyMatch(it -> words.stream().allMatch(it::contains)));
    }
}
