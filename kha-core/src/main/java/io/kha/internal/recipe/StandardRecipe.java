package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.model.Release;
import io.kha.internal.recipe.backup.SnapshotBefore;
import io.kha.internal.recipe.backup.SnapshotOccasion;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Order;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.binaries.ControllerManagerCheck;
import io.kha.internal.recipe.binaries.UnitsCheck;
import io.kha.internal.recipe.certificates.CertificatesCheck;
import io.kha.internal.recipe.certificates.CertificatesPart;
import io.kha.internal.recipe.certificates.KubeadmExpired;
import io.kha.internal.recipe.certificates.KubeadmRenewed;
import io.kha.internal.recipe.certificates.KubectlUsers;
import io.kha.internal.recipe.certificates.KubeletExpired;
import io.kha.internal.recipe.endpoint.EndpointReached;
import io.kha.internal.recipe.endpoint.KeepalivedRuns;
import io.kha.internal.recipe.endpoint.NginxRuns;
import io.kha.internal.recipe.endpoint.ReadyApiserversCheck;
import io.kha.internal.recipe.endpoint.ReadyApiserversListed;
import io.kha.internal.recipe.endpoint.VipCheck;
import io.kha.internal.recipe.endpoint.VipGivenUp;
import io.kha.internal.recipe.endpoint.VipPart;
import io.kha.internal.recipe.etcd.EtcdAlarmLifted;
import io.kha.internal.recipe.etcd.EtcdCertificates;
import io.kha.internal.recipe.etcd.EtcdCheck;
import io.kha.internal.recipe.etcd.EtcdConfigured;
import io.kha.internal.recipe.etcd.EtcdDataChecked;
import io.kha.internal.recipe.etcd.EtcdDataMarked;
import io.kha.internal.recipe.etcd.EtcdDefragmented;
import io.kha.internal.recipe.etcd.EtcdFormed;
import io.kha.internal.recipe.etcd.EtcdGuarded;
import io.kha.internal.recipe.etcd.EtcdHealthy;
import io.kha.internal.recipe.etcd.EtcdJoined;
import io.kha.internal.recipe.etcd.EtcdMembersKnown;
import io.kha.internal.recipe.etcd.EtcdMovedToUnit;
import io.kha.internal.recipe.etcd.EtcdPart;
import io.kha.internal.recipe.etcd.EtcdQuorum;
import io.kha.internal.recipe.etcd.EtcdRenewed;
import io.kha.internal.recipe.etcd.EtcdServersCheck;
import io.kha.internal.recipe.etcd.EtcdUndivided;
import io.kha.internal.recipe.etcd.StackedEtcdHealthy;
import io.kha.internal.recipe.etcd.StackedEtcdKept;
import io.kha.internal.recipe.etcd.StackedQuotaSet;
import io.kha.internal.recipe.etcd.StackedQuotaStored;
import io.kha.internal.recipe.etcdmember.EtcdProgram;
import io.kha.internal.recipe.host.Firewall;
import io.kha.internal.recipe.host.HostAddress;
import io.kha.internal.recipe.host.HostClaim;
import io.kha.internal.recipe.host.HostFacts;
import io.kha.internal.recipe.host.HostFitCheck;
import io.kha.internal.recipe.host.HostNames;
import io.kha.internal.recipe.host.HostPackages;
import io.kha.internal.recipe.host.KernelModules;
import io.kha.internal.recipe.host.KernelSettings;
import io.kha.internal.recipe.host.NetworkManager;
import io.kha.internal.recipe.host.NewHostUpdated;
import io.kha.internal.recipe.host.OsPart;
import io.kha.internal.recipe.host.ProxyPlaced;
import io.kha.internal.recipe.host.RepositoriesPlaced;
import io.kha.internal.recipe.host.Selinux;
import io.kha.internal.recipe.host.Swap;
import io.kha.internal.recipe.host.TimeKept;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.recipe.identity.FoundingAllowed;
import io.kha.internal.recipe.identity.HostIdentity;
import io.kha.internal.recipe.identity.IdentityCheck;
import io.kha.internal.recipe.kubeadm.KubeProxyAdopted;
import io.kha.internal.recipe.kubeadm.KubeadmInit;
import io.kha.internal.recipe.kubeadm.KubeadmJoin;
import io.kha.internal.recipe.kubeadm.NodeAdopted;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.kubeadm.StackedJoin;
import io.kha.internal.recipe.network.BridgeCheck;
import io.kha.internal.recipe.network.BridgeNetwork;
import io.kha.internal.recipe.network.FlannelLeasesCheck;
import io.kha.internal.recipe.node.ImagesLoaded;
import io.kha.internal.recipe.node.KubeletCheck;
import io.kha.internal.recipe.node.KubeletDriver;
import io.kha.internal.recipe.node.KubeletFlags;
import io.kha.internal.recipe.node.KubeletRuns;
import io.kha.internal.recipe.node.KubernetesFiles;
import io.kha.internal.recipe.node.KubernetesPackages;
import io.kha.internal.recipe.node.KubernetesPresent;
import io.kha.internal.recipe.node.WorkerRegistered;
import io.kha.internal.recipe.pki.ApiserverFilesPlaced;
import io.kha.internal.recipe.pki.AuthoritiesPlaced;
import io.kha.internal.recipe.pki.EtcdClientCertificate;
import io.kha.internal.recipe.pki.OutsideAuthority;
import io.kha.internal.recipe.pki.ServiceAccountKeysPlaced;
import io.kha.internal.recipe.restore.RestoreFinished;
import io.kha.internal.recipe.rotation.RotationCheck;
import io.kha.internal.recipe.runtime.DockerIpc;
import io.kha.internal.recipe.runtime.ImageMirrors;
import io.kha.internal.recipe.runtime.MirrorsUsed;
import io.kha.internal.recipe.runtime.RuntimeReady;
import io.kha.internal.recipe.settings.SettingsNoted;
import io.kha.internal.recipe.upgrade.RuntimeAccessSet;
import io.kha.step.Check;
import io.kha.step.ClusterApi;
import io.kha.step.Fleet;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.StatusPart;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The recipe for a highly available cluster, in order. */
public final class StandardRecipe {
    private StandardRecipe() {}

