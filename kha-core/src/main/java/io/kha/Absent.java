package io.kha;

import io.kha.internal.remedy.Help;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Given;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The hosts that a call of {@link Kha} may do without if they do not answer, like the command's {@code --absent}:
 * {@code kha.plan(cluster, Absent.hosts("worker-2"))}. They do not select what to change: the call still covers all other hosts.
 *
 * @param names the names or addresses of hosts of the cluster
 */
public record Absent(List<String> names) {
    public Absent {
        names = Given.list("names", names);
    }

    /** Allows the hosts with these names or addresses to be absent. */
    public static Absent hosts(String... names) {
        return new Absent(Given.list("names", names));
    }

    String[] words() {
        return names.toArray(String[]::new);
    }

    /** Warns of a reset whose caller may have taken the names for the hosts to reset. */
    static Plan doubtReset(Plan plan) {
        var changed = plan.steps().stream().map(PlannedStep::host).collect(Collectors.toSet());
        // A host that does not answer has no steps, and a warning that it is left out.
        var answering = plan.absent().stream()
                .filter(name -> changed.contains(name)
                        || plan.problems().stream().noneMatch(it -> it.where().equals(name)))
                .toList();
        if (answering.isEmpty()) {
            return plan;
        }
        var warning = Help.of("to reset only some hosts, use ", Remedy.RESET_HOSTS.on(answering))
                .or("to destroy the cluster, use ", Remedy.RESET_WITHOUT.of(plan.absent()))
                .error(
                        ErrorCode.INVALID_CALL,
                        plan.cluster().wording(),
                        "",
                        "this plan resets ALL hosts of the cluster, not only " + String.join(", ", answering),
                        "the names in the call are hosts that may be absent, but these answer");
        return plan.plus(List.of(
                warning.as(Problem.Severity.WARNING, plan.cluster().name()).withHosts(answering)));
    }
}
