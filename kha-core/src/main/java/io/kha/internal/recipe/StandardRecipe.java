package io.kha.internal.recipe;

import static io.kha.internal.recipe.base.Order.inTurn;
import static io.kha.internal.recipe.base.Order.oneAtATime;
import static io.kha.step.Placement.on;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.model.Balancer;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.model.Release;
import io.kha.internal.recipe.addons.AddonRecipe;
import io.kha.internal.recipe.backup.SnapshotBefore;
import io.kha.internal.recipe.backup.SnapshotOccasion;
import io.kha.internal.recipe.backup.TimerSet;
import io.kha.internal.recipe.backup.TimerTried;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.binaries.FlagsKnown;
import io.kha.internal.recipe.binaries.KubeconfigsWritten;
import io.kha.internal.recipe.binaries.ProgramsPlaced;
import io.kha.internal.recipe.binaries.SettingsKept;
import io.kha.internal.recipe.binaries.SignedCertificatesChecked;
import io.kha.internal.recipe.binaries.TrustPlaced;
import io.kha.internal.recipe.binaries.UnitCertificatesIssued;
import io.kha.internal.recipe.binaries.UnitsExpired;
import io.kha.internal.recipe.binaries.UnitsStarted;
import io.kha.internal.recipe.certificates.KubeadmExpired;
import io.kha.internal.recipe.certificates.KubeadmRenewed;
import io.kha.internal.recipe.certificates.KubectlUsers;
import io.kha.internal.recipe.certificates.KubeletExpired;
import io.kha.internal.recipe.certificates.NodeBack;
import io.kha.internal.recipe.certificates.ServingCertificateIssued;
import io.kha.internal.recipe.certificates.ServingCertificateRead;
import io.kha.internal.recipe.components.ServingCertificate;
import io.kha.internal.recipe.components.UnitsRestarted;
import io.kha.internal.recipe.endpoint.AbsentProxiesNoted;
import io.kha.internal.recipe.endpoint.KeepalivedRuns;
import io.kha.internal.recipe.endpoint.NginxRuns;
import io.kha.internal.recipe.endpoint.ProxyCheck;
import io.kha.internal.recipe.endpoint.ReadyApiserversListed;
import io.kha.internal.recipe.endpoint.VipGivenUp;
import io.kha.internal.recipe.endpoint.VipReleased;
import io.kha.internal.recipe.etcd.DeadMembersRemoved;
import io.kha.internal.recipe.etcd.EtcdAlarmLifted;
import io.kha.internal.recipe.etcd.EtcdCertificates;
import io.kha.internal.recipe.etcd.EtcdConfigured;
import io.kha.internal.recipe.etcd.EtcdDataChecked;
import io.kha.internal.recipe.etcd.EtcdDataMarked;
import io.kha.internal.recipe.etcd.EtcdDefragmented;
import io.kha.internal.recipe.etcd.EtcdFlagsKnown;
import io.kha.internal.recipe.etcd.EtcdFormed;
import io.kha.internal.recipe.etcd.EtcdGuarded;
import io.kha.internal.recipe.etcd.EtcdHealthy;
import io.kha.internal.recipe.etcd.EtcdJoined;
import io.kha.internal.recipe.etcd.EtcdMembersKnown;
import io.kha.internal.recipe.etcd.EtcdMovedToUnit;
import io.kha.internal.recipe.etcd.EtcdQuorum;
import io.kha.internal.recipe.etcd.EtcdRenewed;
import io.kha.internal.recipe.etcd.EtcdShrunk;
import io.kha.internal.recipe.etcd.EtcdUndivided;
import io.kha.internal.recipe.etcd.LeavingMembersRemoved;
import io.kha.internal.recipe.etcd.StackedEtcdFollows;
import io.kha.internal.recipe.etcd.StackedEtcdHealthy;
import io.kha.internal.recipe.etcd.StackedEtcdKept;
import io.kha.internal.recipe.etcd.StackedFlagsStored;
import io.kha.internal.recipe.etcdmember.EtcdProgram;
import io.kha.internal.recipe.etcdmember.NextEtcdSent;
import io.kha.internal.recipe.foreign.CertificatesLinked;
import io.kha.internal.recipe.foreign.EtcdDataOurs;
import io.kha.internal.recipe.foreign.EtcdFilesPlaced;
import io.kha.internal.recipe.hardening.HardeningUndone;
import io.kha.internal.recipe.hardening.HostHardened;
import io.kha.internal.recipe.hardening.ModesReleased;
import io.kha.internal.recipe.hardening.StackedUserSet;
import io.kha.internal.recipe.host.Firewall;
import io.kha.internal.recipe.host.HostAddress;
import io.kha.internal.recipe.host.HostClaim;
import io.kha.internal.recipe.host.HostFacts;
import io.kha.internal.recipe.host.HostFilesPlaced;
import io.kha.internal.recipe.host.HostNames;
import io.kha.internal.recipe.host.HostPackages;
import io.kha.internal.recipe.host.KernelModules;
import io.kha.internal.recipe.host.KernelSettings;
import io.kha.internal.recipe.host.NetworkManager;
import io.kha.internal.recipe.host.NewHostUpdated;
import io.kha.internal.recipe.host.ProxyPlaced;
import io.kha.internal.recipe.host.RepositoriesPlaced;
import io.kha.internal.recipe.host.Selinux;
import io.kha.internal.recipe.host.Swap;
import io.kha.internal.recipe.host.TimeKept;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.recipe.identity.FoundingAllowed;
import io.kha.internal.recipe.identity.HostIdentity;
import io.kha.internal.recipe.kubeadm.KubeProxyAdopted;
import io.kha.internal.recipe.kubeadm.KubeadmInit;
import io.kha.internal.recipe.kubeadm.KubeadmJoin;
import io.kha.internal.recipe.kubeadm.NodeAdopted;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.kubeadm.StackedJoin;
import io.kha.internal.recipe.network.BridgeNetwork;
import io.kha.internal.recipe.network.DockerBridge;
import io.kha.internal.recipe.network.FlannelNetworkStored;
import io.kha.internal.recipe.network.RoutesRemoved;
import io.kha.internal.recipe.node.ImagesLoaded;
import io.kha.internal.recipe.node.KubeletDriver;
import io.kha.internal.recipe.node.KubeletFlags;
import io.kha.internal.recipe.node.KubeletRuns;
import io.kha.internal.recipe.node.KubernetesFiles;
import io.kha.internal.recipe.node.KubernetesPackages;
import io.kha.internal.recipe.node.KubernetesPresent;
import io.kha.internal.recipe.node.MasterRoles;
import io.kha.internal.recipe.node.NodeRegistered;
import io.kha.internal.recipe.node.NodesListed;
import io.kha.internal.recipe.node.NodesMarked;
import io.kha.internal.recipe.node.PoolFieldsPlaced;
import io.kha.internal.recipe.pki.ApiserverFilesPlaced;
import io.kha.internal.recipe.pki.AuthoritiesPlaced;
import io.kha.internal.recipe.pki.EtcdClientCertificate;
import io.kha.internal.recipe.pki.OutsideAuthority;
import io.kha.internal.recipe.pki.ServiceAccountKeysPlaced;
import io.kha.internal.recipe.removal.ClusterStays;
import io.kha.internal.recipe.removal.DeadMastersDeleted;
import io.kha.internal.recipe.removal.Distrusted;
import io.kha.internal.recipe.removal.HostReset;
import io.kha.internal.recipe.removal.NodeStopped;
import io.kha.internal.recipe.removal.NodesDeleted;
import io.kha.internal.recipe.restore.RestoreFinished;
import io.kha.internal.recipe.runtime.ContainerdNeed;
import io.kha.internal.recipe.runtime.ContainerdPlaced;
import io.kha.internal.recipe.runtime.DockerIpc;
import io.kha.internal.recipe.runtime.ImageMirrors;
import io.kha.internal.recipe.runtime.MirrorsUsed;
import io.kha.internal.recipe.runtime.RuntimeReady;
import io.kha.internal.recipe.settings.AddonsSet;
import io.kha.internal.recipe.settings.ControlPlaneSet;
import io.kha.internal.recipe.settings.DroppedFilesRemoved;
import io.kha.internal.recipe.settings.EncryptionStage;
import io.kha.internal.recipe.settings.EndpointMoved;
import io.kha.internal.recipe.settings.EtcdServersListed;
import io.kha.internal.recipe.settings.EtcdServersStored;
import io.kha.internal.recipe.settings.KubeletMoved;
import io.kha.internal.recipe.settings.KubeletServes;
import io.kha.internal.recipe.settings.KubeletSet;
import io.kha.internal.recipe.settings.KubeletsKnown;
import io.kha.internal.recipe.settings.SettingsNoted;
import io.kha.internal.recipe.settings.SettingsRecovered;
import io.kha.internal.recipe.settings.StackedFlagsSet;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.upgrade.AddonsSpared;
import io.kha.internal.recipe.upgrade.AddonsUpgraded;
import io.kha.internal.recipe.upgrade.ContainerdReplaced;
import io.kha.internal.recipe.upgrade.ControlPlaneUpgraded;
import io.kha.internal.recipe.upgrade.DockerProxyChanged;
import io.kha.internal.recipe.upgrade.DrainingStep;
import io.kha.internal.recipe.upgrade.KubeletAsked;
import io.kha.internal.recipe.upgrade.KubeletUpgraded;
import io.kha.internal.recipe.upgrade.MaintenanceAllowed;
import io.kha.internal.recipe.upgrade.MovedToContainerd;
import io.kha.internal.recipe.upgrade.RollingHostUpdate;
import io.kha.internal.recipe.upgrade.RuntimeAccessSet;
import io.kha.internal.recipe.workloads.DrainsEnded;
import io.kha.internal.recipe.workloads.DrainsPaced;
import io.kha.internal.render.Flanneld;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.StepId;
import io.kha.step.ClusterApi;
import io.kha.step.Fleet;
import io.kha.step.Placement;
import io.kha.step.Step;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The order of work for a highly available cluster, as one list. Each host takes the steps from top to bottom, and waits for other hosts
 * only where a step says so. A step that a cluster does not need has no hosts there.
 */
