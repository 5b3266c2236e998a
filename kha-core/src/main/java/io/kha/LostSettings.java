package io.kha;

import io.kha.internal.model.Draft;
import io.kha.internal.util.Diagnostics;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Warns of settings that a program has lost: by dropping the result of a setter, or by replacing a list or a section. Either can be meant, so neither is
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
        var replaced = within(cluster.draft)
                .flatMap(calls -> calls.replacing().stream())
                .map(call -> replacedList(cluster.name(), call));
        var warnings = Stream.of(dropped, cluster.replacing.stream(), replaced)
                .flatMap(each -> each)
                .distinct()
                .toList();
        return warnings.isEmpty() ? plan : plan.plus(Diagnostics.all(ErrorCode.INVALID_DEFINITION, warnings));
    }

    static Diagnostic replacedList(String cluster, String call) {
        return Diagnostic.warning(
                cluster,
                call + " has replaced the earlier entries of its list",
                "give all entries in one call. To replace them on purpose, set an empty list first");
    }

    /** Whether a section was made apart from the one that it replaces, and lacks some of its values. A return to the defaults is deliberate. */
    static boolean loses(Setting defaults, Setting before, Setting after) {
        if (after.calls.continues(before.calls) || after.equals(defaults)) {
            return false;
        }
        var unset = Setting.fields(defaults);
        var had = Setting.fields(before);
        var has = Setting.fields(after);
        return IntStream.range(0, unset.size())
                .filter(i -> !Objects.equals(had.get(i), has.get(i)))
                .anyMatch(
                        i -> Objects.equals(has.get(i), unset.get(i)) || SetterCalls.replaces(had.get(i), has.get(i)));
    }

    static Diagnostic replacedSection(String cluster, String call) {
        return Diagnostic.warning(
                cluster,
                call + " has replaced the earlier settings of its section",
                "pass a function, as in s -> s.first(..), which keeps them. To replace them on purpose, set the defaults first");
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
