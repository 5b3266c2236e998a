package io.kha;

import io.kha.internal.model.Draft;
import io.kha.internal.util.Diagnostics;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Warns of settings that a program has lost: by dropping the result of a setter, or by replacing a list. Either can be meant, so neither is
 * refused. A plan warns, and not the cluster, because by then a program has usually built all clusters that share a setting.
 */
final class LostSettings {
    private LostSettings() {}

    /** Records that the results of the calls that made these settings have reached a cluster. */
    static void markUsed(Draft draft) {
        within(draft)
                .forEach(calls -> calls.own().forEach(call -> calls.family().put(call, true)));
    }

    /** Returns a plan with the warnings about the cluster that the program has passed. */
    static Plan addTo(Plan plan, Cluster cluster) {
        var dropped = within(cluster.draft)
                .flatMap(calls -> calls.family().entrySet().stream())
                .filter(call -> !call.getValue())
                .map(Map.Entry::getKey)
                .sorted()
                .map(
                        call -> Diagnostic.warning(
                                cluster.name(),
                                "the result of " + call + " is in no cluster, so that setting may be lost",
                                "use what the setter returns, because settings are immutable. If the result is meant for another cluster, make the call where that one is built"));
        var replaced = Stream.concat(
                        cluster.replacing.stream(), within(cluster.draft).flatMap(calls -> calls.replacing().stream()))
                .map(call -> Diagnostic.warning(
                        cluster.name(),
                        call + " has replaced the earlier entries of its list",
                        "give all entries in one call. To replace them on purpose, set an empty list first"));
        var warnings = Stream.concat(dropped, replaced).distinct().toList();
        return warnings.isEmpty() ? plan : plan.plus(Diagnostics.all(ErrorCode.INVALID_DEFINITION, warnings));
    }

    /** The calls of all settings within a value. */
    private static Stream<SetterCalls> within(Object value) {
        return switch (value) {
            case Draft draft -> within(Setting.fields(draft));
            case Setting setting -> Stream.concat(Stream.of(setting.calls), within(Setting.fields(setting)));
            case Collection<?> all -> all.stream().flatMap(LostSettings::within);
            case Map<?, ?> map -> within(map.values());
            case Optional<?> optional -> optional.stream().flatMap(LostSettings::within);
            case null, default -> Stream.empty();
        };
    }
}
