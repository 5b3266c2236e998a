package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Order;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.certificates.KubeadmRenewed;
import io.kha.internal.recipe.certificates.KubeletExpired;
import io.kha.internal.recipe.certificates.NodeBack;
import io.kha.internal.recipe.endpoint.VipReleased;
import io.kha.internal.recipe.etcd.DeadMembersRemoved;
import io.kha.internal.recipe.etcd.EtcdServersListed;
import io.kha.internal.recipe.etcd.LeavingMembersRemoved;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.network.RoutesRemoved;
import io.kha.internal.recipe.removal.ClusterStays;
import io.kha.internal.recipe.removal.DeadMastersDeleted;
import io.kha.internal.recipe.removal.Distrusted;
import io.kha.internal.recipe.removal.HostReset;
import io.kha.internal.recipe.removal.NodeStopped;
import io.kha.internal.recipe.removal.NodesDeleted;
import io.kha.internal.recipe.restore.RestoreFinished;
import io.kha.internal.recipe.settings.AddonsSet;
import io.kha.internal.recipe.settings.ControlPlaneSet;
import io.kha.internal.recipe.settings.EncryptionStage;
import io.kha.internal.recipe.settings.EndpointMoved;
import io.kha.internal.recipe.settings.KubeletSet;
import io.kha.internal.recipe.settings.SettingsRecovered;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.upgrade.ControlPlaneUpgraded;
import io.kha.internal.recipe.upgrade.DockerProxyChanged;
import io.kha.internal.recipe.upgrade.DrainingStep;
import io.kha.internal.recipe.upgrade.KubeletUpgraded;
import io.kha.internal.recipe.upgrade.MaintenanceAllowed;
import io.kha.internal.recipe.upgrade.MovedToContainerd;
import io.kha.internal.recipe.upgrade.RollingHostUpdate;
import io.kha.step.Fleet;
import io.kha.step.Placement;
import io.kha.step.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The chapters of the standard recipe that change a running cluster. */
final class MaintenanceRecipe {
    /** The steps that change settings or certificates. Hosts join after them, and steps on the API come after them. */
    static final List<String> SETTINGS = List.of(
            NodeBack.ID,
            "kubeadm/renewed",
            "settings/control-plane",
            "settings/endpoint",
            "settings/kubelet",
            "encryption/keys",
            "encryption/first");

    private static final DrainingStep RUNTIME = new MovedToContainerd();
    private static final DrainingStep KUBELET = new KubeletUpgraded();
    private static final DrainingStep PROXY = new DockerProxyChanged();
    private static final DrainingStep HOST = new RollingHostUpdate();

    private MaintenanceRecipe() {}

    /** The steps that come first in the recipe, where they see the cluster as it is. */
    static List<Placement> checks(boolean api) {
        var stays = Placement.on(Where.whileLeaving(Cluster::masters), new ClusterStays());
        return List.of(
                stays,
                Placement.on(Cluster::etcdMembers, new RestoreFinished()),
                onApi(api, new MaintenanceAllowed(List.of(RUNTIME, KUBELET, PROXY, HOST), Cluster::leaving)),
                onApi(api, new DeadMastersDeleted()),
                Placement.on(SettingNotes.on(Where.when(cluster -> api, Where::nodes)), new SettingsRecovered()));
    }

    private static Placement onApi(boolean api, Step step) {
        return Placement.on(cluster -> api ? List.of(Fleet.API) : List.of(), step);
    }

    /** Changes of existing nodes, each on all hosts before the next. New hosts join afterwards, with the new version. */
    static List<Placement> changes() {
        var steps = Stream.of(
                Placement.on(Where.stacked(Cluster::masters), new DeadMembersRemoved()),
                Placement.on(Where.unlessStacked(Where.kubeadm(Cluster::masters)), new EtcdServersListed()),
                Placement.on(SettingNotes.on(Cluster::masters), new ControlPlaneSet()),
                Placement.on(SettingNotes.on(Where::nodes), new EndpointMoved()),
                Placement.on(SettingNotes.on(Where::nodes), new KubeletSet()),
                Placement.on(DrainingStep::hosts, RUNTIME),
                Placement.on(Pending::upgradableMasters, new ControlPlaneUpgraded()),
                Placement.on(KubeadmRenewed::masters, new KubeadmRenewed()),
                Placement.on(EncryptionStage::masters, EncryptionStage.KEYS),
                Placement.on(EncryptionStage::masters, EncryptionStage.FIRST),
                Placement.on(EncryptionStage::masters, EncryptionStage.REWRITTEN),
                Placement.on(DrainingStep::hosts, KUBELET),
                BinariesRecipe.nodeSettings(),
                Placement.on(DrainingStep::hosts, PROXY),
                Placement.on(DrainingStep::hosts, HOST));
        // Not one host at a time: a stacked etcd needs the other masters.
        var back = Placement.on(KubeletExpired::nodes, new NodeBack());
        return Order.inTurn(
                List.of(
                        "upgrade/dead-nodes",
                        "settings/recovered",
                        "settings/files",
                        "images/loaded",
                        "etcd/healthy",
                        "endpoint/keepalived",
                        Names.NODE_UNITS_STEP),
                Stream.concat(Stream.of(back), steps.map(step -> step.rolling("")))
                        .toList());
    }

    /** After lost nodes are deleted, at which the restart of a DaemonSet would stop. */
    static List<Placement> addons(boolean api) {
        var first = new ArrayList<>(SETTINGS);
        first.addAll(List.of("kubeadm/join-control-plane", "kubeadm/join", api ? "leaving/nodes" : "leaving/drained"));
        return Order.inTurn(
                first,
                List.of(
                        Placement.on(SettingNotes.on(Cluster::masters), new AddonsSet())
                                .rolling(""),
                        Placement.on(Cluster::masters, new VipReleased()).rolling("")));
    }

    /** The way out for leaving hosts, after new hosts have joined. */
    static List<Placement> leaving(boolean api) {

        var steps = new ArrayList<>(List.of(
                Placement.on(Cluster::leaving, new NodeStopped("leaving/drained"))
                        .rolling(""),
                Placement.on(Where.whileLeaving(Where::nodes), new RoutesRemoved()),
                Placement.on(Where.whileLeaving(Cluster::etcdMembers), new LeavingMembersRemoved()),
                Placement.on(Cluster::leaving, new HostReset("leaving/reset", "nothing of the cluster is on the host")),
                Placement.on(Where.whileLeaving(Cluster::hosts), new Distrusted())));
        if (api) {
            steps.add(
                    1,
                    Placement.on(
                            Where.whileLeaving(cluster -> List.of(Fleet.API)),
                            new NodesDeleted("leaving/nodes", Cluster::leaving)));
        }
        return Order.inTurn(
                List.of(
                        "kubeadm/join-control-plane",
                        "kubeadm/join",
                        Names.NODE_UNITS_STEP,
                        BinariesRecipe.NODE_SET,
                        "upgrade/kubelet",
                        PROXY.id(),
                        "upgrade/host"),
                steps);
    }
}