    /** The recipe. The given provider adds the steps on the API. */
    public static Recipe of(@Nullable ClusterApi api) {
        var kubeadmNodes = Where.kubeadm(Where::nodes);
        var members = Where.unlessStacked(Cluster::etcdMembers);
        var all = new ArrayList<>(first(api != null));
        all.addAll(MaintenanceRecipe.checks(api != null));
        all.addAll(List.of(
                Placement.on(Cluster::hosts, new HostFacts()),
                Placement.on(Cluster::hosts, new HostAddress()),
                Placement.on(Cluster::masters, new FoundingAllowed()),
                Placement.on(Cluster::etcdMembers, new EtcdDataChecked(false)),
                Placement.on(Cluster::hosts, new HostClaim(false)).after("host/facts", "adopt/node")));
        all.add(Placement.on(Cluster::etcdMembers, new EtcdQuorum()));
        all.addAll(SnapshotBefore.placements(new SnapshotOccasion.BeforeUpgrade(), "host/claim"));
        all.addAll(List.of(
                // After the snapshot, whose plan could not know a new identity.
                Placement.on(Cluster::hosts, new HostIdentity(ClusterIdentity.NONE)),
                Placement.on(Cluster::hosts, new ProxyPlaced()),
                Placement.on(Cluster::hosts, new RepositoriesPlaced())));
        all.addAll(BinariesRecipe.programs());
        all.addAll(List.of(
                Placement.on(Cluster::hosts, new NewHostUpdated()).after(BinariesRecipe.checked()),
                Placement.on(Where::nodes, new KernelModules()),
                Placement.on(Where::nodes, new KernelSettings()),
                Placement.on(Where::nodes, new Swap()),
                Placement.on(Cluster::hosts, new HostNames()),
                Placement.on(Cluster::hosts, new HostPackages()),
                Placement.on(Cluster::hosts, new TimeKept()),
                Placement.on(Cluster::hosts, new Selinux()),
                Placement.on(Where::withLeaving, new Firewall()),
                Placement.on(Where::nodes, new NetworkManager()),
                Placement.on(StandardRecipe::runtimes, new ImageMirrors()),
                Placement.on(DockerIpc::nodes, new DockerIpc()),
                Placement.on(StandardRecipe::runtimes, new RuntimeReady()),
                Placement.on(StandardRecipe::mirrored, new MirrorsUsed()).rolling(""),
                Placement.on(StandardRecipe::runtimes, new RuntimeAccessSet(false)),
                Placement.on(StandardRecipe::runtimes, new RuntimeAccessSet(true))
                        .rolling(""),
                // Before the CAs, for which etcd waits. So if etcd exists, every master has the keys.
                Placement.on(Cluster::masters, new ServiceAccountKeysPlaced()),
                Placement.on(
                        Where.when(cluster -> !OutsideAuthority.outside(cluster), Cluster::masters),
                        new AuthoritiesPlaced())));
        all.addAll(BinariesRecipe.certificates());
        all.addAll(List.of(
                Placement.on(Cluster::masters, new ApiserverFilesPlaced()),
                Placement.on(Where.unlessStacked(Cluster::masters), new EtcdClientCertificate()),
                Placement.on(members, new EtcdCertificates()).after("pki/authorities"),
                Placement.on(kubeadmNodes, new KubernetesFiles()),
                Placement.on(kubeadmNodes, new KubernetesPackages()),
                Placement.on(kubeadmNodes, new KubernetesPresent()),
                Placement.on(kubeadmNodes, new KubeletDriver()),
                Placement.on(Where.kubeadm(KubeletFlags::nodes), new KubeletFlags()),
                Placement.on(KubeadmRenewed::masters, new KubeadmExpired()),
                Placement.on(KubeletExpired::nodes, new KubeletExpired()).after("pki/authorities"),
                Placement.on(kubeadmNodes, new KubeletRuns()),
                Placement.on(
                        cluster -> api != null && Release.of(cluster).isMaintained() ? cluster.workers() : List.of(),
                        new WorkerRegistered()),
                Placement.on(StandardRecipe::runtimes, new ImagesLoaded()),
                Placement.on(members, new EtcdProgram()),
                Placement.on(Cluster::etcdMembers, new EtcdGuarded()),
                Placement.on(members, new EtcdMovedToUnit()).rolling(""),
                Placement.on(members, new EtcdFormed()),
                Placement.on(members, new EtcdJoined()).after("etcd/formed").rolling(""),
                Placement.on(members, new EtcdRenewed())
                        .after("etcd/formed", "etcd/joined")
                        .rolling("etcd/healthy"),
                Placement.on(members, new EtcdMembersKnown()).after("etcd/formed"),
                Placement.on(members, new EtcdConfigured()).after("etcd/formed").rolling("etcd/healthy"),
                Placement.on(members, new EtcdHealthy()).after("etcd/formed"),
                Placement.on(Where.unlessStacked(Cluster::masters), new EtcdUndivided())
                        .after("etcd/healthy"),
                Placement.on(members, new EtcdDataMarked("etcd/identity"))));
        all.addAll(BinariesRecipe.flanneld());
        all.addAll(List.of(
                Placement.on(Cluster::leaving, new VipGivenUp()).after("etcd/healthy"),
                Placement.on(Cluster::masters, new NginxRuns())
                        .after("leaving/vip")
                        .rolling("endpoint/keepalived"),
                Placement.on(Cluster::masters, new ReadyApiserversListed()),
                Placement.on(Cluster::masters, new KeepalivedRuns(true)),
                Placement.on(Where::nodes, new BridgeNetwork()),
                Placement.on(Where.kubeadm(Cluster::masters), new KubeadmInit())
                        .after("etcd/healthy", "endpoint/keepalived")));
        all.addAll(BinariesRecipe.units());
        all.addAll(MaintenanceRecipe.changes());
        var settled = Stream.concat(
                        Stream.of("kubeadm/init", "kubeadm/etcd-servers", "upgrade/control-plane"),
                        MaintenanceRecipe.SETTINGS.stream())
                .toArray(String[]::new);
        all.add(Placement.on(SettingNotes.on(Where::nodes), new SettingsNoted()).after(settled));
        all.addAll(joins(settled));
        all.add(Placement.on(Where.stacked(Cluster::masters), new EtcdDataMarked("stacked/identity")));
        all.addAll(List.of(
                Placement.on(Where.kubeadm(Cluster::masters), KubeadmJoin.master())
                        .after(settled),
                Placement.on(Cluster::masters, new KubectlUsers()),
                Placement.on(Where.kubeadm(Cluster::workers), KubeadmJoin.worker())
                        .after(settled)));

        all.addAll(MaintenanceRecipe.leaving(api != null));
        all.addAll(MaintenanceRecipe.addons(api != null));
        if (api != null) {
            api.placements().forEach(placement -> all.add(onApi(placement)));
        }
        return Recipe.of(withFullEtcd(all, api != null));
    }