public final class StandardRecipe {
    private static final Function<Cluster, List<Host>> HOSTS = Cluster::hosts;
    private static final Function<Cluster, List<Host>> NODES = Where::nodes;
    private static final Function<Cluster, List<Host>> MASTERS = Cluster::masters;
    private static final Function<Cluster, List<Host>> MEMBERS = Cluster::etcdMembers;
    private static final Function<Cluster, List<Host>> LEAVING = Cluster::leaving;
    private static final Function<Cluster, List<Host>> EXTERNAL_MEMBERS = Where.unlessStacked(MEMBERS);
    private static final Function<Cluster, List<Host>> STACKED_MASTERS = Where.stacked(MASTERS);
    private static final Function<Cluster, List<Host>> UNLESS_PROXIES =
            Where.when(cluster -> !Balancer.onEveryNode(cluster), MASTERS);
    private static final Function<Cluster, List<Host>> KUBEADM_MASTERS = Where.kubeadm(MASTERS);
    private static final Function<Cluster, List<Host>> KUBEADM_NODES = Where.kubeadm(NODES);
    private static final Function<Cluster, List<Host>> BINARIES_MASTERS = UnitProgram.APISERVER::hosts;
    private static final Function<Cluster, List<Host>> BINARIES_NODES = UnitProgram.KUBELET::hosts;
    private static final Function<Cluster, List<Host>> FLANNELD_NODES = UnitProgram.FLANNELD::hosts;

