package io.kha.internal.recipe.kubeadm;

import io.kha.internal.adoption.Neighbours;
import io.kha.internal.nodes.RunningPods;
import io.kha.internal.pki.Issuer;
import io.kha.internal.pki.Leaf;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.binaries.SettingsKept;
import io.kha.internal.recipe.endpoint.EndpointReached;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.runtime.RuntimeReady;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.MountedKubeconfigs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.step.Cells.Cell;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Joins a host to the cluster through the endpoint. The host requests its node certificate with a client certificate that is valid for
 * an hour, in a discovery file that is removed after the join. No token is made.
 */
public final class KubeadmJoin extends NamedStep {
    static final String DISCOVERY = "/etc/kubernetes/kha-discovery.conf";
    private static final Duration SHARED = Duration.ofMinutes(30);
    private final boolean controlPlane;
    private final KubeadmRun run;

    private KubeadmJoin(StepId id, String title, boolean controlPlane, KubeadmRun run) {
        super(id, title);
        this.controlPlane = controlPlane;
        this.run = run;
    }

    /** The step that joins a master. */
    public static KubeadmJoin master() {
        return new KubeadmJoin(
                StepId.KUBEADM_JOIN_CONTROL_PLANE, "the host has joined the control plane", true, KubeadmRun.JOIN);
    }

    /** The step that joins a worker. */
    public static KubeadmJoin worker() {
        return new KubeadmJoin(
                StepId.KUBEADM_JOIN,
                "the host has joined the cluster as a worker",
                false,
                new KubeadmRun("join", Notes.WORKER));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = Lists.with(run.reads(), Read.file(DISCOVERY));
        // The running pods are for the wait on the API that follows.
        return controlPlane
                ? Lists.with(reads, RunningPods.READ, Neighbours.READ, Roles.SUPER_ADMIN)
                : Lists.concat(reads, InstallersProxy.reads(scope.cluster()));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return decide(seen, fleet, true);
    }

    /** If the runtime does not run yet, its cgroup driver is checked later, before the host joins. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return decide(seen, fleet, false);
    }

    private Decision decide(Seen seen, Fleet fleet, boolean checked) {
        if (seen.file(run.mark()).size() > 0) {
            return SettingsKept.otherWay(seen, fleet.cluster());
        }
        if (run.marked(seen)) {
            var other = run.otherSettings(seen, fleet);
            if (other.isPresent()) {
                return other.get();
            }
            return proxy(fleet, seen.file(DISCOVERY).exists())
                    .map(proxy -> Decision.change(
                            "the host has joined, and may still lack its proxy for the API",
                            Lists.with(proxy.ops(seen, fleet.cluster()), new Op.Remove(DISCOVERY))))
                    .orElseGet(() -> cleanUp(seen));
        }
        var refusal = run.roleChange(seen, fleet);
        if (refusal.isEmpty() && !run.succeeded(seen)) {
            refusal = CaFiles.CLUSTER
                    .silentOwner(fleet)
                    .or(() -> checked && Release.of(fleet.cluster()).joins() // before, each kubelet has its own driver
                            ? RuntimeReady.otherDriver(seen, fleet)
                            : Optional.empty());
        }
        if (refusal.isPresent()) {
            return refusal.get();
        }
        return Decision.change(
                run.reason(seen, "the host has not joined"),
                Release.of(fleet.cluster()).joins() ? ops(seen, fleet) : before112(seen, fleet, checked));
    }

    private Optional<InstallersProxy> proxy(Fleet fleet, boolean unfinished) {
        return unfinished && !controlPlane ? InstallersProxy.of(fleet) : Optional.empty();
    }

    /** What is left to do on a host that has joined. */
    static Decision cleanUp(Seen seen) {
        return Decision.of(
                "the temporary credentials for joining are still on the host", NeededOps.removed(seen, DISCOVERY));
    }

    /** Every master is made by {@code kubeadm init} then, and a worker without kubeadm. */
    private List<Op> before112(Seen seen, Fleet fleet, boolean checked) {
        var cluster = fleet.cluster();
        var ops = new ArrayList<Op>();
        if (!controlPlane) {
            ops.addAll(Roles.withoutMarks(seen));
            ops.addAll(OlderNode.ops(seen, fleet, run));
            ops.add(NeededOps.written(run.mark(), "0644", Content.of("")));
            return ops;
        }
        var settings = checked
                ? Content.of(KubeadmDocuments.init(cluster, seen.host(), RuntimeReady.cgroupDriver(seen, cluster)))
                : new Content.Later("the runtime's cgroup driver");
        ops.add(EndpointReached.await(cluster));
        ops.addAll(run.ops(seen, cluster, settings, List.of("--skip-token-print")));
        return ops;
    }

    private List<Op> ops(Seen seen, Fleet fleet) {
        var ops = new ArrayList<Op>();
        var proxy = proxy(fleet, true);
        if (!run.succeeded(seen)) {
            var through = proxy.flatMap(_ -> ControlPlane.existing(fleet))
                    .map(master -> Names.apiserver(master, fleet.cluster()));
            if (through.isEmpty()) {
                ops.add(EndpointReached.await(fleet.cluster()));
            }
            var server = through.orElse("https://" + fleet.cluster().endpoint().hostPort());
            ops.add(NeededOps.written(DISCOVERY, "0600", discovery(server, fleet)));
            if (run.wasLost(seen) && !seen.get(Roles.KUBELET).exists()) {
                ops.add(nameIsFree(seen));
            }
        }
        ops.addAll(run.ops(
                seen,
                fleet.cluster(),
                Content.of(KubeadmDocuments.join(fleet.cluster(), seen.host(), DISCOVERY)),
                List.of()));
        proxy.ifPresent(it -> ops.addAll(it.ops(seen, fleet.cluster())));
        ops.addAll(controlPlane ? new MountedKubeconfigs(seen, fleet).provided() : List.of());
        ops.addAll(run.succeeded(seen) ? NeededOps.removed(seen, DISCOVERY) : List.of(new Op.Remove(DISCOVERY)));
        return ops;
    }

    /** kubeadm refuses the name of a Ready node, and a node stays Ready for most of a minute after its kubelet has gone. */
    private static Op nameIsFree(Seen seen) {
        var node = seen.host().name();
        var unless = "! kubectl --kubeconfig \"$1\" --request-timeout 5s get node \"$2\" --no-headers | grep -w Ready";
        return new Op.Await(
                "the node " + node + " of the interrupted join is no longer Ready",
                List.of("sh", "-c", unless, "name-is-free", DISCOVERY, node),
                Duration.ofMinutes(5),
                Duration.ofSeconds(2));
    }

    /** The discovery file. Hosts that join in the same half hour share a certificate, which is valid for at least half an hour more. */
    private static Content discovery(String server, Fleet fleet) {
        var ca = CaFiles.CLUSTER.cell(fleet);
        var when = fleet.now().getEpochSecond() / SHARED.toSeconds();
        var cell = new Cell<Leaf>(
                "join@" + when,
                "a client certificate of one hour",
                making -> new Issuer(making.random(), making::rsa)
                        .leaf(making.value(ca), LeafRequest.bootstrap(), making.now()));
        var file = new Cell<Content>("join/discovery@" + when, "a client certificate of one hour", making -> {
            var leaf = making.value(cell);
            return Content.of(Kubeconfig.withClient(
                    fleet.cluster().name(),
                    server,
                    CaFiles.CLUSTER.bundle(making.value(ca), fleet),
                    LeafRequest.bootstrap().commonName(),
                    leaf));
        });
        return fleet.cells().content(file, content -> content);
    }
}
