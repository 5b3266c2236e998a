package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.binaries.FlagsKnown;
import io.kha.internal.recipe.binaries.KubeconfigsWritten;
import io.kha.internal.recipe.binaries.ProgramsPlaced;
import io.kha.internal.recipe.binaries.SettingsKept;
import io.kha.internal.recipe.binaries.SignedCertificatesChecked;
import io.kha.internal.recipe.binaries.TrustPlaced;
import io.kha.internal.recipe.binaries.UnitCertificatesIssued;
import io.kha.internal.recipe.binaries.UnitsExpired;
import io.kha.internal.recipe.binaries.UnitsRestarted;
import io.kha.internal.recipe.binaries.UnitsStarted;
import io.kha.internal.recipe.network.DockerBridge;
import io.kha.internal.recipe.network.FlannelNetworkStored;
import io.kha.internal.recipe.pki.OutsideAuthority;
import io.kha.internal.render.Flanneld;
import io.kha.internal.render.UnitProgram;
import io.kha.step.Placement;
import io.kha.step.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The chapters of the standard recipe for clusters without kubeadm. In other clusters these steps have no hosts. */
public final class BinariesRecipe {
    static final String CONTROL_PLANE = "binaries/control-plane";
    static final String CONTROL_PLANE_SET = "binaries/control-plane-set";
    static final String NODE_SET = "binaries/node-set";
    static final String FLANNELD_SET = "binaries/flanneld-set";
    private static final String FLANNELD = "binaries/flanneld";
    private static final Function<Cluster, List<Host>> NODES = UnitProgram.KUBELET::hosts;
    private static final Function<Cluster, List<Host>> MASTERS = UnitProgram.APISERVER::hosts;

    private BinariesRecipe() {}

    /** Whether a step is one of these. */
    public static boolean has(Step step) {
        return step.id().startsWith("binaries/");
    }

    /** The steps that have to pass on all hosts before any setting changes. */
    static String[] checked() {
        return Stream.of(UnitProgram.values())
                .map(program -> new FlagsKnown(program).id())
                .toArray(String[]::new);
    }

    static List<Placement> programs() {
        var all = new ArrayList<>(List.of(
                Placement.on(Where.when(OutsideAuthority::outside, Cluster::hosts), new SignedCertificatesChecked()),
                Placement.on(NODES, new ProgramsPlaced())));
        for (var program : UnitProgram.values()) {
            all.add(Placement.on(program::hosts, new FlagsKnown(program)).after("binaries/programs"));
        }
        return all;
    }

    static List<Placement> certificates() {
        return List.of(
                Placement.on(Where.when(cluster -> cluster.binaries().isPresent(), Cluster::hosts), new TrustPlaced())
                        .after("pki/service-accounts", "pki/authorities"),
                Placement.on(NODES, new UnitsExpired()),
                Placement.on(NODES, new UnitCertificatesIssued()));
    }

    /** Before the load balancer, which may be one of Docker's containers. */
    static List<Placement> flanneld() {
        var flanneld = List.of(UnitProgram.FLANNELD);
        Function<Cluster, List<Host>> hosts = UnitProgram.FLANNELD::hosts;
        return List.of(
                Placement.on(Where.when(Flanneld::isUsed, Cluster::etcdMembers), new FlannelNetworkStored())
                        .after("etcd/healthy"),
                Placement.on(hosts, new UnitsStarted(FLANNELD, "flanneld runs", flanneld))
                        .after("binaries/flannel-network")
                        .rolling(""), // 0.18 misses leases that are made at the same moment
                Placement.on(hosts, new UnitsRestarted(FLANNELD_SET, "flanneld has its settings", flanneld))
                        .after(FLANNELD)
                        .rolling(""),
                Placement.on(hosts, new DockerBridge())
                        .after(FLANNELD, FLANNELD_SET)
                        .rolling(""));
    }

    /** All apiservers have the definition's version before a kubelet starts with it. */
    static List<Placement> units() {
        return List.of(
                Placement.on(NODES, new SettingsKept()).after("etcd/healthy", "endpoint/keepalived"),
                Placement.on(NODES, new KubeconfigsWritten()),
                Placement.on(
                        MASTERS, new UnitsStarted(CONTROL_PLANE, "the control plane runs", UnitProgram.CONTROL_PLANE)),
                Placement.on(
                                MASTERS,
                                new UnitsRestarted(
                                        CONTROL_PLANE_SET,
                                        "the control plane has its settings",
                                        UnitProgram.CONTROL_PLANE))
                        .after(CONTROL_PLANE)
                        .rolling(""),
                Placement.on(
                                NODES,
                                new UnitsStarted(
                                        Names.NODE_UNITS_STEP, "the kubelet and kube-proxy run", UnitProgram.NODE))
                        .after(CONTROL_PLANE, CONTROL_PLANE_SET));
    }

    /** After the kubelets' upgrade, which drains; other changes leave the pods running. */
    static Placement nodeSettings() {
        return Placement.on(
                NODES,
                new UnitsRestarted(NODE_SET, "the kubelet and kube-proxy have their settings", UnitProgram.NODE));
    }
}