    private static final DrainingStep RUNTIME = new MovedToContainerd();
    private static final DrainingStep CONTAINERD = new ContainerdReplaced();
    private static final DrainingStep KUBELET = new KubeletUpgraded();
    private static final DrainingStep DOCKER_PROXY = new DockerProxyChanged();
    private static final DrainingStep HOST_UPDATE = new RollingHostUpdate();
    private static final List<DrainingStep> DRAINS = List.of(RUNTIME, CONTAINERD, KUBELET, DOCKER_PROXY, HOST_UPDATE);

    // spotless:off
    /** After these steps etcd is healthy and accepts writes. */
    private static final String[] ETCD = {StepId.ETCD_FLAGS.id(), StepId.ETCD_HEALTHY.id(), StepId.STACKED_FLAGS.id(), StepId.ETCD_SHRUNK.id(), StepId.ETCD_DEFRAGMENTED.id(), StepId.ETCD_WRITABLE.id(), StepId.STACKED_FLAGS_STORED.id(), StepId.EXISTING_ETCD_DATA.id()};
    /** The steps that change settings or certificates. */
    private static final String[] SETTINGS = {StepId.KUBELET_REPORTS.id(), StepId.KUBEADM_RENEWED.id(), StepId.SETTINGS_CONTROL_PLANE.id(), StepId.SETTINGS_ENDPOINT.id(), StepId.SETTINGS_ADDRESS.id(), StepId.SETTINGS_KUBELET.id(), StepId.SETTINGS_KUBELET_CERTIFICATE.id(), StepId.KUBELET_CERTIFICATE_READ.id(), StepId.ENCRYPTION_KEYS.id(), StepId.ENCRYPTION_FIRST.id()};
    /** After these steps the control plane is as defined, and hosts can join it. */
    private static final String[] CONTROL_PLANE = and(SETTINGS, StepId.KUBEADM_INIT.id(), StepId.KUBEADM_ETCD_SERVERS.id(), StepId.KUBEADM_ETCD_SERVERS_STORED.id(), StepId.UPGRADE_CONTROL_PLANE.id());
    /** After these steps the nodes that were there are as defined. */
    private static final String[] NODES_CHANGED = {StepId.UPGRADE_CONTAINERD.id(), StepId.UPGRADE_KUBELET.id(), StepId.BINARIES_NODE_SET.id(), StepId.RUNTIME_DOCKER_PROXY.id(), StepId.UPGRADE_HOST.id()};

