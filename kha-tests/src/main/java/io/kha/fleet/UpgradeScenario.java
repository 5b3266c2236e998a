package io.kha.fleet;

import static io.kha.fleet.Testbed.require;

import io.kha.examples.temporal.Upgrade;
import io.kha.examples.temporal.UpgradeState;
import io.temporal.client.WorkflowStub;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Upgrades in waves while every fifth cluster has a broken mirror. */
final class UpgradeScenario {
    private static final String VERSION = "1.37.0";
    private static final int FIRST_BROKEN = 4;

    private UpgradeScenario() {}

    static void run(Testbed testbed, List<String> names) throws TimeoutException {
        var broken = new HashSet<String>();
        for (int i = FIRST_BROKEN; i < names.size(); i += 5) {
            testbed.askHosts(names.get(i), Messages.Verb.BREAK_MIRROR);
            broken.add(names.get(i));
        }
        var before = names.stream()
                .mapToInt(name -> testbed.journal(name).entries().size())
                .toArray();
        var upgrade = new Upgrade(
                names, "kubernetes: " + VERSION, 4, 10, testbed.workflows().patience());
        var result = WorkflowStub.fromTyped(testbed.workflows().fleet().upgrade(VERSION, upgrade))
                .getResult(1, TimeUnit.HOURS, UpgradeState.class);
        System.out.println(result);

        // From the fifth cluster on, at least a ninth of the clusters has failed.
        var wave = upgrade.wave(FIRST_BROKEN);
        require(result.stopped && result.wave == wave, "the upgrade should have stopped in wave " + wave);
        for (int i = 0; i < names.size(); i++) {
            var name = names.get(i);
            if (i >= result.begun) {
                require(testbed.journal(name).entries().size() == before[i], name + " was changed after the stop");
            } else if (broken.contains(name)) {
                require(result.failed.containsKey(name), "the failure of " + name + " was not reported");
            } else {
                testbed.requireAsDefined(Definitions.cluster(name).with(c -> c.kubernetes(VERSION)));
            }
        }
        System.out.println(names.size() - result.begun + " clusters are untouched");
    }
}
