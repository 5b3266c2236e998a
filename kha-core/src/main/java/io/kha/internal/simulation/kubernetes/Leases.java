package io.kha.internal.simulation.kubernetes;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.Processes;
import io.kha.internal.simulation.objects.ApiObjects;
import io.kha.internal.simulation.objects.ApiPath;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.time.Instant;
import java.util.ArrayList;

/** The leases that processes of a cluster hold and renew. Called with the fleet's lock held. */
record Leases(SimulatedFleet fleet, ApiObjects objects) {
    private static final String GROUP = "coordination.k8s.io/v1";

    /** A kubelet says that it lives. */
    void beat(String node) {
        hold(new ApiPath(GROUP, "kube-node-lease", "leases", node), node, 40, "", 0);
    }

    /** Makes a running process the leader for as long as it runs; false when none runs. */
    boolean lead(String component) {
        var running = new ArrayList<String>();
        for (var host : FleetParts.of(fleet).hosts.of(component)) {
            if (host.reachable()
                    && Processes.runs(host, component)
                    && !LoadedCertificates.expired(host, component)
                    && !ApiServers.in(fleet).isElsewhere(host, objects)) {
                running.add(identity(host, component));
            }
        }
        if (running.isEmpty()) {
            return false;
        }
        var path = new ApiPath(GROUP, "kube-system", "leases", component);
        var old = objects.get(path);
        var holder = old == null ? "" : asText(old.at("/spec/holderIdentity"));
        var next = running.contains(holder) ? holder : running.getFirst();
        var since = old == null || !next.equals(holder) ? now().toString() : asText(old.at("/spec/acquireTime"));
        int changes = old == null ? 0 : old.at("/spec/leaseTransitions").asInt(0) + (next.equals(holder) ? 0 : 1);
        hold(path, next, 15, since, changes);
        annotate(component, next, since, changes);
        return true;
    }

    /** A process names itself after its host's own name, and something that no other has. */
    private static String identity(SimulatedHost host, String component) {
        var own = host.sysctl("kernel.hostname");
        return own + "_" + component + (own.equals(host.name()) ? "" : "-" + host.name());
    }

    boolean holds(SimulatedHost host, String component) {
        var lease = objects.get("leases", "kube-system", component);
        return lease != null && asText(lease.at("/spec/holderIdentity")).equals(identity(host, component));
    }

    /** Writes a lease; only leaders' leases have an acquire time. */
    private void hold(ApiPath path, String holder, int seconds, String since, int changes) {
        var lease = Json.object().put("apiVersion", GROUP).put("kind", "Lease");
        lease.putObject("spec")
                .put("holderIdentity", holder)
                .put("leaseDurationSeconds", seconds)
                .put("renewTime", now().toString());
        if (!since.isEmpty()) {
            lease.withObject("/spec").put("acquireTime", since).put("leaseTransitions", changes);
        }
        objects.put(path, lease);
    }

    /** Where versions before 1.20 say who leads. */
    private void annotate(String component, String holder, String since, int changes) {
        var said = Json.object()
                .put("holderIdentity", holder)
                .put("leaseDurationSeconds", 15)
                .put("leaderTransitions", changes)
                .put("acquireTime", since)
                .put("renewTime", now().toString());
        var endpoints = Json.object().put("apiVersion", "v1").put("kind", "Endpoints");
        endpoints.withObject("/metadata/annotations").put("control-plane.alpha.kubernetes.io/leader", said.toString());
        objects.put(new ApiPath("v1", "kube-system", "endpoints", component), endpoints);
    }

    private Instant now() {
        return fleet.clock().instant();
    }
}
