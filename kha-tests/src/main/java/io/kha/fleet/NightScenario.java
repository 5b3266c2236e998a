package io.kha.fleet;

import static io.kha.fleet.Testbed.require;

import io.kha.examples.temporal.ClusterState.Phase;
import java.time.Duration;

/** Shows the nightly run on one healthy cluster, with nights of a few seconds: a renewal, drift, and then a drill. */
final class NightScenario {
    private NightScenario() {}

    static void run(Testbed testbed, String name, Duration night) throws InterruptedException {
        var workflows = testbed.workflows();
        var spec = Definitions.spec(name);
        var workflow = workflows.fleet().define(spec.withInterval(night));
        workflows.await(
                "the interval is set",
                () -> workflows.state(name).spec.interval().equals(night));

        var built = testbed.journal(name);
        testbed.askHosts(name, Messages.Verb.ADVANCE, Duration.ofDays(340));
        workflows.await("a renewal has begun", () -> {
            require(workflows.phase(name) != Phase.DRIFTED, "the renewal waits for an approval");
            return !testbed.journal(name).equals(built);
        });
        workflows.await(name, Phase.HEALTHY);
        testbed.requireAsDefined(Definitions.cluster(name));
        System.out.println("340 days later on the hosts: certificates renewed without an approval");

        var renewed = testbed.journal(name);
        testbed.askHosts(name, Messages.Verb.DELETE_FILE, "/etc/sysctl.d/90-kha.conf");
        workflows.await(name, Phase.DRIFTED);
        workflows.fleet().define(spec);
        workflows.await(
                "the interval is set back", () -> workflows.state(name).spec.equals(spec));
        workflows.await(name, Phase.DRIFTED);
        require(testbed.journal(name).equals(renewed), "the drift was repaired without an approval");
        System.out.print("a file was deleted by hand; the drift is shown, then approved:\n"
                + workflows.approve(name).diff().indent(2));
        workflows.await(name, Phase.HEALTHY);

        workflow.drill();
        workflows.await(
                "the drill has ended", () -> !workflows.state(name).drill.isEmpty());
        var drill = workflows.state(name).drill;
        System.out.println(drill);
        require(drill.contains(": passed"), "the drill has failed");
    }
}