    private StandardRecipe() {}

    /** The given provider adds the steps on the API. */
    public static List<Placement> placements(@Nullable ClusterApi api) {
        var theApi = Where.when(cluster -> api != null, cluster -> List.of(Fleet.API));
        var maintainedApi = Where.when(cluster -> Release.of(cluster).isMaintained(), theApi);
        var paced = api == null ? "" : StepId.DRAINS_PACED.id();
        var flagChecks = Stream.of(UnitProgram.values()).map(program -> on(program::hosts, new FlagsKnown(program)).after(StepId.BINARIES_PROGRAMS.id())).toList();
        return Stream.of(
            // An adoption comes first: all other steps would take its nodes for bare hosts.
            List.of(
                on(Where.adoptable(theApi), new KubeProxyAdopted()),
                on(Where.adoptable(NODES), new NodeAdopted()).after(StepId.ADOPT_KUBE_PROXY.id()),
                on(KUBEADM_MASTERS, new StackedEtcdKept()).after(StepId.ADOPT_NODE.id())),
            // What forbids the work is found while the cluster is as it was.
            List.of(
                on(Where.whileLeaving(MASTERS), new ClusterStays()),
                on(MEMBERS, new RestoreFinished()),
                on(theApi, allowed(DRAINS)),
                on(Where.when(AddonsSpared::applies, theApi), new AddonsSpared()),
                on(theApi, new DeadMastersDeleted()),
                on(SettingNotes.on(Where.when(cluster -> api != null, NODES)), new SettingsRecovered()),
                on(Where.when(KubeletServing::isAdded, MASTERS), new KubeletsKnown()),
                on(HOSTS, new HostFacts()),
                on(HOSTS, new HostAddress()),
                on(MASTERS, new FoundingAllowed()),
                on(MEMBERS, new EtcdDataChecked(false)),
                on(HOSTS, new HostClaim(false)).after(StepId.HOST_FACTS.id(), StepId.ADOPT_NODE.id()),
                on(STACKED_MASTERS, new StackedEtcdFollows()),
                on(MEMBERS, new EtcdQuorum())),
            SnapshotBefore.placements(new SnapshotOccasion.BeforeUpgrade(), StepId.HOST_CLAIM.id()),
            // The identity comes after the snapshot, whose plan could not know a new one.
            List.of(
                on(HOSTS, new HostIdentity(ClusterIdentity.NONE)),
                on(HostFilesPlaced::hosts, new HostFilesPlaced()),
                on(HOSTS, new ProxyPlaced()),
                on(HOSTS, new RepositoriesPlaced()),
                on(Where.when(OutsideAuthority::outside, HOSTS), new SignedCertificatesChecked()),
                on(BINARIES_NODES, new ProgramsPlaced())),
            flagChecks,
            // The operating system and the container runtime.
            List.of(
                on(HOSTS, new NewHostUpdated()).after(flagChecks.stream().map(check -> check.step().id()).toArray(String[]::new)),
                on(NODES, new KernelModules()),
                on(NODES, new KernelSettings()),
                on(NODES, new Swap()),
                on(HOSTS, new HostNames()),
                on(HOSTS, new HostPackages()),
                on(HostHardened::hosts, new HostHardened()),
                on(BINARIES_NODES, new ModesReleased()),
                on(HOSTS, new TimeKept()),
                on(HOSTS, new Selinux()),
                on(Where::withLeaving, new Firewall()),
                on(NODES, new NetworkManager()),
                on(Where::runtimes, new ImageMirrors()),
                on(DockerIpc::nodes, new DockerIpc()),
                on(ContainerdNeed::hosts, new ContainerdPlaced()),
                on(Where::runtimes, new RuntimeReady()),
                oneAtATime(MirrorsUsed::hosts, new MirrorsUsed()),
                on(Where::runtimes, new RuntimeAccessSet(false)),
                oneAtATime(Where::runtimes, new RuntimeAccessSet(true))),
            // Keys and certificates. The keys of service accounts come before the authorities, for which etcd waits: if etcd exists, every master has them.
            List.of(
                on(CertificatesLinked::nodes, new CertificatesLinked()),
                on(MASTERS, new ServiceAccountKeysPlaced()),
                on(Where.when(cluster -> !OutsideAuthority.outside(cluster), MASTERS), new AuthoritiesPlaced()),
                on(Where.when(cluster -> cluster.binaries().isPresent(), HOSTS), new TrustPlaced()).after(StepId.PKI_SERVICE_ACCOUNTS.id(), StepId.PKI_AUTHORITIES.id()),
                on(BINARIES_NODES, new UnitsExpired()),
                on(BINARIES_NODES, new UnitCertificatesIssued()),
                on(MASTERS, new ApiserverFilesPlaced()),
                on(Where.ownEtcd(Where.unlessStacked(MASTERS)), new EtcdClientCertificate()),
                on(EXTERNAL_MEMBERS, new EtcdCertificates()).after(StepId.PKI_AUTHORITIES.id())),
            // Kubernetes' programs, the kubelet and images.
            List.of(
                on(KUBEADM_NODES, new KubernetesFiles()),
                on(KUBEADM_NODES, new KubernetesPackages()),
                on(KUBEADM_NODES, new KubernetesPresent()),
                on(Where.when(cluster -> !Pending.upgradableMasters(cluster).isEmpty(), NODES), new KubeletAsked()),
                on(KUBEADM_NODES, new KubeletDriver()),
                on(Where.kubeadm(PoolFieldsPlaced::nodes), new PoolFieldsPlaced()),
                on(Where.kubeadm(KubeletFlags::nodes), new KubeletFlags()),
                on(KubeadmRenewed::masters, new KubeadmExpired()),
                on(ServingCertificate::nodes, new ServingCertificateIssued()).after(StepId.PKI_AUTHORITIES.id()),
                on(KubeletExpired::nodes, new KubeletExpired()).after(StepId.PKI_AUTHORITIES.id()),
                on(KUBEADM_NODES, new KubeletRuns()),
                on(Where.when(cluster -> api != null && Release.of(cluster).isMaintained(), NODES), new NodeRegistered()),
                on(Where.kubeadm(theApi), new MasterRoles()).after(StepId.KUBELET_REGISTERED.id()),
                on(Where::runtimes, new ImagesLoaded())),
            // etcd is formed, gets its new members, and then its new certificates and settings.
            List.of(
                on(EXTERNAL_MEMBERS, new NextEtcdSent()),
                on(EXTERNAL_MEMBERS, new EtcdProgram()),
                on(EtcdFlagsKnown::hosts, new EtcdFlagsKnown()),
                on(MEMBERS, new EtcdGuarded()),
                oneAtATime(EXTERNAL_MEMBERS, new EtcdMovedToUnit()),
                on(EXTERNAL_MEMBERS, new EtcdFormed()),
                oneAtATime(EXTERNAL_MEMBERS, new EtcdJoined()).after(StepId.ETCD_FORMED.id()),
                on(EXTERNAL_MEMBERS, new EtcdRenewed()).after(StepId.ETCD_FORMED.id(), StepId.ETCD_JOINED.id()).rolling(StepId.ETCD_HEALTHY.id()),
                on(EXTERNAL_MEMBERS, new EtcdMembersKnown()).after(StepId.ETCD_FORMED.id()),
                on(EXTERNAL_MEMBERS, new EtcdConfigured()).after(StepId.ETCD_FORMED.id()).rolling(StepId.ETCD_HEALTHY.id()),
                on(EXTERNAL_MEMBERS, new EtcdHealthy()).after(StepId.ETCD_FORMED.id())),
            // An etcd that kha does not run is only asked.
            List.of(
                oneAtATime(Where.existingEtcd(MASTERS), new EtcdFilesPlaced()),
                on(Where.existingEtcd(MASTERS), new EtcdDataOurs())),
            // A stacked etcd gets its flags, members give unused space back, and an etcd that has reached its quota accepts writes again.
            inTurn(List.of(StepId.ETCD_FLAGS.id(), StepId.ETCD_HEALTHY.id()), List.of(
                oneAtATime(STACKED_MASTERS, new StackedFlagsSet()),
                on(MEMBERS, new EtcdShrunk()),
                oneAtATime(MEMBERS, new EtcdDefragmented()),
                on(MEMBERS, new EtcdAlarmLifted()),
                on(Where.stacked(theApi), new StackedFlagsStored()))),
            List.of(
                on(Where.unlessStacked(MASTERS), new EtcdUndivided()).after(ETCD),
                on(EXTERNAL_MEMBERS, new EtcdDataMarked(StepId.ETCD_IDENTITY))),
            // flanneld comes before the load balancer, which may be one of Docker's containers. Version 0.18 misses leases that are made at the same moment.
            List.of(
                on(Where.when(Flanneld::isUsed, MEMBERS), new FlannelNetworkStored()).after(ETCD),
                oneAtATime(FLANNELD_NODES, new UnitsStarted(StepId.BINARIES_FLANNELD, "flanneld runs", List.of(UnitProgram.FLANNELD))).after(StepId.BINARIES_FLANNEL_NETWORK.id()),
                oneAtATime(FLANNELD_NODES, new UnitsRestarted(StepId.BINARIES_FLANNELD_SET, "flanneld has its settings", List.of(UnitProgram.FLANNELD))).after(StepId.BINARIES_FLANNELD.id()),
                oneAtATime(FLANNELD_NODES, new DockerBridge()).after(StepId.BINARIES_FLANNELD.id(), StepId.BINARIES_FLANNELD_SET.id())),
            // The endpoint, the bridge network, and kubeadm's first control plane.
            List.of(
                on(LEAVING, new VipGivenUp()).after(ETCD),
                on(Where.when(Balancer::onEveryNode, MASTERS), new AbsentProxiesNoted()).after(StepId.LEAVING_VIP.id()),
                on(ProxyCheck::nodes, NginxRuns.asProxy()).after(StepId.ENDPOINT_ABSENT_PROXIES.id()),
                on(ProxyCheck::nodes, ReadyApiserversListed.forProxy()),
                on(UNLESS_PROXIES, NginxRuns.behindVip()).after(StepId.LEAVING_VIP.id()).rolling(StepId.ENDPOINT_KEEPALIVED.id()),
                on(UNLESS_PROXIES, ReadyApiserversListed.behindVip()),
                on(MASTERS, KeepalivedRuns.keepingPeers()),
                on(NODES, new BridgeNetwork()),
                on(KUBEADM_MASTERS, new KubeadmInit()).after(ETCD).after(StepId.ENDPOINT_KEEPALIVED.id())),
            // The same from binaries. All apiservers have the definition's version before a kubelet starts with it.
            List.of(
                on(BINARIES_NODES, new SettingsKept()).after(ETCD).after(StepId.ENDPOINT_KEEPALIVED.id()),
                on(BINARIES_NODES, new KubeconfigsWritten()),
                on(BINARIES_MASTERS, new UnitsStarted(StepId.BINARIES_CONTROL_PLANE, "the control plane runs", UnitProgram.CONTROL_PLANE)),
                oneAtATime(BINARIES_MASTERS, new UnitsRestarted(StepId.BINARIES_CONTROL_PLANE_SET, "the control plane has its settings", UnitProgram.CONTROL_PLANE)).after(StepId.BINARIES_CONTROL_PLANE.id()),
                on(BINARIES_NODES, new UnitsStarted(StepId.BINARIES_NODE, "the kubelet and kube-proxy run", UnitProgram.NODE)).after(StepId.BINARIES_CONTROL_PLANE.id(), StepId.BINARIES_CONTROL_PLANE_SET.id())),
            // Changes of the nodes that exist, each on all hosts before the next.
            inTurn(List.of(and(ETCD, StepId.UPGRADE_DEAD_NODES.id(), StepId.SETTINGS_RECOVERED.id(), StepId.SETTINGS_FILES.id(), StepId.IMAGES_LOADED.id(), StepId.ENDPOINT_KEEPALIVED.id(), StepId.ENDPOINT_PROXY_APISERVERS.id(), StepId.BINARIES_NODE.id())), List.of(
                on(KubeletExpired::nodes, new NodeBack()), // all at once: a stacked etcd needs the other masters
                oneAtATime(STACKED_MASTERS, new DeadMembersRemoved()),
                oneAtATime(Where.unlessStacked(KUBEADM_MASTERS), new EtcdServersListed()),
                oneAtATime(Where.unlessStacked(KUBEADM_MASTERS), new EtcdServersStored()),
                oneAtATime(ServingCertificate::nodes, new KubeletServes()),
                oneAtATime(SettingNotes.on(MASTERS), new ControlPlaneSet()),
                oneAtATime(SettingNotes.on(NODES), new EndpointMoved()),
                on(KubeletMoved::nodes, new KubeletMoved()),
                oneAtATime(SettingNotes.on(NODES), new KubeletSet()),
                oneAtATime(ServingCertificate::nodes, new ServingCertificateRead()),
                on(DrainingStep::hosts, RUNTIME).rolling(paced),
                on(DrainingStep::hosts, CONTAINERD).rolling(paced),
                oneAtATime(Pending::upgradableMasters, new ControlPlaneUpgraded()),
                oneAtATime(KubeadmRenewed::masters, new KubeadmRenewed()),
                oneAtATime(EncryptionStage::masters, EncryptionStage.KEYS),
                oneAtATime(EncryptionStage::masters, EncryptionStage.FIRST),
                oneAtATime(EncryptionStage::masters, EncryptionStage.REWRITTEN),
                oneAtATime(Pending::upgradableMasters, new AddonsUpgraded()),
                on(DrainingStep::hosts, KUBELET).rolling(paced),
                oneAtATime(BINARIES_NODES, new UnitsRestarted(StepId.BINARIES_NODE_SET, "the kubelet and kube-proxy have their settings", UnitProgram.NODE)),
                on(DrainingStep::hosts, DOCKER_PROXY).rolling(paced),
                on(DrainingStep::hosts, HOST_UPDATE).rolling(paced),
                on(theApi, paced(DRAINS)))),
            // New hosts join, with the new version. A stacked etcd takes one new member at a time.
            List.of(
                on(SettingNotes.on(NODES), new SettingsNoted()).after(CONTROL_PLANE),
                oneAtATime(STACKED_MASTERS, new StackedJoin()).after(CONTROL_PLANE).after(StepId.STACKED_DEAD_MEMBERS.id()),
                on(STACKED_MASTERS, new StackedEtcdHealthy()).after(StepId.KUBEADM_JOIN_STACKED.id()),
                on(STACKED_MASTERS, new EtcdDataMarked(StepId.STACKED_IDENTITY)),
                on(KUBEADM_MASTERS, KubeadmJoin.master()).after(CONTROL_PLANE),
                on(MASTERS, new KubectlUsers()),
                on(Where.kubeadm(Cluster::workers), KubeadmJoin.worker()).after(CONTROL_PLANE)),
            // Labels and taints come before hosts leave: their pods may need the masters or another pool.
            inTurn(List.of(and(and(CONTROL_PLANE, NODES_CHANGED), StepId.KUBEADM_JOIN_CONTROL_PLANE.id(), StepId.KUBEADM_JOIN.id(), StepId.BINARIES_NODE.id())), List.of(
                on(maintainedApi, new NodesListed()),
                on(maintainedApi, new NodesMarked(false)))),
            // Hosts leave after the new ones have joined.
            inTurn(List.of(and(NODES_CHANGED, StepId.KUBEADM_JOIN_CONTROL_PLANE.id(), StepId.KUBEADM_JOIN.id(), StepId.BINARIES_NODE.id(), StepId.NODES_MARKS.id())), List.of(
                on(LEAVING, new NodeStopped(StepId.LEAVING_DRAINED)).rolling(api == null ? "" : StepId.LEAVING_PACED.id()),
                on(Where.whileLeaving(theApi), NodeStopped.gate(StepId.LEAVING_PACED, LEAVING)),
                on(Where.whileLeaving(theApi), new NodesDeleted(StepId.LEAVING_NODES, Cluster::leaving)),
                on(Where.whileLeaving(NODES), new RoutesRemoved()),
                on(Where.whileLeaving(MEMBERS), new LeavingMembersRemoved()),
                on(LEAVING, new HostReset(StepId.LEAVING_RESET, "nothing of the cluster is on the host")),
                on(Where.whileLeaving(HOSTS), new Distrusted()))),
            // kubeadm has written its manifests by now, and etcd has only the definition's members.
            inTurn(List.of(and(and(CONTROL_PLANE, NODES_CHANGED), StepId.ETCD_CONFIGURED.id(), StepId.STACKED_HEALTHY.id(), StepId.KUBEADM_JOIN_CONTROL_PLANE.id(), StepId.KUBEADM_JOIN.id(), StepId.LEAVING_RESET.id())), List.of(
                oneAtATime(STACKED_MASTERS, new StackedUserSet()),
                on(HOSTS, new HardeningUndone()))),
            // Add-ons change after lost nodes are deleted, at which the restart of a DaemonSet would stop.
            inTurn(List.of(and(SETTINGS, StepId.HARDENING_STACKED.id(), StepId.KUBEADM_JOIN_CONTROL_PLANE.id(), StepId.KUBEADM_JOIN.id(), api == null ? StepId.LEAVING_DRAINED.id() : StepId.LEAVING_NODES.id())), List.of(
                oneAtATime(SettingNotes.on(MASTERS), new AddonsSet()),
                oneAtATime(MASTERS, new VipReleased()))),
            List.of(on(HOSTS, new DroppedFilesRemoved()).after(and(and(CONTROL_PLANE, NODES_CHANGED), StepId.STACKED_FLAGS.id(), StepId.BINARIES_CONTROL_PLANE_SET.id()))),
            // The timer labels its snapshots with the definition, so it changes after the cluster has.
            List.of(on(Where::mastersAndEtcd, new TimerSet(true)).after(ETCD).after(CONTROL_PLANE).after(StepId.ENCRYPTION_REWRITTEN.id(), StepId.BINARIES_NODE.id())),
            // Last come the steps on the API, which kha-k8s brings, and the add-ons.
            AddonRecipe.around(api).stream().map(StandardRecipe::afterHosts).toList(),
            List.of(on(theApi, ended(DRAINS)).after(NODES_CHANGED).after(RUNTIME.id())),
            // A snapshot that fails holds up nothing else.
            List.of(oneAtATime(TimerTried::members, new TimerTried(true)).after(ids(api)).after(NODES_CHANGED).after(StepId.TIMER_SET.id(), StepId.KUBEADM_JOIN_CONTROL_PLANE.id(), StepId.KUBEADM_JOIN_STACKED.id(), StepId.KUBEADM_JOIN.id(), StepId.LEAVING_RESET.id())))
        .flatMap(List::stream).toList();
    }
    // spotless:on

