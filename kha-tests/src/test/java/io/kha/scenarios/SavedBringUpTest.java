package io.kha.scenarios;

import io.kha.Plan;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A saved bring-up goes on, however far apart a failure has left its hosts. */
class SavedBringUpTest extends WithSeededHosts {
    /** The join asks the worker for its cgroup driver only once the master can tell its own. */
    @Test
    void withAWorkerThatWasNotTouchedWhileTheMasterGotItsRuntime() {
        cluster = cluster.with(c -> c.kubernetes("1.30.5"));
        var saved = Plan.read(cluster, kha.plan(cluster).toJson());
        interrupt(planWith(c -> c.workers(List.of())), "kubeadm init");
        kha.apply(saved).orThrow();
        Converged.check(kha, cluster);
    }
}
