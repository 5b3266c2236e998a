package io.kha.internal.recipe.etcd;

import io.kha.Diagnostic;
import io.kha.Diagnostic.Severity;
import io.kha.Host;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.etcdmember.EtcdInstructions;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdStatus;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Collects etcd's alarms from the status of its members. Each member reports the alarms of all. Not thread-safe. */
public final class EtcdAlarms {
    private final Map<String, EtcdMember> members = new LinkedHashMap<>();
    private final TreeSet<String> full = new TreeSet<>();
    private final TreeSet<String> corrupt = new TreeSet<>();
    private final TreeSet<String> led = new TreeSet<>();

    void add(EtcdMember member, EtcdStatus status) {
        if (!status.member().isEmpty()) {
            members.put(status.member(), member);
            full.addAll(status.full());
            corrupt.addAll(status.corrupt());
            if (!status.leader().isEmpty()) {
                led.add(status.member());
            }
        }
    }

    public List<Diagnostic> findings(String check, Fleet fleet) {
        var findings = new ArrayList<Diagnostic>();
        if (!full.isEmpty()) {
            findings.add(Reported.finding(
                    fleet,
                    Severity.ERROR,
                    check,
                    "",
                    "etcd's database has reached its quota (alarm NOSPACE on " + names(full)
                            + "), so etcd and the Kubernetes API accept no writes",
                    EtcdInstructions.FULL));
        }
        for (var id : corrupt) {
            findings.add(Reported.finding(
                    fleet,
                    Severity.ERROR,
                    check,
                    members.containsKey(id) ? members.get(id).host().name() : "",
                    "the data of etcd member " + names(List.of(id)) + " differ from the other members (alarm CORRUPT)",
                    Remedies.manual("take a snapshot of a member without this alarm")
                            .and(". Then replace this member: ", replaced(id))));
        }
        return findings;
    }

    private Remedies replaced(String id) {
        var gone = members.get(id);
        var other = members.entrySet().stream()
                .filter(member -> !corrupt.contains(member.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
        return gone == null || other.isEmpty()
                ? Remedies.of("see \"Data corruption\" at etcd.io/docs")
                : new EtcdInstructions(gone).replacement();
    }

    private String names(Iterable<String> ids) {
        var names = new ArrayList<String>();
        ids.forEach(
                id -> names.add(members.containsKey(id) ? members.get(id).host().name() : id));
        return String.join(", ", names);
    }

    /** The alarms that the members report. A member whose status is unknown reports none. */
    public static EtcdAlarms of(Fleet fleet) {
        var alarms = new EtcdAlarms();
        for (var host : fleet.answering(fleet.cluster().etcdMembers())) {
            var member = EtcdMember.of(host, fleet);
            Known.orEmpty(() -> Optional.of(fleet.seen(host).get(member.statusRead())))
                    .ifPresent(answer -> alarms.add(member, EtcdStatus.of(answer)));
        }
        return alarms;
    }

    /** Whether a member follows a leader while only others have the alarm CORRUPT. Its data is current then, although it is not healthy. */
    public boolean isSound(Host host) {
        return sound().anyMatch(host::equals);
    }

    private Stream<Host> sound() {
        return members.entrySet().stream()
                .filter(member ->
                        !corrupt.isEmpty() && !corrupt.contains(member.getKey()) && led.contains(member.getKey()))
                .map(member -> member.getValue().host());
    }

    /** With the alarm CORRUPT no member counts as healthy, although etcd has its quorum. */
    public Optional<Diagnostic> obstacleToBackup(Fleet fleet) {
        return sound().findFirst()
                .map(host -> Reported.error(
                        fleet,
                        "etcd",
                        "no backup was made, because the data of etcd member " + names(corrupt)
                                + " differ from the other members (alarm CORRUPT)",
                        Remedies.of("back up from a member without this alarm, with ", Remedy.BACKUP_FROM.of(host))));
    }
}