    /** A step that waits for kubeadm's nodes waits for those from binaries too. */
    private static Placement onApi(Placement placement) {
        var placed = placement
                .after("kubeadm/init", "upgrade/control-plane", Names.NODE_UNITS_STEP)
                .after(MaintenanceRecipe.SETTINGS.toArray(String[]::new))
                .after("settings/addons", "settings/former-vip");
        return placement.after().contains("kubeadm/join")
                ? placed.after("upgrade/kubelet", BinariesRecipe.NODE_SET, "runtime/docker-proxy", "upgrade/host")
                : placed;
    }

    /** The checks that need no API. */
    public static List<Check> checks() {
        return List.of(
                new RestoreFinished(),
                new HostFitCheck(),
                new IdentityCheck(),
                new EtcdCheck(),
                new EtcdServersCheck(),
                new VipCheck(),
                new ReadyApiserversCheck(),
                new EndpointReached(),
                new BridgeCheck(),
                new KubeletCheck(),
                new UnitsCheck(),
                new ControllerManagerCheck(),
                new FlannelLeasesCheck(),
                new CertificatesCheck(),
                new RotationCheck());
    }

    /** The parts of a status that need no Kubernetes API. */
    public static List<StatusPart> statusParts() {
        return List.of(new OsPart(), new EtcdPart(), new VipPart(), new CertificatesPart());
    }

