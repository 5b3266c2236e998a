package io.kha.k8s.internal.cluster;

import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Manifests;
import io.kha.internal.model.PolicyController;
import io.kha.internal.model.SafeDefault;
import io.kha.internal.render.ApiManifests;
import io.kha.internal.step.AllAddons;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StatusPart;
import io.kha.internal.step.StatusParts;
import io.kha.internal.step.StepId;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.k8s.internal.client.OlderApi;
import io.kha.step.Check;
import io.kha.step.Placement;
import io.kha.step.Seen;
import io.kha.step.Step;
import java.util.List;
import java.util.function.Predicate;

/** All that kha does on the API of a cluster: its steps with the clusters that need them, its checks, and the parts of a status. */
public final class ApiRecipe implements StatusParts {
    private final AddonObjects.Cache manifests = new AddonObjects.Cache();

    /** The steps, in their order. */
    public List<Placement> placements() {
        Predicate<Cluster> kubeadm = it -> it.binaries().isEmpty();
        Predicate<Cluster> kubeProxy = it -> it.serviceProxy().isKubeProxy();
        Predicate<Cluster> serverSideApply = it -> ApiRelease.of(it).hasServerSideApply();
        Predicate<Cluster> coreDns = it -> ApiRelease.of(it).hasCoreDns();
        Predicate<Cluster> dns = it -> Addons.hasDns(it) && hasNetwork(it);
        var spreadDns = dns.and(it -> NodesReady.nodes(it).size() > 1);
        var cloud =
                new Manifest(StepId.CLOUD_CONTROLLER, "the cloud controller manager", ApiManifests::cloudController);
        var flannel = new FlannelInstalled(false);
        var network = new Manifest(StepId.NETWORK_MANIFEST, "the pod network", ApiManifests::network);
        var today = List.of(
                on(kubeadm.and(ClusterInfoEndpoint::isNeeded), new ClusterInfoEndpoint())
                        .after(StepId.KUBEADM_JOIN_CONTROL_PLANE.id()),
                on(kubeadm.and(KubeProxySettings::isNeeded), new KubeProxySettings()),
                on(kubeadm.and(kubeProxy), new KubeProxyEndpoint()),
                on(kubeadm.and(kubeProxy.negate()), new KubeProxyAbsent()),
                on(ApiRecipe::hasCloudManifest, cloud),
                on(FlannelHealthy::wanted, flannel),
                on(PolicyController::isSupported, new PoliciesEnforced(manifests)),
                on(it -> it.network().manifest().isPresent(), network),
                on(
                        it -> !AllAddons.manifests(it).isEmpty(),
                        new ManifestsNoted(manifests, List.of(cloud, flannel, network))),
                on(serverSideApply, new FieldsNoted(manifests)),
                on(serverSideApply, new ManifestsRemoved(manifests)),
                on(serverSideApply, new NamespacesLabelled()),
                on(ApiRecipe::hasNetwork, new NodesReady())
                        .after(StepId.KUBEADM_JOIN_CONTROL_PLANE.id(), StepId.KUBEADM_JOIN.id()),
                on(kubeadm.negate(), new MastersLabelled()),
                on(ApiRecipe::hasCloudAndNetwork, new CloudInitialized()),
                on(
                        kubeadm.negate(),
                        new Manifest(
                                StepId.BINARIES_ADDONS,
                                "the manifest for kubelet RBAC and cluster DNS",
                                Addons::manifest)),
                on(
                        kubeadm.negate().or(it -> !it.kubernetes().atLeast(1, 29)),
                        new Manifest(
                                StepId.RBAC_ADMINS, "the administrators' role binding", _ -> Addons.administrators())),
                on(kubeadm.and(kubeProxy), AddonReady.kubeProxy())
                        .after(StepId.KUBEADM_JOIN_CONTROL_PLANE.id(), StepId.KUBEADM_JOIN.id()),
                on(FlannelHealthy::wanted, AddonReady.flannel()),
                on(SafeDefault.NETWORK_POLICIES::isOn, AddonReady.policies()),
                on(coreDns.and(Addons::hasDns), new DnsSet()),
                on(dns, AddonReady.dns()),
                // kubeadm makes one pod of kube-dns, and from 1.11 on two of CoreDNS.
                on(kubeadm.and(spreadDns).and(coreDns.negate()), new DnsReplicas()),
                on(spreadDns.or(kubeadm.and(DnsSpread::mayFollowMove)), new DnsSpread()),
                // Last, because these pods work for up to ten seconds before a probe tells.
                on(kubeadm, new ControlPlaneReady()).after(StepId.KUBEADM_JOIN_CONTROL_PLANE.id()));
        return today.stream().map(OlderApi::of).toList();
    }

    /** The steps of an add-on, in their order. */
    public List<Step> steps(Manifests addon) {
        return List.of(
                new KindsServed(addon, manifests),
                new ManifestsApplied(addon, manifests),
                new ManifestsDrift(addon, manifests),
                new ManifestsReady(addon, manifests));
    }

    private static Placement on(Predicate<Cluster> needed, Step step) {
        return Placement.on(cluster -> needed.test(cluster) ? List.of(Fleet.API) : List.of(), step);
    }

    /** Without a network of kha's nodes and DNS become Ready when the caller has brought one, which nobody here knows of. */
    static boolean hasNetwork(Cluster cluster) {
        var network = cluster.network();
        return network.kind() != Cni.Kind.NONE
                || !network.addons().isEmpty()
                || network.manifest().isPresent();
    }

    private static boolean hasCloudManifest(Cluster cluster) {
        return cluster.cloudProvider().flatMap(CloudProvider::controller).isPresent();
    }

    /** A controller need not run on nodes that are not Ready. */
    private static boolean hasCloudAndNetwork(Cluster cluster) {
        var chart = cluster.cloudProvider().flatMap(CloudProvider::controllerChart);
        return (chart.isPresent() || hasCloudManifest(cluster)) && hasNetwork(cluster);
    }

    /** Whether new pods can be waited for: no host is absent, and no cloud's controller is awaited. */
    static boolean nodesTakePods(Seen api, Fleet fleet) {
        var hosts = fleet.cluster().hosts();
        return fleet.answering(hosts).size() == hosts.size() && !CloudInitialized.isAwaited(api, fleet);
    }

    /** What verify asks of the API. */
    public List<Check> checks() {
        var today = List.of(
                new EndpointAnswers(),
                new NodesHealthy(),
                new NodesAsDefined(),
                new CloudNodes(),
                new KubeletsReached(),
                new ControlPlanePods(),
                new Leaders(),
                new KubeProxyHealthy(),
                new PinnedAddons(),
                new FlannelHealthy(),
                new FlannelSubnets(),
                new PoliciesHold(),
                new PodsReached(),
                new PortsLeftFree(),
                new HostPortsForwarded(),
                new BothFamilies(),
                new DnsAsDefined(),
                new DnsPods(),
                new DnsLookup(),
                new AddonsAccepted(),
                new AggregatedApis(),
                new WebhooksAnswer(),
                new ManifestsServe(manifests));
        return today.stream().map(OlderApi::of).toList();
    }

    /** What a status reads from the API. */
    @Override
    public List<StatusPart> statusParts() {
        return List.of(new NodesPart(), new ApiserversPart(), new ControlPlanePart(), new LeadersPart());
    }
}