    private static String[] ids(@Nullable ClusterApi api) {
        return AddonRecipe.around(api).stream()
                .map(placement -> placement.step().id())
                .toArray(String[]::new);
    }

    private static Step allowed(List<DrainingStep> drains) {
        return new MaintenanceAllowed(drains, Cluster::leaving);
    }

    private static Step paced(List<DrainingStep> drains) {
        return DrainsPaced.ofMaintenance(StepId.DRAINS_PACED, fleet -> DrainingStep.due(drains, fleet));
    }

    private static Step ended(List<DrainingStep> drains) {
        return new DrainsEnded(fleet -> DrainingStep.due(drains, fleet));
    }

    /** A step as a recipe with only these placements needs it: none expects the drains of a step that was left out. */
    public static Step fitted(Step step, List<Placement> placements) {
        var steps = placements.stream().map(Placement::step).toList();
        var drains = DRAINS.stream().filter(steps::contains).toList();
        return Stream.of(allowed(drains), paced(drains), ended(drains))
                .filter(anew -> anew.getClass() == step.getClass() && anew.id().equals(step.id()))
                .findFirst()
                .orElse(step);
    }

    /** A step on the API waits for the control plane; one that waits for nodes to join also waits for changes of nodes. */
    private static Placement afterHosts(Placement placement) {
        var placed = placement
                .after(SETTINGS)
                .after(StepId.KUBEADM_INIT.id(), StepId.UPGRADE_CONTROL_PLANE.id(), StepId.BINARIES_NODE.id())
                .after(
                        StepId.HARDENING_STACKED.id(),
                        StepId.UPGRADE_ADDONS.id(),
                        StepId.SETTINGS_ADDONS.id(),
                        StepId.SETTINGS_FORMER_VIP.id());
        return placement.after().contains(StepId.KUBEADM_JOIN.id()) ? placed.after(NODES_CHANGED) : placed;
    }

    private static String[] and(String[] ids, String... more) {
        return Stream.concat(Stream.of(ids), Stream.of(more)).toArray(String[]::new);
    }
}
