package io.kha.internal.recipe;

import io.kha.Cluster;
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

    private static final DrainingStep RUNTIME = new DockerLeft();
    private static final DrainingStep KUBELET = new KubeletUpgraded();
    private static final DrainingStep PROXY = new DockerProxyChanged();
    private static final DrainingStep HOST = new HostUpdated();

    private MaintenanceRecipe() {}

    /** The steps that come first in the recipe, where they see the cluster as it is. */
    static List<Placement> checks(boolean api) {
        var stays = Placement.on(Leaving.meanwhile(Cluster::masters), new ClusterStays());
        return List.of(
                stays,
                Placement.on(Cluster::etcdMembers, new RestoreFinished()),
                onApi(api, new MaintenanceAllowed(List.of(RUNTIME, KUBELET, PROXY, HOST), Cluster::leaving)),
                onApi(api, new DeadMastersDeleted()),
                Placement.on(
                        SettingNotes.on(BinariesRecipe.when(cluster -> api, StandardRecipe::nodes)),
                        new SettingsRecovered()));
    }

    private static Placement onApi(boolean api, Step step) {
        return Placement.on(cluster -> api ? List.of(Fleet.API) : List.of(), step);
    }

    /** Changes of existing nodes, each on all hosts before the next. New hosts join afterwards, with the new version. */
    static List<Placement> changes() {
        var steps = Stream.of(
                Placement.on(StackedEtcd.only(Cluster::masters), new DeadMembersRemoved()),
                Placement.on(StackedEtcd.unless(BinariesRecipe.kubeadm(Cluster::masters)), new EtcdServersListed()),
                Placement.on(SettingNotes.on(Cluster::masters), new ControlPlaneSet()),
                Placement.on(SettingNotes.on(StandardRecipe::nodes), new EndpointMoved()),
                Placement.on(SettingNotes.on(StandardRecipe::nodes), new KubeletSet()),
                Placement.on(DrainingStep::hosts, RUNTIME),
                Placement.on(ControlPlaneUpgraded::masters, new ControlPlaneUpgraded()),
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
        return inTurn(
                List.of(
                        "upgrade/dead-nodes",
                        "settings/recovered",
                        "settings/files",
                        "images/loaded",
                        "etcd/healthy",
                        "endpoint/keepalived",
                        BinariesRecipe.NODE),
                Stream.concat(Stream.of(back), steps.map(step -> step.rolling("")))
                        .toList());
    }

    /** After lost nodes are deleted, at which the restart of a DaemonSet would stop. */
    static List<Placement> addons(boolean api) {
        var first = new ArrayList<>(SETTINGS);
        first.addAll(List.of("kubeadm/join-control-plane", "kubeadm/join", api ? "leaving/nodes" : "leaving/drained"));
        return inTurn(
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
                Placement.on(Leaving.meanwhile(StandardRecipe::nodes), new RoutesLeft()),
                Placement.on(Leaving.meanwhile(Cluster::etcdMembers), new EtcdLeft()),
                Placement.on(Cluster::leaving, new HostReset("leaving/reset", "nothing of the cluster is on the host")),
                Placement.on(Leaving.meanwhile(Cluster::hosts), new Distrusted())));
        if (api) {
            steps.add(
                    1,
                    Placement.on(
                            Leaving.meanwhile(cluster -> List.of(Fleet.API)),
                            new NodesDeleted("leaving/nodes", Cluster::leaving)));
        }
        return inTurn(
                List.of(
                        "kubeadm/join-control-plane",
                        "kubeadm/join",
                        BinariesRecipe.NODE,
                        BinariesRecipe.NODE_SET,
                        "upgrade/kubelet",
                        PROXY.id(),
                        "upgrade/host"),
                steps);
    }

    static List<Placement> inTurn(List<String> first, List<Placement> placements) {
        var before = new ArrayList<>(first);
        var all = new ArrayList<Placement>();
        for (var placement : placements) {
            all.add(placement.after(before.toArray(String[]::new)));
            before.add(placement.step().id());
        }
        return all;
    }
}
