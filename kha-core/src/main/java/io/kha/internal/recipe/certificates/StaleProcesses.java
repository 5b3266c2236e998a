package io.kha.internal.recipe.certificates;

import io.kha.internal.recipe.base.Known;
import io.kha.internal.render.Templates;
import io.kha.internal.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The components of a master that still use a former certificate, as after {@code kubeadm certs renew} without restarts.
 *
 * @param rejected those of them that the API no longer accepts
 */
public record StaleProcesses(List<String> all, List<String> rejected) {
    public static final Read.Command READ =
            Read.passing("bash", "-c", Templates.text("stale-processes"), "stale-processes");

    public static List<Read<?>> reads(Scope scope) {
        return KubeadmRenewed.masters(scope.cluster()).contains(scope.host()) ? List.of(READ) : List.of();
    }

    /** None if the host was not asked. */
    public static StaleProcesses of(Seen seen) {
        var lines = Known.orElse(() -> seen.get(READ).out(), "").lines().toList();
        var all = Stream.of("kube-controller-manager", "kube-scheduler")
                .filter(it -> lines.contains("stale " + it) || lines.contains("rejected " + it))
                .toList();
        return new StaleProcesses(
                all, all.stream().filter(it -> lines.contains("rejected " + it)).toList());
    }

    public Optional<String> what() {
        var names = String.join(" and ", rejected.isEmpty() ? all : rejected);
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        rejected.isEmpty()
                                ? "a new kubeconfig is not in use: " + names
                                        + " did not restart, and will fail when the old certificate expires"
                                : "the API rejects the old certificate of " + names
                                        + ", which did not restart after a renewal");
    }
}
