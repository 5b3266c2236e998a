package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.model.Balancer;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.recipe.Sequence.Done;
import io.kha.internal.recipe.addons.AddonRecipe;
import io.kha.internal.recipe.agents.NetworkReady;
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
import io.kha.internal.recipe.drift.ConfigsRewritten;
import io.kha.internal.recipe.drift.FilesRewritten;
import io.kha.internal.recipe.endpoint.AbsentProxiesNoted;
import io.kha.internal.recipe.endpoint.FormerReleased;
import io.kha.internal.recipe.endpoint.KeepalivedRuns;
import io.kha.internal.recipe.endpoint.NginxRuns;
import io.kha.internal.recipe.endpoint.ProxyCheck;
import io.kha.internal.recipe.endpoint.ReadyApiserversListed;
import io.kha.internal.recipe.endpoint.VipGivenUp;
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
import io.kha.internal.recipe.hardening.StackedUserSet;
import io.kha.internal.recipe.host.HostAddress;
import io.kha.internal.recipe.host.HostClaim;
import io.kha.internal.recipe.host.HostFacts;
import io.kha.internal.recipe.host.HostFilesPlaced;
import io.kha.internal.recipe.host.OriginalsKept;
import io.kha.internal.recipe.host.ProxyPlaced;
import io.kha.internal.recipe.host.RepositoriesPlaced;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.recipe.identity.DefaultsRecorded;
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
import io.kha.internal.recipe.network.NetworkFits;
import io.kha.internal.recipe.network.RoutesRemoved;
import io.kha.internal.recipe.node.ImagesLoaded;
import io.kha.internal.recipe.node.ImagesPulled;
import io.kha.internal.recipe.node.KubeletDriver;
import io.kha.internal.recipe.node.KubeletFlags;
import io.kha.internal.recipe.node.KubeletRuns;
import io.kha.internal.recipe.node.KubernetesFiles;
import io.kha.internal.recipe.node.KubernetesPackages;
import io.kha.internal.recipe.node.KubernetesPresent;
import io.kha.internal.recipe.node.MasterRoles;
import io.kha.internal.recipe.node.NodeFilesWhole;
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
import io.kha.internal.recipe.rotation.RotationJoined;
import io.kha.internal.recipe.rotation.RotationKeysCopied;
import io.kha.internal.recipe.settings.AddonsSet;
import io.kha.internal.recipe.settings.ControlPlaneSet;
import io.kha.internal.recipe.settings.DroppedFilesRemoved;
import io.kha.internal.recipe.settings.EncryptionStage;
import io.kha.internal.recipe.settings.EndpointMoved;
import io.kha.internal.recipe.settings.EtcdServersListed;
import io.kha.internal.recipe.settings.EtcdServersStored;
import io.kha.internal.recipe.settings.IssuerAccepted;
import io.kha.internal.recipe.settings.KubeletMoved;
import io.kha.internal.recipe.settings.KubeletServes;
import io.kha.internal.recipe.settings.KubeletSet;
import io.kha.internal.recipe.settings.KubeletsKnown;
import io.kha.internal.recipe.settings.SettingsNoted;
import io.kha.internal.recipe.settings.SettingsRecovered;
import io.kha.internal.recipe.settings.SettingsStored;
import io.kha.internal.recipe.settings.StackedFlagsSet;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.upgrade.AddonsSpared;
import io.kha.internal.recipe.upgrade.AddonsUpgraded;
import io.kha.internal.recipe.upgrade.ControlPlaneUpgraded;
import io.kha.internal.recipe.upgrade.DrainingStep;
import io.kha.internal.recipe.upgrade.KubeletAsked;
import io.kha.internal.recipe.upgrade.RepairDrained;
import io.kha.internal.recipe.upgrade.RepairEnded;
import io.kha.internal.releases.Release;
import io.kha.internal.render.Flanneld;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.StepId;
import io.kha.step.ClusterApi;
import io.kha.step.Fleet;
import io.kha.step.Placement;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The order of work for a highly available cluster, in the phases that {@code phases()} lists. Each host takes the steps from top to bottom, and waits for other hosts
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

    private record Checked(Done claimed, Done mended) {}

    private record Keys(Done authorities, Done files) {}

    /** After {@code writable} etcd is healthy and accepts writes. */
    private record Etcd(Done writable, Done configured, Done stackedFlags) {}

    private record Endpoint(Done vip, Done proxies) {}

    private record Started(Done init, Done issuer, Done controlPlaneUnits, Done nodeUnits) {}

    /** After {@code controlPlane} hosts can join; after {@code nodes} those that were there are as defined. */
    private record Changed(
            Done settings, Done controlPlane, Done nodes, Done deadMembers, Done runtime, Done version, Done secrets) {}

    private record Joined(Done nodes, Done members, Done healthy) {}

    private record Left(Done nodes, Done hosts) {}

    private final Sequence steps = new Sequence();
    private final @Nullable ClusterApi api;
    private final Function<Cluster, List<Host>> theApi;

    private StandardRecipe(@Nullable ClusterApi api) {
        this.api = api;
        this.theApi = _ -> api == null ? List.of() : List.of(Fleet.API);
    }

    /** The given provider adds the steps on the API. */
    public static List<Placement> placements(@Nullable ClusterApi api) {
        return new StandardRecipe(api).phases();
    }

    /** Each phase takes what it waits for, and gives what later ones wait for. */
    private List<Placement> phases() {
        var adopted = adoption();
        var checked = checks(adopted);
        var flagsKnown = identityAndSources(checked);
        HostRecipe.add(steps, flagsKnown);
        var keys = keys();
        var images = kubeletsAndImages(keys);
        var etcd = etcd(images);
        flanneld(etcd);
        var endpoint = endpoint(etcd);
        nodeObjects(endpoint);
        var started = firstStart(etcd, endpoint);
        var changed = changesOfNodes(checked, keys, images, etcd, endpoint, started);
        var joined = newNodes(changed);
        var marked = labelsAndTaints(started, changed, joined);
        var left = leavingHosts(started, changed, joined, marked);
        var hardened = hardening(etcd, changed, joined, left);
        var addonsSet = addonSettings(changed, joined, left, hardened);
        var timer = filesAndTimer(etcd, started, changed);
        var addons = apiAndAddons(started, changed, hardened, addonsSet);
        var released = formerVip(changed, joined, left, hardened, addonsSet, addons);
        lastWaits(changed, joined, left, timer, Done.all(addons, released));
        return steps.placements();
    }

    // spotless:off
    /** An adoption comes first: all other steps would take its nodes for bare hosts. */
    private Done adoption() {
        var kubeProxy = steps.on(Where.adoptable(theApi), new KubeProxyAdopted());
        var stored = steps.on(SettingNotes.on(Where.when(SettingsStored::applies, theApi)), new SettingsStored()).after(kubeProxy);
        var nodes = steps.on(Where.adoptable(NODES), new NodeAdopted()).after(stored, kubeProxy);
        steps.on(KUBEADM_MASTERS, new StackedEtcdKept()).after(nodes);
        return Done.all(stored, nodes);
    }

    /** What forbids the work is found while the cluster is as it was. */
    private Checked checks(Done adopted) {
        steps.on(NODES, new NodeFilesWhole()); // the checks would judge the cluster by what a power cut has left
        steps.on(NODES, new ConfigsRewritten());
        steps.on(Where.whileLeaving(MASTERS), new ClusterStays());
        steps.on(MEMBERS, new RestoreFinished());
        steps.on(theApi, Drains.allowed(Drains.ALL));
        steps.on(Where.when(AddonsSpared::applies, theApi), new AddonsSpared());
        var deadMasters = steps.on(theApi, new DeadMastersDeleted());
        var settings = steps.on(SettingNotes.on(Where.when(_ -> api != null, NODES)), new SettingsRecovered());
        steps.on(Where.when(KubeletServing::isAdded, MASTERS), new KubeletsKnown());
        var facts = steps.on(HOSTS, new HostFacts());
        steps.on(HOSTS, new HostAddress());
        steps.on(NODES, new NetworkFits());
        steps.on(MASTERS, new FoundingAllowed());
        steps.on(MEMBERS, new EtcdDataChecked(false));
        var claimed = steps.on(HOSTS, new HostClaim(false)).after(facts, adopted);
        steps.on(STACKED_MASTERS, new StackedEtcdFollows());
        steps.on(MEMBERS, new EtcdQuorum());
        return new Checked(claimed, Done.all(deadMasters, settings));
    }

    /** The identity comes after the snapshot, whose plan could not know a new one. */
    private Done identityAndSources(Checked checked) {
        SnapshotBefore.placements(new SnapshotOccasion.BeforeUpgrade(), checked.claimed().ids().toArray(String[]::new)).forEach(steps::add);
        steps.on(OriginalsKept::hosts, new OriginalsKept());
        steps.on(HOSTS, new HostIdentity(ClusterIdentity.NONE));
        steps.on(MASTERS, new DefaultsRecorded(false));
        steps.on(HostFilesPlaced::hosts, new HostFilesPlaced(true));
        steps.on(HOSTS, new ProxyPlaced());
        steps.on(HOSTS, new RepositoriesPlaced());
        steps.on(Where.when(OutsideAuthority::outside, HOSTS), new SignedCertificatesChecked());
        var programs = steps.on(BINARIES_NODES, new ProgramsPlaced());
        return Done.all(Stream.of(UnitProgram.values())
                .map(program -> steps.on(program::hosts, new FlagsKnown(program)).after(programs))
                .toArray(Done[]::new));
    }

    /** The keys of service accounts come before the authorities, for which etcd waits: if etcd exists, every master has them. */
    private Keys keys() {
        steps.on(CertificatesLinked::nodes, new CertificatesLinked());
        steps.on(MASTERS, new RotationKeysCopied());
        var accounts = steps.on(MASTERS, new ServiceAccountKeysPlaced());
        var authorities = steps.on(Where.when(cluster -> !OutsideAuthority.outside(cluster), MASTERS), new AuthoritiesPlaced());
        steps.on(Where.when(cluster -> cluster.binaries().isPresent(), HOSTS), new TrustPlaced()).after(accounts, authorities);
        steps.on(BINARIES_NODES, new UnitsExpired());
        steps.on(BINARIES_NODES, new UnitCertificatesIssued());
        var files = steps.on(MASTERS, new ApiserverFilesPlaced());
        steps.on(Where.ownEtcd(Where.unlessStacked(MASTERS)), new EtcdClientCertificate());
        steps.on(EXTERNAL_MEMBERS, new EtcdCertificates()).after(authorities);
        return new Keys(authorities, files);
    }

    private Done kubeletsAndImages(Keys keys) {
        steps.on(KUBEADM_NODES, new KubernetesFiles());
        steps.on(KUBEADM_NODES, new KubernetesPackages());
        steps.on(KUBEADM_NODES, new KubernetesPresent());
        steps.on(Where.when(cluster -> !Pending.upgradableMasters(cluster).isEmpty(), NODES), new KubeletAsked());
        steps.on(KUBEADM_NODES, new KubeletDriver());
        steps.on(Where.kubeadm(PoolFieldsPlaced::nodes), new PoolFieldsPlaced());
        steps.on(Where.kubeadm(KubeletFlags::nodes), new KubeletFlags());
        steps.on(KubeletExpired::nodes, new FilesRewritten(false)).after(keys.authorities());
        steps.on(KubeadmRenewed::masters, new KubeadmExpired());
        steps.on(ServingCertificate::nodes, new ServingCertificateIssued()).after(keys.authorities());
        steps.on(KubeletExpired::nodes, new KubeletExpired()).after(keys.authorities());
        steps.on(KUBEADM_NODES, new KubeletRuns());
        return Done.all(steps.on(Where::runtimes, new ImagesLoaded()), steps.on(Where::runtimes, new ImagesPulled(false)));
    }

    /** etcd is formed, gets its new members, and then its new certificates and settings. */
    private Etcd etcd(Done kubelets) {
        steps.on(EXTERNAL_MEMBERS, new NextEtcdSent());
        steps.on(EXTERNAL_MEMBERS, new EtcdProgram());
        var flags = steps.on(EtcdFlagsKnown::hosts, new EtcdFlagsKnown());
        steps.on(MEMBERS, new EtcdGuarded());
        steps.oneAtATime(EXTERNAL_MEMBERS, new EtcdMovedToUnit());
        var formed = steps.on(EXTERNAL_MEMBERS, new EtcdFormed());
        var joined = steps.oneAtATime(EXTERNAL_MEMBERS, new EtcdJoined()).after(formed);
        steps.on(EXTERNAL_MEMBERS, new EtcdRenewed()).after(formed, joined).rolling(StepId.ETCD_HEALTHY);
        steps.on(EXTERNAL_MEMBERS, new EtcdMembersKnown()).after(formed);
        var configured = steps.on(EXTERNAL_MEMBERS, new EtcdConfigured()).after(formed).rolling(StepId.ETCD_HEALTHY);
        var healthy = steps.on(EXTERNAL_MEMBERS, new EtcdHealthy()).after(formed);
        // An etcd that kha does not run is only asked.
        steps.oneAtATime(Where.existingEtcd(MASTERS), new EtcdFilesPlaced());
        var ours = steps.on(Where.existingEtcd(MASTERS), new EtcdDataOurs());
        // A stacked etcd gets its flags, members give unused space back, and an etcd that has reached its quota accepts writes again.
        var turn = steps.inTurn(flags, healthy);
        var stackedFlags = turn.oneAtATime(STACKED_MASTERS, new StackedFlagsSet());
        var writable = Done.all(flags, healthy, ours, stackedFlags,
                turn.on(MEMBERS, new EtcdShrunk()),
                turn.oneAtATime(MEMBERS, new EtcdDefragmented()).after(kubelets), // a member may have lost its files
                turn.on(MEMBERS, new EtcdAlarmLifted()),
                turn.on(Where.stacked(theApi), new StackedFlagsStored()));
        steps.on(Where.unlessStacked(MASTERS), new EtcdUndivided()).after(writable);
        steps.on(EXTERNAL_MEMBERS, new EtcdDataMarked(StepId.ETCD_IDENTITY));
        return new Etcd(writable, configured, stackedFlags);
    }

    /** flanneld comes before the load balancer, which may be one of Docker's containers. Version 0.18 misses leases that are made at the same moment. */
    private void flanneld(Etcd etcd) {
        var programs = List.of(UnitProgram.FLANNELD);
        var network = steps.on(Where.when(Flanneld::isUsed, MEMBERS), new FlannelNetworkStored()).after(etcd.writable());
        var runs = steps.oneAtATime(FLANNELD_NODES, new UnitsStarted(StepId.BINARIES_FLANNELD, "flanneld runs", programs)).after(network);
        var set = steps.oneAtATime(FLANNELD_NODES, new UnitsRestarted(StepId.BINARIES_FLANNELD_SET, "flanneld has its settings", programs)).after(runs);
        steps.oneAtATime(FLANNELD_NODES, new DockerBridge()).after(runs, set);
    }

    private Endpoint endpoint(Etcd etcd) {
        var givenUp = steps.on(LEAVING, new VipGivenUp()).after(etcd.writable());
        var noted = steps.on(Where.when(Balancer::onEveryNode, MASTERS), new AbsentProxiesNoted()).after(givenUp);
        steps.on(ProxyCheck::nodes, NginxRuns.asProxy()).after(noted);
        var proxies = steps.on(ProxyCheck::nodes, ReadyApiserversListed.forProxy());
        steps.on(UNLESS_PROXIES, NginxRuns.behindVip()).after(givenUp).rolling(StepId.ENDPOINT_KEEPALIVED);
        steps.on(UNLESS_PROXIES, ReadyApiserversListed.behindVip());
        return new Endpoint(steps.on(MASTERS, KeepalivedRuns.keepingPeers()), proxies);
    }

    /** A kubelet registers through the endpoint, which may have known only dead masters so far. */
    private void nodeObjects(Endpoint endpoint) {
        var registered = steps.on(Where.when(cluster -> api != null && Release.of(cluster).isMaintained(), NODES), new NodeRegistered()).after(endpoint.vip());
        steps.on(Where.kubeadm(theApi), new MasterRoles()).after(registered, endpoint.vip());
    }

    /** The bridge network and kubeadm's first control plane, or all units. All apiservers have the definition's version before a kubelet starts with it. */
    private Started firstStart(Etcd etcd, Endpoint endpoint) {
        steps.on(NODES, new BridgeNetwork());
        var init = steps.on(KUBEADM_MASTERS, new KubeadmInit()).after(etcd.writable(), endpoint.vip());
        steps.on(BINARIES_NODES, new SettingsKept()).after(etcd.writable(), endpoint.vip());
        steps.on(BINARIES_NODES, new KubeconfigsWritten());
        var issuer = steps.oneAtATime(IssuerAccepted::masters, new IssuerAccepted());
        var runs = steps.on(BINARIES_MASTERS, new UnitsStarted(StepId.BINARIES_CONTROL_PLANE, "the control plane runs", UnitProgram.CONTROL_PLANE)).after(issuer);
        var set = steps.oneAtATime(BINARIES_MASTERS, new UnitsRestarted(StepId.BINARIES_CONTROL_PLANE_SET, "the control plane has its settings", UnitProgram.CONTROL_PLANE)).after(runs);
        var nodes = steps.on(BINARIES_NODES, new UnitsStarted(StepId.BINARIES_NODE, "the kubelet and kube-proxy run", UnitProgram.NODE)).after(runs, set);
        return new Started(init, issuer, set, nodes);
    }

    /** Changes of the nodes that exist, each on all hosts before the next. */
    private Changed changesOfNodes(Checked checked, Keys keys, Done images, Etcd etcd, Endpoint endpoint, Started started) {
        var paced = api == null ? null : StepId.DRAINS_PACED;
        var turn = steps.inTurn(checked.mended(), keys.files(), images, etcd.writable(), endpoint.vip(), endpoint.proxies(), started.nodeUnits());
        var back = turn.on(KubeletExpired::nodes, new NodeBack()); // all at once: a stacked etcd needs the other masters
        var deadMembers = turn.oneAtATime(STACKED_MASTERS, new DeadMembersRemoved());
        var etcdServers = Done.all(
                turn.oneAtATime(Where.unlessStacked(KUBEADM_MASTERS), new EtcdServersListed()),
                turn.oneAtATime(Where.unlessStacked(KUBEADM_MASTERS), new EtcdServersStored()));
        var repair = turn.on(RepairDrained::masters, new RepairDrained()).rolling(paced);
        var set = Done.all(
                turn.oneAtATime(ServingCertificate::nodes, new KubeletServes()),
                turn.oneAtATime(SettingNotes.on(MASTERS), new ControlPlaneSet()).after(started.issuer()),
                turn.oneAtATime(SettingNotes.on(NODES), new EndpointMoved()),
                turn.on(KubeletMoved::nodes, new KubeletMoved()),
                turn.on(DrainingStep::hosts, Drains.KUBELET_STATE).rolling(paced),
                turn.oneAtATime(SettingNotes.on(NODES), new KubeletSet()),
                turn.oneAtATime(ServingCertificate::nodes, new ServingCertificateRead()));
        var runtime = turn.on(DrainingStep::hosts, Drains.RUNTIME).rolling(paced);
        var containerd = turn.on(DrainingStep::hosts, Drains.CONTAINERD).rolling(paced);
        turn.on(KUBEADM_NODES, new ImagesPulled(true));
        var upgraded = turn.oneAtATime(Pending::upgradableMasters, new ControlPlaneUpgraded());
        var settings = Done.all(back, set,
                turn.oneAtATime(KubeadmRenewed::masters, new KubeadmRenewed()),
                turn.oneAtATime(EncryptionStage::masters, EncryptionStage.KEYS),
                turn.oneAtATime(EncryptionStage::masters, EncryptionStage.FIRST));
        var rewritten = turn.oneAtATime(EncryptionStage::masters, EncryptionStage.REWRITTEN);
        turn.oneAtATime(EncryptionStage::lastMasterFirst, EncryptionStage.ENDED);
        var addons = turn.oneAtATime(Pending::upgradableMasters, new AddonsUpgraded());
        var nodes = Done.all(repair, containerd,
                turn.on(DrainingStep::hosts, Drains.KUBELET).rolling(paced),
                turn.oneAtATime(BINARIES_NODES, Drains.NODE_UNITS),
                turn.on(DrainingStep::hosts, Drains.DOCKER_PROXY).rolling(paced),
                turn.on(DrainingStep::hosts, Drains.HOST_UPDATE).rolling(paced));
        turn.on(theApi, Drains.paced(Drains.ALL));
        var controlPlane = Done.all(settings, started.init(), etcdServers, upgraded);
        return new Changed(settings, controlPlane, nodes, deadMembers, runtime, Done.all(upgraded, addons), rewritten);
    }

    /** New hosts join, with the new version. A stacked etcd takes one new member at a time. {@link RepairFirst} moves these steps ahead of drains. */
    private Joined newNodes(Changed changed) {
        var noted = steps.on(SettingNotes.on(NODES), new SettingsNoted(Drains.KUBELET_STATE)).after(changed.controlPlane());
        var members = steps.oneAtATime(STACKED_MASTERS, new StackedJoin()).after(noted, changed.controlPlane(), changed.deadMembers());
        var healthy = steps.on(STACKED_MASTERS, new StackedEtcdHealthy()).after(members);
        steps.on(STACKED_MASTERS, new EtcdDataMarked(StepId.STACKED_IDENTITY));
        var masters = steps.on(KUBEADM_MASTERS, KubeadmJoin.master()).after(noted, changed.controlPlane());
        steps.on(MASTERS, new RotationJoined());
        steps.on(MASTERS, new KubectlUsers(api != null));
        var workers = steps.on(Where.kubeadm(Cluster::workers), KubeadmJoin.worker()).after(noted, changed.controlPlane());
        return new Joined(Done.all(masters, workers), members, healthy);
    }

    /** Labels, taints and the end of repairs come before hosts leave: their pods may need the masters, another pool or the repaired node. */
    private Done labelsAndTaints(Started started, Changed changed, Joined joined) {
        var maintainedApi = Where.when(cluster -> Release.of(cluster).isMaintained(), theApi);
        var turn = steps.inTurn(started.nodeUnits(), changed.controlPlane(), changed.nodes(), joined.nodes());
        turn.on(maintainedApi, new NodesListed());
        var marked = turn.on(maintainedApi, new NodesMarked(false));
        return Done.all(marked, turn.on(maintainedApi, new RepairEnded()).after(changed.runtime(), joined.healthy()));
    }

    /** Hosts leave after the new ones have joined. */
    private Left leavingHosts(Started started, Changed changed, Joined joined, Done marked) {
        var turn = steps.inTurn(started.nodeUnits(), changed.nodes(), joined.nodes(), marked);
        var drained = turn.on(LEAVING, new NodeStopped(StepId.LEAVING_DRAINED)).rolling(api == null ? null : StepId.LEAVING_PACED);
        turn.on(Where.whileLeaving(theApi), NodeStopped.gate(StepId.LEAVING_PACED, LEAVING));
        var deleted = turn.on(Where.whileLeaving(theApi), new NodesDeleted(StepId.LEAVING_NODES, Cluster::leaving));
        turn.on(Where.whileLeaving(NODES), new RoutesRemoved());
        turn.on(Where.whileLeaving(MEMBERS), new LeavingMembersRemoved());
        var reset = turn.on(LEAVING, new HostReset(StepId.LEAVING_RESET, "the host is wiped"));
        turn.on(Where.whileLeaving(HOSTS), new Distrusted());
        return new Left(api == null ? drained : deleted, reset);
    }

    /** kubeadm has written its manifests by now, and etcd has only the definition's members. */
    private Done hardening(Etcd etcd, Changed changed, Joined joined, Left left) {
        var turn = steps.inTurn(etcd.configured(), changed.controlPlane(), changed.nodes(), joined.nodes(), joined.healthy(), left.hosts());
        var user = turn.oneAtATime(STACKED_MASTERS, new StackedUserSet());
        turn.on(HOSTS, new HardeningUndone());
        return user;
    }

    /** Add-ons change after lost nodes are deleted, at which the restart of a DaemonSet would stop. */
    private Done addonSettings(Changed changed, Joined joined, Left left, Done hardened) {
        var turn = steps.inTurn(changed.settings(), joined.nodes(), left.nodes(), hardened);
        return turn.oneAtATime(SettingNotes.on(MASTERS), new AddonsSet());
    }

    /** The timer labels its snapshots with the definition, so it changes after the cluster has. */
    private Done filesAndTimer(Etcd etcd, Started started, Changed changed) {
        steps.on(HOSTS, new DroppedFilesRemoved()).after(etcd.stackedFlags(), started.controlPlaneUnits(), changed.controlPlane(), changed.nodes());
        return steps.on(Where::mastersAndEtcd, new TimerSet(true)).after(etcd.writable(), started.nodeUnits(), changed.controlPlane(), changed.secrets());
    }

    /** The steps on the API, which kha-k8s brings, wait for the control plane. One that waits for workers to join also waits for changes of nodes. */
    private Done apiAndAddons(Started started, Changed changed, Done hardened, Done addonsSet) {
        var controlPlane = Done.all(started.init(), started.nodeUnits(), changed.settings(), changed.version(), hardened, addonsSet);
        var withNodes = Done.all(controlPlane, changed.nodes());
        return Done.all(AddonRecipe.around(api, NetworkReady::placements).stream()
                .map(step -> steps.add(step).after(step.after().contains(StepId.KUBEADM_JOIN.id()) ? withNodes : controlPlane))
                .toArray(Done[]::new));
    }

    /** The network's pods and other add-ons may use a former VIP or node proxy until they are replaced. */
    private Done formerVip(Changed changed, Joined joined, Left left, Done hardened, Done addonsSet, Done addons) {
        return steps.oneAtATime(NODES, new FormerReleased()).after(changed.settings(), joined.nodes(), left.nodes(), hardened, addonsSet, addons);
    }

    /** The timer's snapshot is tried last, so that its failure holds up nothing else. */
    private void lastWaits(Changed changed, Joined joined, Left left, Done timer, Done addons) {
        steps.on(theApi, Drains.ended(Drains.ALL)).after(changed.nodes(), changed.runtime());
        steps.oneAtATime(TimerTried::members, new TimerTried(true)).after(changed.nodes(), joined.nodes(), joined.members(), left.hosts(), timer, addons);
    }
    // spotless:on
}
