package io.kha.internal.recipe.etcd;

import io.kha.Finding;
import io.kha.Finding.Severity;
import io.kha.internal.recipe.etcdmember.EtcdInstructions;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Collects etcd's alarms from the status of its members. Each member reports the alarms of all. Not thread-safe. */
final class EtcdAlarms {
    private final Map<String, EtcdMember> members = new LinkedHashMap<>();
    private final TreeSet<String> full = new TreeSet<>();
    private final TreeSet<String> corrupt = new TreeSet<>();

    void add(EtcdMember member, EtcdStatus status) {
        if (!status.member().isEmpty()) {
            members.put(status.member(), member);
            full.addAll(status.full());
            corrupt.addAll(status.corrupt());
        }
    }

    List<Finding> findings(String check) {
        var findings = new ArrayList<Finding>();
        if (!full.isEmpty()) {
            findings.add(new Finding(
                    Severity.ERROR,
                    check,
                    "",
                    "etcd's database has reached its quota (alarm NOSPACE on " + names(full)
                            + "), so etcd and the Kubernetes API accept no writes",
                    EtcdInstructions.FULL));
        }
        for (var id : corrupt) {
            findings.add(new Finding(
                    Severity.ERROR,
                    check,
                    members.containsKey(id) ? members.get(id).host().name() : "",
                    "the data of etcd member " + names(List.of(id)) + " differ from the other members (alarm CORRUPT)",
                    "take a snapshot of a member without this alarm; then replace this member: " + replaced(id)));
        }
        return findings;
    }

    private String replaced(String id) {
        var gone = members.get(id);
        var other = members.entrySet().stream()
                .filter(member -> !corrupt.contains(member.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
        return gone == null || other.isEmpty()
                ? "see \"Data corruption\" at etcd.io/docs"
                : new EtcdInstructions(gone).replacement();
    }

    private String names(Iterable<String> ids) {
        var names = new ArrayList<String>();
        ids.forEach(
                id -> names.add(members.containsKey(id) ? members.get(id).host().name() : id));
        return String.join(", ", names);
    }
}