    /** The hosts whose runtimes have mirrors. Without mirrors, hosts need not wait for each other. */
    private static List<Host> mirrored(Cluster cluster) {
        return cluster.images().mirrors().isEmpty() ? List.of() : runtimes(cluster);
    }

    private static List<Host> runtimes(Cluster cluster) {
        return cluster.etcd().containers(cluster.runtime()) ? cluster.hosts() : Where.nodes(cluster);
    }

    /** The steps before all others, which would take the nodes of a cluster that is being adopted for bare hosts. */
    static List<Placement> first(boolean api) {
        return List.of(
                Placement.on(Where.stacked(cluster -> api ? List.of(Fleet.API) : List.of()), new KubeProxyAdopted()),
                Placement.on(Where.stacked(Where::nodes), new NodeAdopted()).after("adopt/kube-proxy"),
                Placement.on(Where.kubeadm(Cluster::masters), new StackedEtcdKept())
                        .after("adopt/node"));
    }

    /** Masters join one at a time, because etcd takes one new member at a time. */
    static List<Placement> joins(String... settled) {
        return List.of(
                Placement.on(Where.stacked(Cluster::masters), new StackedJoin())
                        .after(settled)
                        .after("stacked/dead-members")
                        .rolling(""),
                Placement.on(Where.stacked(Cluster::masters), new StackedEtcdHealthy())
                        .after("kubeadm/join-stacked"));
    }

    /** Adds the chapter after {@code etcd/healthy}. Whatever waits for a healthy etcd then also waits for one that accepts writes. */
    static List<Placement> withFullEtcd(List<Placement> recipe, boolean api) {
        var healthy = "etcd/healthy";
        var chapter = Order.inTurn(
                List.of(healthy),
                List.of(
                        Placement.on(Where.stacked(Cluster::masters), new StackedQuotaSet())
                                .rolling(""),
                        Placement.on(Cluster::etcdMembers, new EtcdDefragmented())
                                .rolling(""),
                        Placement.on(Cluster::etcdMembers, new EtcdAlarmLifted()),
                        Placement.on(
                                Where.stacked(cluster -> api ? List.of(Fleet.API) : List.of()),
                                new StackedQuotaStored())));
        var ids = chapter.stream().map(placement -> placement.step().id()).toArray(String[]::new);
        var all = new ArrayList<Placement>();
        for (var placement : recipe) {
            all.add(placement.after().contains(healthy) ? placement.after(ids) : placement);
            if (placement.step().id().equals(healthy)) {
                all.addAll(chapter);
            }
        }
        return all;
    }
}
