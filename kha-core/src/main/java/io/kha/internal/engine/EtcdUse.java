package io.kha.internal.engine;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the fewest hosts whose loss leaves no apiserver with one of the etcd members that it names. */
final class EtcdUse {
    private EtcdUse() {}

    /** @param members by the host of each apiserver, the hosts of its members */
    static Set<String> smallestCut(Map<String, Set<String>> members) {
        return cut(List.copyOf(members.entrySet()), Set.of());
    }

    /** Each apiserver goes either with its own host, or with all its members. */
    private static Set<String> cut(List<Map.Entry<String, Set<String>>> left, Set<String> lost) {
        if (left.isEmpty()) {
            return lost;
        }
        var first = left.getFirst();
        var rest = left.subList(1, left.size());
        if (lost.contains(first.getKey()) || lost.containsAll(first.getValue())) {
            return cut(rest, lost);
        }
        var own = cut(rest, with(lost, Set.of(first.getKey())));
        if (first.getValue().contains(first.getKey())) {
            return own;
        }
        var members = cut(rest, with(lost, first.getValue()));
        return members.size() < own.size() ? members : own;
    }

    private static Set<String> with(Set<String> some, Set<String> more) {
        var all = new HashSet<>(some);
        all.addAll(more);
        return all;
    }
}
