package io.kha.internal.recipe.drift;

import io.kha.Cluster;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.certificates.NodeBack;
import io.kha.internal.recipe.runtime.ContainerdFile;
import io.kha.internal.recipe.runtime.RuntimeCheck;
import io.kha.internal.recipe.runtime.RuntimeReady;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** Writes a node's lost kubeconfig and containerd configuration again. Without them later steps would take the host for a new one. */
public final class ConfigsRewritten extends NamedStep implements MaintenanceStep {
    private static final String TOML = ContainerdConfig.PATH;

    private static final String PODS = "/sys/fs/cgroup/kubepods";

    public ConfigsRewritten() {
        super(StepId.NODE_CONFIGS, "the node has its kubeconfig and containerd's configuration");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var forReview = new KubeletOverrides().reads(scope);
        var reads = Lists.<Read<?>>with(Lists.concat(NodeFile.READS, forReview), Read.text(NodeFile.CONFIG));
        return scope.cluster().runtime().engine() == Engine.CONTAINERD
                ? Lists.with(
                        reads,
                        Read.text(TOML),
                        Read.text(Notes.CONTAINERD),
                        RuntimeCheck.CONTAINERD,
                        Read.file(PODS),
                        Read.file(PODS + ".slice"))
                : reads;
    }

    /** A reset stops the kubelet first, and such a host joins again. */
    public static boolean lacksKubeconfig(Seen seen, Cluster cluster) {
        return !NodeFile.of(seen, cluster).isEmpty()
                && seen.get(Roles.KUBELET).size() == 0
                && (seen.get(Roles.KUBELET).exists()
                        || seen.unit(Names.KUBELET).active().startsWith("activ")
                        || isStoppedForRestore(seen))
                && LostFiles.listed(seen, "whole").contains(NodeFile.CLIENT);
    }

    private static boolean isStoppedForRestore(Seen seen) {
        return !seen.unit(Names.KUBELET).active().startsWith("activ")
                && LostFiles.listed(seen, "whole").contains(NodeFile.CLIENT)
                && seen.get(Read.text(Notes.RESTORE_BEGUN)).exists()
                && !seen.file(Notes.RESTORE_WIPING).exists();
    }

    /** A host's own containerd may run on its defaults, but not beside a kubelet that uses systemd's cgroups. */
    static boolean lacksContainerd(Seen seen, Cluster cluster) {
        return cluster.runtime().engine() == Engine.CONTAINERD
                && (Roles.isNode(seen) || NodeFile.isUnmarked(seen) || lacksKubeconfig(seen, cluster))
                && !seen.get(Read.text(TOML)).exists()
                && !Pending.moveToContainerd(seen, cluster)
                && (!seen.text(Notes.CONTAINERD).isEmpty()
                        || podsUseSystemd(seen)
                        || (hasDriver(seen, "systemd") && !RuntimeReady.kubeletAsksRuntime(seen, cluster)));
    }

    /** A kubelet that has lost its configuration too gets that of another node, with its cgroup driver. */
    private static boolean lacksBoth(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        return cluster.runtime().engine() == Engine.CONTAINERD
                && Roles.isNode(seen)
                && seen.text(NodeFile.CONFIG).isEmpty()
                && !seen.get(Read.text(TOML)).exists()
                && !RuntimeReady.kubeletAsksRuntime(seen, cluster)
                && fleet.answering(cluster.masters()).stream().anyMatch(it -> hasDriver(fleet.seen(it), "systemd"));
    }

    /** Tells only on cgroups of version 2. A slice may be left from an earlier cluster. */
    static boolean podsUseSystemd(Seen seen) {
        return seen.file(PODS + ".slice").exists() && !seen.file(PODS).exists();
    }

    private static boolean hasDriver(Seen seen, String driver) {
        return seen.text(NodeFile.CONFIG).replace("\"", "").contains("cgroupDriver: " + driver);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var now = fleet.advisory().seen(seen.host());
        var ops = new ArrayList<Op>();
        if (lacksContainerd(now, cluster) || lacksBoth(now, fleet.advisory())) {
            ops.addAll(NeededOps.text(seen, Notes.CONTAINERD_RESTART, ""));
            ops.addAll(NeededOps.text(seen, TOML, ContainerdFile.first(!hasDriver(seen, "cgroupfs"), seen, fleet)));
        }
        if (lacksKubeconfig(now, cluster) && lacksKubeconfig(seen, cluster)) {
            var ca = Lists.concat(List.of(seen.host()), fleet.answering(cluster.masters())).stream()
                    .map(host -> fleet.seen(host).get(new Read.Certificates(NodeFile.CA)))
                    .filter(pem -> !pem.isEmpty())
                    .findFirst();
            ca.ifPresent(pem -> ops.addAll(List.of(
                    NodeBack.AWAITED.begin(),
                    NeededOps.written(
                            Roles.KUBELET.path(),
                            "0600",
                            Content.of(Kubeconfig.ofKubelet(cluster, pem, NodeFile.CLIENT))))));
            if (ca.isPresent() && !isStoppedForRestore(now)) { // a restore starts it once the data is in place
                ops.add(new Op.Unit(Names.KUBELET, Op.Unit.Action.RESTART_NO_WAIT));
            }
        }
        var paths = Lists.only(Op.WriteFile.class, ops).stream()
                .map(Op.WriteFile::path)
                .filter(path -> path.startsWith("/etc/"))
                .toList();
        // The steps that finish a repair skip unmarked hosts. They run after kubeadm/init, but before the joins.
        if (NodeFile.isUnmarked(now)
                && now.get(new Read.Run(Names.JOIN_RUN)).succeeded()
                && !(ops.isEmpty() && LostFiles.on(now, cluster).isEmpty())) {
            ops.add(NeededOps.written(NodeFile.marker(seen, cluster), "0644", Content.of("")));
            return Decision.of("the host has joined, and has lost files since", ops);
        }
        return Decision.of("missing: " + Lists.few(paths), ops);
    }
}
