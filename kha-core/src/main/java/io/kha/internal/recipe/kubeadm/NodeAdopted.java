package io.kha.internal.recipe.kubeadm;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.internal.adoption.Disagreements;
import io.kha.internal.adoption.FoundCluster;
import io.kha.internal.adoption.Losses;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.endpoint.EndpointReached;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.node.PoolFieldsPlaced;
import io.kha.internal.recipe.runtime.RuntimeReady;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.remedy.Retry;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Gives a node that somebody made with kubeadm the documents and markers that kha would have left, if the definition agrees with the cluster. The claim comes
 * last, so an interrupted adoption is found again.
 */
public final class NodeAdopted extends NamedStep implements MaintenanceStep {
    public NodeAdopted() {
        super(StepId.ADOPT_NODE, "kha manages the node");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var cluster = scope.cluster();
        return Lists.concat(
                NodeFiles.reads(cluster.masters().contains(scope.host())),
                Ownership.READS,
                List.of(KubeletSkew.ADOPTED, Roles.SUPER_ADMIN),
                KubeletConversion.READS,
                EndpointReached.isForeignProxy(cluster) ? List.of(EndpointReached.connecting(cluster)) : List.of());
    }

    /** A node of kha's without its claim and the kubelet's directory may only lack a disk. */
    static boolean isDue(Seen seen) {
        return Roles.isUnadopted(seen)
                && (!Ownership.lacksState(seen) || seen.get(NodeFiles.KUBELET).exists());
    }

    private static List<NodeFiles> files(List<Host> hosts, Fleet fleet) {
        return hosts.stream().map(fleet::seen).map(NodeFiles::new).toList();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var host = seen.host();
        if (seen.text(Ownership.CLAIM.path()).strip().equals(cluster.name())
                && seen.get(Roles.KUBELET).exists()) {
            return KubeletConversion.decide(seen, fleet);
        }
        if (!isDue(seen)
                || fleet.answering(cluster.masters()).stream()
                        .noneMatch(m -> fleet.seen(m).get(Roles.KUBELET).exists())) {
            return Decision.satisfied(); // the claim refuses a node of another cluster
        }
        if (!ControlPlane.allAnswer(fleet) || !fleet.answers(Fleet.API)) {
            return Retry.after(Decision.refused(
                    host.name(),
                    "the node is to be adopted, but kha cannot access a master or the API",
                    "repair the cluster, then plan again"));
        }
        var master = cluster.masters().contains(host);
        var existing = cluster.masters().stream()
                .filter(it -> fleet.seen(it).get(Roles.KUBELET).exists())
                .toList();
        var masters = files(existing, fleet);
        var api = fleet.seen(Fleet.API);
        var against = new ArrayList<>(
                master
                        ? Disagreements.ofCluster(FoundCluster.of(api), cluster, masters)
                        : Disagreements.ofWorker(api, host));
        against.addAll(Disagreements.ofNode(cluster, new NodeFiles(seen), masters.getFirst()));
        if (ClusterIdentity.of(seen).differsFrom(new Ownership(fleet).of(existing.getFirst()))) {
            return Decision.refused(
                    host.name(),
                    "the node trusts a different CA than " + existing.getFirst() + ", so it belongs to another cluster",
                    "take the host out of the definition");
        }
        if (!against.isEmpty()) {
            return Reported.refused(
                    fleet,
                    host.name(),
                    "the node was not set up by kha, and the definition does not agree with it",
                    String.join("; ", against),
                    Remedies.of(
                            Remedy.ADOPT.as("apply the definition that "),
                            Remedy.ADOPT.mention(),
                            Remedies.manual(" generates, and change it afterwards")));
        }
        var ops = new ArrayList<>(PoolFieldsPlaced.ops(seen, cluster));
        ops.addAll(new NodeFiles(seen).withPoolFlags(cluster));
        ops.addAll(KubeletConversion.fields(seen));
        if (master) {
            var running = Disagreements.asRunning(FoundCluster.of(api), cluster, masters);
            ops.add(write(
                    Names.INIT_DOCUMENT,
                    "0600",
                    KubeadmDocuments.init(running, host, RuntimeReady.cgroupDriver(seen, cluster))));
            ops.add(write(cluster.etcd().isStacked() ? Notes.ETCD_FORMED : Names.EXISTING_ETCD, "0644", ""));
            if (seen.get(Roles.SUPER_ADMIN).exists()) {
                ops.add(write(Notes.OWN_SUPER_ADMIN, "0644", ""));
            }
        } else {
            ops.add(write(Names.JOIN_DOCUMENT, "0600", KubeadmDocuments.join(cluster, host, KubeadmJoin.DISCOVERY)));
        }
        ops.add(write(KubeletSkew.ADOPTED.path(), "0644", cluster.kubernetes() + "\n"));
        ops.add(write(master ? Notes.MASTER : Notes.WORKER, "0644", ""));
        ops.add(write(Notes.CLUSTER, "0644", cluster.name() + "\n"));
        return Decision.change("the node was made with kubeadm, as the definition says", ops);
    }

    /** Whether this step writes a file in a plan. That tells an adoption from a conversion of the kubelet. */
    public static boolean writes(Draft plan, PlannedStep step, String path) {
        return StepId.ADOPT_NODE.is(step)
                && Lists.only(Op.WriteFile.class, plan.ops().apply(step)).stream()
                        .anyMatch(write -> write.path().equals(path));
    }

    private static Op write(String path, String mode, String text) {
        return NeededOps.written(path, mode, Content.of(text));
    }

    /** Tells the reader of a plan that adopts nodes what the definition lacks, unless it is {@code told} already. */
    public static List<Diagnostic> warnings(Draft plan, Supplier<Set<String>> told) {
        var fleet = plan.fleet();
        var hosts = plan.steps().stream()
                .filter(step -> writes(plan, step, Notes.CLUSTER))
                .map(step -> fleet.cluster().host(step.host()))
                .toList();
        try {
            return hosts.isEmpty()
                    ? List.of()
                    : Losses.of(
                                    FoundCluster.of(fleet.seen(Fleet.API)),
                                    fleet.cluster(),
                                    files(hosts, fleet),
                                    told.get())
                            .stream()
                            .toList();
        } catch (UnknownRead u) {
            if (u.why() == UnknownRead.Why.UNASKED) {
                throw u;
            }
            return List.of(Reported.warning(
                    fleet,
                    fleet.cluster().name(),
                    "the nodes may have settings that the definition lacks: " + u.getMessage(),
                    Remedies.of("read the warnings of ", Remedy.ADOPT)));
        }
    }
}
