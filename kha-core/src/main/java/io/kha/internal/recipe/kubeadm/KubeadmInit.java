package io.kha.internal.recipe.kubeadm;

import io.kha.internal.adoption.Neighbours;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.recipe.base.AddonScripts;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.network.SharedResolver;
import io.kha.internal.recipe.runtime.RuntimeReady;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.MountedKubeconfigs;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Providers;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.render.Patches;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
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
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Makes the first control plane on one master; the other masters join it. At the end, removes super-admin.conf, a second
 * administrator's kubeconfig that no RBAC rule limits and nobody can revoke. Only kubeadm needs the file, and only until then. An
 * operator can make such a kubeconfig again with the cluster's CA. The file stays if a static pod mounts it, or if it was adopted.
 */
public final class KubeadmInit extends NamedStep {
    private final Predicate<Fleet> keepsKubeProxy;

    public KubeadmInit() {
        this(_ -> false);
    }

    /** @param keepsKubeProxy whether a restored ConfigMap of kube-proxy needs only the API's address */
    public KubeadmInit(Predicate<Fleet> keepsKubeProxy) {
        super(StepId.KUBEADM_INIT, "the first control plane node is initialized");
        this.keepsKubeProxy = keepsKubeProxy;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>(KubeadmRun.INIT.reads());
        reads.add(Read.text(Names.JOIN_DOCUMENT));
        reads.add(Read.text(Names.INIT_COPY));
        reads.add(Roles.ADMIN);
        reads.add(Neighbours.READ);
        reads.addAll(Providers.reads(scope.cluster())); // for the plan's reviews
        reads.add(Read.text(Notes.RESTORE_BEGUN));
        if (Release.of(scope.cluster()).leavesSuperAdmin(scope.cluster().programs())) {
            reads.addAll(List.of(Roles.SUPER_ADMIN, MountedKubeconfigs.ADOPTED));
            reads.add(Pending.UPGRADE.read()); // an upgrade needs the file, and removes it itself
        }
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return decide(
                seen,
                fleet,
                () -> Content.of(KubeadmDocuments.init(
                        fleet.cluster(), seen.host(), RuntimeReady.cgroupDriver(seen, fleet.cluster()))));
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return decide(seen, fleet, () -> new Content.Later("the runtime's cgroup driver"));
    }

    private Decision decide(Seen seen, Fleet fleet, Supplier<Content> configuration) {
        var written =
                Release.of(fleet.cluster()).leavesSuperAdmin(fleet.cluster().programs());
        var mounted = new MountedKubeconfigs(seen, fleet);
        var left = written && !mounted.keepsSuperAdmin();
        var remove = new Op.Remove(Roles.SUPER_ADMIN.path());
        var cleaning = left
                        && seen.get(Roles.SUPER_ADMIN).exists()
                        && !seen.get(Pending.UPGRADE.read()).exists()
                ? List.<Op>of(remove)
                : List.<Op>of();
        if (ControlPlane.existing(fleet).isPresent()) {
            var other = Roles.isMaster(seen) ? otherSettings(seen, fleet) : Optional.<Decision>empty();
            if (other.isPresent()) {
                return other.get();
            }
            if (written && !left && Roles.isMaster(seen)) {
                return Decision.of("a static pod mounts super-admin.conf, which is missing", mounted.provided());
            }
            return Decision.of("super-admin.conf is still on the host", cleaning);
        }
        if (!ControlPlane.allAnswer(fleet)) {
            return Reported.refused(
                    fleet,
                    "control plane",
                    "some masters" + Repairs.silence(fleet.cluster().masters(), fleet)
                            + ", and one of them may have a control plane already, so kha does not create a new cluster",
                    Repairs.backOrForgotten(fleet.cluster().masters(), fleet));
        }
        if (!ControlPlane.firstMaster(fleet).filter(seen.host()::equals).isPresent()) {
            return Decision.satisfied();
        }
        var roleChange = KubeadmRun.INIT.roleChange(seen, fleet);
        if (roleChange.isPresent()) {
            return roleChange.get();
        }
        var ops = new ArrayList<Op>();
        if (seen.get(Read.text(Names.JOIN_DOCUMENT)).exists()) {
            ops.add(new Op.Remove(
                    Names.JOIN_DOCUMENT)); // the host joined a control plane before, and now makes the first one
        }
        ops.addAll(run(seen, fleet, configuration.get()));
        ops.addAll(ops.size() - 1, SharedResolver.afterUpload(seen, fleet.cluster())); // before the master's mark
        ops.addAll(left && !KubeadmRun.INIT.succeeded(seen) ? List.of(remove) : cleaning);
        return Decision.change(KubeadmRun.INIT.reason(seen, "no master has a control plane"), ops);
    }

