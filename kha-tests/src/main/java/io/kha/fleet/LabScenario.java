package io.kha.fleet;

import static io.kha.fleet.Definitions.LAB;
import static io.kha.fleet.Testbed.require;

import io.kha.examples.temporal.ClusterState.Phase;
import java.io.IOException;

/** Builds the real cluster of the lab, and kills its worker when a heartbeat shows {@code kubeadm init}. */
final class LabScenario {
    private LabScenario() {}

    static String run(Testbed testbed) throws InterruptedException, IOException {
        var workflows = testbed.workflows();
        workflows.fleet().define(Definitions.spec(LAB));
        workflows.await("the lab has a plan", () -> workflows.phase(LAB) != Phase.PLANNING);
        require(workflows.phase(LAB) != Phase.HEALTHY, "the lab has a cluster already: run `lab down` and `lab up`");
        workflows.await(LAB, Phase.WAITING);
        System.out.println(workflows.approve(LAB));
        workflows.await(LAB, Phase.APPLYING);
        var killed = false;
        var shown = "";
        while (workflows.phase(LAB) == Phase.APPLYING) {
            Thread.sleep(500);
            var activity = workflows.activity(LAB);
            var progress = activity.map(workflows::progress).orElse("");
            if (progress.isEmpty() || progress.equals(shown)) {
                continue;
            }
            shown = progress;
            var worker = activity.get().getLastWorkerIdentity();
            System.out.printf(
                    "lab, attempt %d, worker %s: %.100s%n", activity.get().getAttempt(), worker, progress);
            if (!killed
                    && progress.contains("kubeadm/init: run")
                    && testbed.workers().kill(Long.parseLong(worker))) {
                killed = true;
                System.out.println("lab: worker " + worker + " was killed");
            }
        }
        workflows.await(LAB, Phase.HEALTHY);
        require(killed, "no heartbeat has shown kubeadm init, so the lab's worker was not killed");
        testbed.requireAsDefined(Definitions.cluster(LAB));
        require(!History.of(workflows.temporal(), LAB).hasSecret(), "the history of the lab has a key or a token");
        return "lab: second plan empty, no key and no token in the history; " + workflows.state(LAB).report;
    }
}
