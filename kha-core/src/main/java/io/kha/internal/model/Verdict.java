package io.kha.internal.model;

import io.kha.ClusterStatus;
import io.kha.EtcdMemberStatus;
import io.kha.Finding;
import io.kha.Health;
import io.kha.HostStatus;
import io.kha.internal.step.Symptom;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a report's health is made of.
 *
 * @param live the health by the status alone
 * @param faults whether a check has found an error that is more than a difference from the definition
 * @param judged the findings that these values cover; an error that is added later is a fault
 */
public record Verdict(Health live, boolean faults, boolean differences, Set<Finding> judged) {
    /** Judges the symptoms, of which a report shows these findings. A host that has joined is not new, even if its Node is gone. */
    public static Verdict of(
            ClusterStatus status, Predicate<String> joined, List<Symptom> symptoms, List<Finding> shown) {
        var excused = new HashSet<>(unjoined(status));
        excused.removeIf(joined);
        status.hosts().stream().filter(HostStatus::outForRepair).forEach(host -> excused.add(host.name()));
        boolean faults = symptoms.stream()
                .filter(symptom -> !symptom.is(Symptom.Sign.DIFFERS))
                .map(Symptom::finding)
                .anyMatch(found -> found.severity() == Finding.Severity.ERROR && !excused.contains(found.host()));
        boolean differences = symptoms.stream().anyMatch(symptom -> symptom.is(Symptom.Sign.DIFFERS));
        return new Verdict(status.health(), faults, differences, Set.copyOf(shown));
    }

    /** The hosts of the definition that are known to have no Node, no apiserver and no vote in etcd. */
    public static Set<String> unjoined(ClusterStatus status) {
        var voters = voters(status).stream().map(EtcdMemberStatus::name).toList();
        return status.hosts().stream()
                .filter(host -> host.ready().isPresent() && host.node().isEmpty())
                .filter(host -> !host.apiserver().orElse(false) && !voters.contains(host.name()))
                .map(HostStatus::name)
                .collect(Collectors.toSet());
    }

    /** The voters of etcd's own list; without that list, the members of the definition. */
    public static List<EtcdMemberStatus> voters(ClusterStatus status) {
        boolean listed =
                status.etcd().stream().anyMatch(member -> member.learner().isPresent());
        return status.etcd().stream()
                .filter(member -> !member.learner().orElse(listed))
                .toList();
    }

    public boolean hasFaults(List<Finding> findings) {
        return faults
                || findings.stream().anyMatch(it -> it.severity() == Finding.Severity.ERROR && !judged.contains(it));
    }
}