    /**
     * In a restore kubeadm would write its own add-ons over the backup's. If it skips them, it notes them as disabled in kubeadm-config, so
     * it skips that too, and a script does both before the host counts as a master.
     */
    private List<Op> run(Seen seen, Fleet fleet, Content configuration) {
        var cluster = fleet.cluster();
        var restored = Release.of(cluster).isMaintained()
                && fleet.answering(cluster.etcdMembers()).stream()
                        .anyMatch(member ->
                                !fleet.seen(member).text(Notes.RESTORE_BEGUN).isEmpty());
        if (!restored) {
            return KubeadmRun.INIT.ops(seen, cluster, configuration, List.of("--skip-token-print"));
        }
        var options = List.of("--skip-token-print", "--skip-phases=addon,upload-config/kubeadm");
        // The phases of add-ons get no patches, see Patches.without.
        var script = HostScript.of("restore-addons")
                .with(keepsKubeProxy.test(fleet) ? List.of(AddonScripts.ONLY_ADDRESS) : List.of())
                .awaiting(Awaiting.API)
                .restarting(seen.host(), cluster)
                .defining(
                        "documents",
                        Patches.folder(cluster).isEmpty()
                                ? List.of("cat", Names.INIT_DOCUMENT)
                                : List.of("sed", "/^patches:$/,+1d", Names.INIT_DOCUMENT));
        var ops = new ArrayList<>(KubeadmRun.INIT.ops(seen, cluster, configuration, options));
        // A resumed restore can already read the API, but the script changes its add-ons.
        ops.add(ops.size() - 1, AddonScripts.of(script).attached(Duration.ofMinutes(15), ApiLists.EVERYTHING));
        return ops;
    }

    /**
     * Refuses settings that differ from those that the cluster was made with, which the first master's document tells. Without it
     * or a copy, only the endpoint is known, from the administrator's kubeconfig.
     */
    private static Optional<Decision> otherSettings(Seen seen, Fleet fleet) {
        if (InitDocument.isFounder(seen)) {
            return KubeadmRun.INIT.otherSettings(seen, fleet);
        }
        if (!Release.of(fleet.cluster()).joins() // there it has the address of its own master
                || InitDocument.founder(fleet).isPresent()
                || !InitDocument.text(fleet).isEmpty()) {
            return Optional.empty();
        }
        var wanted = fleet.cluster().endpoint().hostPort();
        return otherEndpoint(seen, fleet)
                .filter(_ -> !SettingNotes.isNoted(SettingGroup.ENDPOINT, seen))
                .map(used -> Release.of(fleet.cluster()).isMaintained() && !ControlPlane.allAnswer(fleet)
                        ? Repairs.refusal("a move of the endpoint needs all nodes", ControlPlane.away(fleet), fleet)
                        : KubeadmRun.settingsRefusal(
                                seen, fleet, List.of("endpoint (" + used + " -> " + wanted + ")"), Roles.ADMIN.path()));
    }

    /** The server in a node's kubeconfig, unless it is the definition's endpoint. */
    public static Optional<String> otherEndpoint(Seen node, Fleet fleet) {
        var file = Roles.isMaster(node) ? Roles.ADMIN : Roles.KUBELET;
        // A renewal in the same plan rewrites the file, but keeps its server.
        return Roles.server(fleet.advisory().seen(node.host()), file)
                .filter(server -> !server.equals(fleet.cluster().endpoint().hostPort()));
    }
}
