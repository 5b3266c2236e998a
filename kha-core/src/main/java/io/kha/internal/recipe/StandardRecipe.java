package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.model.Release;
import io.kha.step.Check;
import io.kha.step.ClusterApi;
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
        var kubeadmNodes = BinariesRecipe.kubeadm(StandardRecipe::nodes);
        var members = StackedEtcd.unless(Cluster::etcdMembers);
        var all = new ArrayList<>(StackedEtcd.first(api != null));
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
                Placement.on(Cluster::hosts, new HostIdentity(Identity.NONE)),
                Placement.on(Cluster::hosts, new ProxyPlaced()),
                Placement.on(Cluster::hosts, new RepositoriesPlaced())));
        all.addAll(BinariesRecipe.programs());
        all.addAll(List.of(
                Placement.on(Cluster::hosts, new SystemUpdated()).after(BinariesRecipe.checked()),
                Placement.on(StandardRecipe::nodes, new KernelModules()),
                Placement.on(StandardRecipe::nodes, new KernelSettings()),
                Placement.on(StandardRecipe::nodes, new Swap()),
                Placement.on(Cluster::hosts, new HostNames()),
                Placement.on(Cluster::hosts, new HostPackages()),
                Placement.on(Cluster::hosts, new TimeKept()),
                Placement.on(Cluster::hosts, new Selinux()),
                Placement.on(Leaving::withOthers, new Firewall()),
                Placement.on(StandardRecipe::nodes, new NetworkManager()),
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
                        BinariesRecipe.when(cluster -> !Signed.outside(cluster), Cluster::masters),
                        new AuthoritiesPlaced())));
        all.addAll(BinariesRecipe.certificates());
        all.addAll(List.of(
                Placement.on(Cluster::masters, new ApiserverFilesPlaced()),
                Placement.on(StackedEtcd.unless(Cluster::masters), new EtcdClientCertificate()),
                Placement.on(members, new EtcdCertificates()).after("pki/authorities"),
                Placement.on(kubeadmNodes, new KubernetesFiles()),
                Placement.on(kubeadmNodes, new KubernetesPackages()),
                Placement.on(kubeadmNodes, new KubernetesPresent()),
                Placement.on(kubeadmNodes, new KubeletDriver()),
                Placement.on(BinariesRecipe.kubeadm(KubeletFlags::nodes), new KubeletFlags()),
                Placement.on(KubeadmRenewed::masters, new KubeadmExpired()),
                Placement.on(KubeletExpired::nodes, new KubeletExpired()).after("pki/authorities"),
                Placement.on(kubeadmNodes, new KubeletRuns()),
                Placement.on(
                        cluster -> api != null && Release.of(cluster).isMaintained() ? cluster.workers() : List.of(),
                        new WorkerRegistered()),
                Placement.on(StandardRecipe::runtimes, new ImagesLoaded()),
                Placement.on(members, new EtcdProgram()),
                Placement.on(Cluster::etcdMembers, new EtcdGuarded()),
                Placement.on(members, new EtcdContainerLeft()).rolling(""),
                Placement.on(members, new EtcdFormed()),
                Placement.on(members, new EtcdJoined()).after("etcd/formed").rolling(""),
                Placement.on(members, new EtcdRenewed())
                        .after("etcd/formed", "etcd/joined")
                        .rolling("etcd/healthy"),
                Placement.on(members, new EtcdMembersKnown()).after("etcd/formed"),
                Placement.on(members, new EtcdConfigured()).after("etcd/formed").rolling("etcd/healthy"),
                Placement.on(members, new EtcdHealthy()).after("etcd/formed"),
                Placement.on(StackedEtcd.unless(Cluster::masters), new EtcdUndivided())
                        .after("etcd/healthy"),
                Placement.on(members, new EtcdDataMarked("etcd/identity"))));
        all.addAll(BinariesRecipe.flanneld());
        all.addAll(List.of(
                Placement.on(Cluster::leaving, new VipLeft()).after("etcd/healthy"),
                Placement.on(Cluster::masters, new NginxRuns())
                        .after("leaving/vip")
                        .rolling("endpoint/keepalived"),
                Placement.on(Cluster::masters, new ReadyApiserversListed()),
                Placement.on(Cluster::masters, new KeepalivedRuns(true)),
                Placement.on(StandardRecipe::nodes, new BridgeNetwork()),
                Placement.on(BinariesRecipe.kubeadm(Cluster::masters), new KubeadmInit())
                        .after("etcd/healthy", "endpoint/keepalived")));
        all.addAll(BinariesRecipe.units());
        all.addAll(MaintenanceRecipe.changes());
        var settled = Stream.concat(
                        Stream.of("kubeadm/init", "kubeadm/etcd-servers", "upgrade/control-plane"),
                        MaintenanceRecipe.SETTINGS.stream())
                .toArray(String[]::new);
        all.add(Placement.on(SettingNotes.on(StandardRecipe::nodes), new SettingsNoted())
                .after(settled));
        all.addAll(StackedEtcd.joins(settled));
        all.add(Placement.on(StackedEtcd.only(Cluster::masters), new EtcdDataMarked("stacked/identity")));
        all.addAll(List.of(
                Placement.on(BinariesRecipe.kubeadm(Cluster::masters), KubeadmJoin.master())
                        .after(settled),
                Placement.on(Cluster::masters, new KubectlUsers()),
                Placement.on(BinariesRecipe.kubeadm(Cluster::workers), KubeadmJoin.worker())
                        .after(settled)));

        all.addAll(MaintenanceRecipe.leaving(api != null));
        all.addAll(MaintenanceRecipe.addons(api != null));
        if (api != null) {
            api.placements().forEach(placement -> all.add(onApi(placement)));
        }
        return Recipe.of(FullEtcd.into(all, api != null));
    }

    /** A step that waits for kubeadm's nodes waits for those from binaries too. */
    private static Placement onApi(Placement placement) {
        var placed = placement
                .after("kubeadm/init", "upgrade/control-plane", BinariesRecipe.NODE)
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

    static List<Host> nodes(Cluster cluster) {
        var nodes = new ArrayList<>(cluster.masters());
        nodes.addAll(cluster.workers());
        return nodes;
    }

    /** The hosts whose runtimes have mirrors. Without mirrors, hosts need not wait for each other. */
    private static List<Host> mirrored(Cluster cluster) {
        return cluster.images().mirrors().isEmpty() ? List.of() : runtimes(cluster);
    }

    private static List<Host> runtimes(Cluster cluster) {
        return cluster.etcd().containers(cluster.runtime()) ? cluster.hosts() : nodes(cluster);
    }
}
