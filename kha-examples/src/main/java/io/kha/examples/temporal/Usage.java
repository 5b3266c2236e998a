package io.kha.examples.temporal;

import io.kha.Secret;
import io.kha.transport.Transport;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowStub;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** The calls that the README of this package shows. */
public final class Usage {
    private Usage() {}

    public static FleetWorker worker(
            WorkflowClient temporal, Function<String, Transport> logins, Function<String, Secret> secrets) {
        // tag::fleetWorker[]
        var worker = new FleetWorker(temporal, logins, secrets, Path.of("/var/cache/kha"), 8); // eight at once
        // end::fleetWorker[]
        return worker;
    }

    public static void define(WorkflowClient temporal, Function<String, Secret> secrets, String yaml) {
        // tag::fleetDefine[]
        var fleet = new FleetClient(temporal, secrets);
        fleet.define(ClusterSpec.of(yaml, "site-a")); // the name of a login
        // end::fleetDefine[]
    }

    public static void review(FleetClient fleet, Predicate<String> reviewer) {
        // tag::fleetApprove[]
        var state = fleet.cluster("prod").state();
        if (state.proposal != null
                && reviewer.test(fleet.plan(state).orElseThrow().diff())) {
            fleet.cluster("prod").approve(state.proposal.id());
        }
        // end::fleetApprove[]
    }

    public static UpgradeState upgrade(FleetClient fleet, List<String> names) {
        // tag::fleetUpgrade[]
        var upgrade = new Upgrade(names, "kubernetes: 1.37.4", 20, 10, Duration.ofHours(6)); // 20 at once, 10 %
        var result = WorkflowStub.fromTyped(fleet.upgrade("spring", upgrade)).getResult(UpgradeState.class);
        // end::fleetUpgrade[]
        return result;
    }
}
