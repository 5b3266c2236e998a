package io.kha.k8s.internal.cluster;

import static io.kha.step.Placement.on;

import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Host;
import io.kha.Manifests;
import io.kha.internal.step.AllAddons;
import io.kha.internal.step.StepId;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.k8s.internal.client.OlderApi;
import io.kha.step.Check;
import io.kha.step.ClusterApi;
import io.kha.step.Fleet;
import io.kha.step.Placement;
import io.kha.step.Seen;
import io.kha.step.StatusPart;
import io.kha.step.Step;
import java.util.List;
import java.util.function.Function;

/** All that kha does on the API of a cluster: its steps with the clusters that need them, its checks, and the parts of a status. */
public final class ApiRecipe {
    private final AddonObjects.Cache manifests = new AddonObjects.Cache();

    /** The steps, in their order. */
    public List<Placement> placements() {
        Function<Cluster, List<Host>> api = cluster -> List.of(Fleet.API);
        var cloud = new Manifest(StepId.CLOUD_CONTROLLER, "the cloud's controller", ClusterApi::cloudManifest);
        var flannel = new Manifest(StepId.NETWORK_FLANNEL, "flannel", ClusterApi::networkManifest);
        var network = new Manifest(StepId.NETWORK_MANIFEST, "the pods' network", ClusterApi::networkManifest);
        var today = List.of(
                on(kubeadm(ClusterInfoEndpoint::where), new ClusterInfoEndpoint())
                        .after(StepId.KUBEADM_JOIN_CONTROL_PLANE.id()),
                on(kubeadm(KubeProxySettings::where), new KubeProxySettings()),
                on(kubeadm(ApiRecipe::withKubeProxy), new KubeProxyEndpoint()),
                on(kubeadm(ApiRecipe::withoutKubeProxy), new KubeProxyAbsent()),
                on(ApiRecipe::withCloudController, cloud),
                on(ApiRecipe::withFlannel, flannel),
                on(ApiRecipe::withManifest, network),
                on(ApiRecipe::withAddonManifests, new ManifestsNoted(manifests, List.of(cloud, flannel, network))),
                on(ApiRecipe::withServerSideApply, new FieldsNoted(manifests)),
                on(ApiRecipe::withServerSideApply, new ManifestsRemoved(manifests)),
                on(ApiRecipe::withServerSideApply, new NamespacesLabelled()),
                on(ApiRecipe::withNetwork, new NodesReady())
                        .after(StepId.KUBEADM_JOIN_CONTROL_PLANE.id(), StepId.KUBEADM_JOIN.id()),
                on(ApiRecipe::fromBinaries, new MastersLabelled()),
                on(ApiRecipe::withCloudAndNetwork, new CloudInitialized()),
                on(
                        ApiRecipe::fromBinaries,
                        new Manifest(
                                StepId.BINARIES_ADDONS, "rights on kubelets, and the cluster's DNS", Addons::manifest)),
                on(kubeadm(ApiRecipe::withKubeProxy), AddonReady.kubeProxy())
                        .after(StepId.KUBEADM_JOIN_CONTROL_PLANE.id(), StepId.KUBEADM_JOIN.id()),
                on(ApiRecipe::withFlannel, AddonReady.flannel()),
                on(ApiRecipe::withCoreDns, new DnsSet()),
                on(ApiRecipe::withDns, AddonReady.dns()),
                on(kubeadm(ApiRecipe::withOneDnsPod), new DnsReplicas()),
                on(ApiRecipe::withSeveralNodes, new DnsSpread()),
                // Last, because these pods work for up to ten seconds before a probe tells.
                on(kubeadm(api), new ControlPlaneReady()).after(StepId.KUBEADM_JOIN_CONTROL_PLANE.id()));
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

    private static List<Host> withAddonManifests(Cluster cluster) {
        return AllAddons.manifests(cluster).isEmpty() ? List.of() : List.of(Fleet.API);
    }

    private static List<Host> withServerSideApply(Cluster cluster) {
        return ApiRelease.of(cluster).hasServerSideApply() ? List.of(Fleet.API) : List.of();
    }

    /** Without a network of kha's nodes and DNS become Ready when the caller has brought one, which nobody here knows of. */
    private static List<Host> withNetwork(Cluster cluster) {
        return cluster.network().kind() == Cni.Kind.NONE
                        && cluster.network().addons().isEmpty()
                ? withManifest(cluster)
                : List.of(Fleet.API);
    }

    private static Function<Cluster, List<Host>> kubeadm(Function<Cluster, List<Host>> where) {
        return cluster -> cluster.binaries().isEmpty() ? where.apply(cluster) : List.of();
    }

    private static List<Host> fromBinaries(Cluster cluster) {
        return cluster.binaries().isPresent() ? List.of(Fleet.API) : List.of();
    }

    private static List<Host> withKubeProxy(Cluster cluster) {
        return cluster.serviceProxy().isKubeProxy() ? List.of(Fleet.API) : List.of();
    }

    private static List<Host> withoutKubeProxy(Cluster cluster) {
        return cluster.serviceProxy().isKubeProxy() ? List.of() : List.of(Fleet.API);
    }

    private static List<Host> withCloudController(Cluster cluster) {
        return cluster.cloudProvider().flatMap(CloudProvider::controller).isPresent() ? List.of(Fleet.API) : List.of();
    }

    /** A controller need not run on nodes that are not Ready. */
    private static List<Host> withCloudAndNetwork(Cluster cluster) {
        return cluster.cloudProvider().flatMap(CloudProvider::controllerChart).isPresent()
                        || !withCloudController(cluster).isEmpty()
                ? withNetwork(cluster)
                : List.of();
    }

    static boolean hasNetwork(Cluster cluster) {
        return !withNetwork(cluster).isEmpty();
    }

    /** Whether new pods can be waited for: no host is absent, and no cloud's controller is awaited. */
    static boolean nodesTakePods(Seen api, Fleet fleet) {
        var hosts = fleet.cluster().hosts();
        return fleet.answering(hosts).size() == hosts.size() && !CloudInitialized.isAwaited(api, fleet);
    }

    private static List<Host> withCoreDns(Cluster cluster) {
        return Addons.hasDns(cluster) && ApiRelease.of(cluster).hasCoreDns() ? List.of(Fleet.API) : List.of();
    }

    private static List<Host> withDns(Cluster cluster) {
        return Addons.hasDns(cluster) ? withNetwork(cluster) : List.of();
    }

    private static List<Host> withManifest(Cluster cluster) {
        return cluster.network().manifest().isPresent() ? List.of(Fleet.API) : List.of();
    }

    private static List<Host> withSeveralNodes(Cluster cluster) {
        return NodesReady.nodes(cluster).size() > 1 ? withDns(cluster) : List.of();
    }

    /** kubeadm makes one pod of kube-dns, and from 1.11 on two of CoreDNS. */
    private static List<Host> withOneDnsPod(Cluster cluster) {
        return ApiRelease.of(cluster).hasCoreDns() ? List.of() : withSeveralNodes(cluster);
    }

    private static List<Host> withFlannel(Cluster cluster) {
        return FlannelHealthy.wanted(cluster) ? List.of(Fleet.API) : List.of();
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
                new FlannelHealthy(),
                new FlannelSubnets(),
                new PodsReached(),
                new PortsLeftFree(),
                new HostPortsForwarded(),
                new BothFamilies(),
                new DnsAsDefined(),
                new DnsPods(),
                new DnsLookup(),
                new AggregatedApis(),
                new ManifestsServe(manifests));
        return today.stream().map(OlderApi::of).toList();
    }

    /** What a status reads from the API. */
    public static List<StatusPart> statusParts() {
        return List.of(new NodesPart(), new ApiserversPart(), new ControlPlanePart(), new LeadersPart());
    }
}
