package io.kha.internal.definition;

import static io.kha.internal.definition.Scalars.PATH;
import static io.kha.internal.definition.Scalars.TEXT;
import static io.kha.internal.definition.Scalars.word;

import io.kha.Cluster;
import io.kha.ContainerRuntime;
import io.kha.Images;
import io.kha.ServiceProxy;
import io.kha.internal.model.Draft;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The keys of a cluster's definition. A new setting of a builder needs one key, here or in the class for its part: reading, writing and the
 * schema use the same key.
 */
final class Settings {
    private static final Section<Images, Images> IMAGES = Section.of(Images::pulled)
            .optional(
                    "repository",
                    "registry.example.org/k8s",
                    "The registry and path from which the Kubernetes images are pulled (kubeadm's imageRepository). Default: kubeadm's default registry.",
                    TEXT,
                    Images::repository,
                    Images::repository)
            .key(
                    "archives",
                    "[images]",
                    "Image archives in Docker's format, or directories of such archives, on the machine that runs kha. kha uploads them to the hosts.",
                    new ListCodec<>(PATH),
                    Images::archives,
                    (images, archives) -> images.archives(archives.toArray(Path[]::new)))
            .key(
                    "mirror",
                    "{docker.io: https://mirror.example.org}",
                    "Registry mirrors. Each key is a registry's name, and its value is one mirror URL or a list of URLs. Docker supports mirrors only for docker.io.",
                    new MapCodec<>(new AddressesCodec(), registry -> registry + ": https://mirror.example.org"),
                    Images::mirrors,
                    Settings::withMirrors)
            .key(
                    "login",
                    "{registry.example.org: {user: kha, password: {file: registry-password}}}",
                    "Credentials for private registries and mirrors, keyed by the registry's host name.",
                    AccessSettings.LOGINS,
                    Images::logins,
                    AccessSettings::withLogins);

    /** The keys of the top level. */
    static final Section<Draft, Cluster.Builder> CLUSTER = new Section<Draft, Cluster.Builder>(
                    () -> Cluster.builder(""), draft -> Draft.named(draft.name()))
            .required("name", "prod", "The name of the cluster.", TEXT, Draft::name, (_, name) -> Cluster.builder(name))
            .required(
                    "kubernetes",
                    "1.37.4",
                    "The Kubernetes version as major.minor.patch, such as 1.37.4.",
                    TEXT,
                    Draft::kubernetes,
                    Cluster.Builder::kubernetes)
            .required(
                    "masters",
                    "[192.168.60.71, 192.168.60.72, 192.168.60.73]",
                    "The control plane nodes (masters). Each entry is an address, a DNS name, or a mapping with address, name and port.",
                    HostSettings.HOSTS,
                    Draft::masters,
                    Cluster.Builder::masters)
            .key(
                    "workers",
                    "[192.168.60.81, 192.168.60.82]",
                    "The worker nodes. Each entry is an address, a DNS name, or a mapping with address, name and port.",
                    HostSettings.HOSTS,
                    Draft::listedWorkers,
                    Cluster.Builder::workers)
            .key(
                    "pools",
                    "[{name: gpu, hosts: [192.168.60.91], labels: {example.org/gpu: a100}}]",
                    "Node pools: groups of nodes that share labels, taints and kubelet settings.",
                    PoolSettings.POOLS,
                    Draft::pools,
                    Cluster.Builder::pools)
            .key(
                    "mastersRunPods",
                    "true",
                    "Whether ordinary pods can be scheduled on the masters. Default: false.",
                    Scalars.SWITCH,
                    Draft::mastersRunPods,
                    Cluster.Builder::mastersRunPods)
            .key(
                    "leaving",
                    "[192.168.60.83]",
                    "Hosts to remove. The next apply removes them from the cluster and resets them. A dead host can be removed although it is unreachable.",
                    HostSettings.HOSTS,
                    Draft::leaving,
                    Cluster.Builder::leaving)
            .key(
                    "outForRepair",
                    "[192.168.60.81]",
                    "The names or addresses of cluster hosts that are under repair. kha drains these hosts, and then skips them until you remove them from this list.",
                    new ListCodec<>(Scalars.TEXT),
                    Draft::outForRepair,
                    (cluster, hosts) -> cluster.outForRepair(hosts.toArray(String[]::new)))
            .key(
                    "etcd",
                    "{programs: etcd-v3.6.14-linux-amd64}",
                    "How and where etcd runs.",
                    new SectionCodec<>(EtcdSettings.ETCD),
                    Draft::etcd,
                    Cluster.Builder::etcd)
            .key(
                    "endpoint",
                    "{vip: 192.168.60.80}",
                    "The control plane endpoint: the address at which nodes reach the Kubernetes API. Required if there are several masters. Default: the only master's address.",
                    EndpointSettings.ENDPOINT,
                    Draft::endpoint,
                    Cluster.Builder::endpoint)
            .required(
                    "network",
                    "{flannel: 10.244.0.0/16}",
                    "The pod network and its CNI plugin. The word existing stands for a CNI plugin of your own and no pod CIDR, as after a plain kubeadm init.",
                    NetworkSettings.NETWORK,
                    Draft::network,
                    Cluster.Builder::network)
            .key(
                    "serviceSubnet",
                    "10.96.0.0/12",
                    "The Service network in CIDR notation. Default: 10.96.0.0/12.",
                    TEXT,
                    Draft::serviceSubnet,
                    Cluster.Builder::serviceSubnet)
            .key(
                    "dualStack",
                    "{podSubnet: \"fd00:10:244::/56\", serviceSubnet: \"fd00:10:96::/112\", addresses: {m1: \"fd00::11\"}}",
                    "The networks and node addresses of the second IP family, for an IPv4/IPv6 dual-stack cluster. Default: single-stack, in the IP family of the hosts' addresses.",
                    new SectionCodec<>(NetworkSettings.DUAL_STACK),
                    Draft::dualStack,
                    Cluster.Builder::dualStack)
            .key(
                    "dnsDomain",
                    "cluster.local",
                    "The cluster's DNS domain. Default: cluster.local.",
                    TEXT,
                    Draft::dnsDomain,
                    Cluster.Builder::dnsDomain)
            .key(
                    "dns",
                    "{replicas: 3, upstream: [192.168.60.2]}",
                    "CoreDNS settings. kha leaves any setting that you omit as it is in the cluster.",
                    new SectionCodec<>(DnsSettings.DNS),
                    Draft::dns,
                    (builder, dns) -> builder.dns(_ -> dns))
            .key(
                    "serviceProxy",
                    "none",
                    "Whether kha installs kube-proxy. Use none if the CNI plugin provides a kube-proxy replacement. Default: kube-proxy.",
                    word(ServiceProxy::toString, ServiceProxy.kubeProxy(), ServiceProxy.none()),
                    Draft::serviceProxy,
                    Cluster.Builder::serviceProxy)
            .key(
                    "cloudProvider",
                    "external",
                    "The external cloud provider. Its cloud controller manager initializes the nodes. Default: none.",
                    CloudSettings.CLOUD_PROVIDER,
                    Draft::cloudProvider,
                    Cluster.Builder::cloudProvider)
            .key(
                    "addons",
                    "{install: [{name: shop, manifests: shop.yaml}]}",
                    "Helm charts and manifests that run in the cluster. Default: none.",
                    new SectionCodec<>(AddonSettings.ADDONS),
                    Draft::addons,
                    Cluster.Builder::addons)
            .key(
                    "runtime",
                    "containerd",
                    "The container runtime. Default: docker before Kubernetes 1.24, and containerd from 1.24 on.",
                    word(ContainerRuntime::toString, ContainerRuntime.containerd(), ContainerRuntime.docker()),
                    Draft::runtime,
                    Cluster.Builder::runtime)
            .key(
                    "programs",
                    "{apt: {key: {file: kubernetes.asc}}}",
                    "Where the binaries of kubeadm, kubelet, kubectl and the CNI plugins come from. Default: kha downloads them.",
                    ProgramSettings.PROGRAMS,
                    Draft::programs,
                    Cluster.Builder::programs)
            .key(
                    "downloads",
                    "{mirror: \"https://files.example.org\"}",
                    "How kha downloads binaries that have no other source in the definition. Requires Kubernetes 1.24 or later. Default: kha downloads from each project's site, or downloads nothing if programs is set.",
                    new SectionCodec<>(DownloadSettings.DOWNLOADS),
                    Draft::downloads,
                    (builder, downloads) -> builder.downloads(_ -> downloads))
            .key(
                    "images",
                    "{repository: registry.example.org/k8s}",
                    "The source of the container images. Default: the hosts pull them.",
                    new SectionCodec<>(IMAGES),
                    Draft::images,
                    Cluster.Builder::images)
            .key(
                    "kubeadm",
                    "{certSans: [api.example.org]}",
                    "Settings of kubeadm and of the Kubernetes components: the API server, controller manager, scheduler, kubelet and kube-proxy.",
                    new SectionCodec<>(KubeadmSettings.KUBEADM),
                    Draft::kubeadm,
                    Cluster.Builder::kubeadm)
            .key(
                    "pki",
                    "{leafValidity: 365d}",
                    "The cluster's CAs and the lifetimes of its certificates.",
                    new SectionCodec<>(PkiSettings.PKI),
                    Draft::pki,
                    Cluster.Builder::pki)
            .key(
                    "hardening",
                    "cis",
                    "Makes the cluster pass the automated checks of the CIS benchmark. Default: no hardening.",
                    HardeningSettings.HARDENING,
                    Draft::hardening,
                    Cluster.Builder::hardening)
            .key(
                    "system",
                    "{update: true}",
                    "Operating system settings for all hosts, in addition to what kha sets up for Kubernetes.",
                    new SectionCodec<>(SystemSettings.SYSTEM),
                    Draft::system,
                    Cluster.Builder::system)
            .key(
                    "maintenance",
                    "{maxUnavailable: 2}",
                    "How nodes are taken out of service for upgrades and updates.",
                    new SectionCodec<>(MaintenanceSettings.MAINTENANCE),
                    Draft::maintenance,
                    (builder, maintenance) -> builder.maintenance(_ -> maintenance))
            .key(
                    "binaries",
                    "{}",
                    "Builds the cluster without kubeadm, with each component running as a systemd service. Default: kha builds the cluster with kubeadm.",
                    new SectionCodec<>(BinariesSettings.BINARIES),
                    Draft::binaries,
                    Cluster.Builder::binaries)
            .key(
                    "ssh",
                    "{user: ops, key: ~/.ssh/id_ed25519}",
                    "How kha connects to the hosts over SSH. Changing these settings does not change any host or plan.",
                    SshSettings.OF_CLUSTER,
                    draft -> draft.ssh().withoutHosts(draft.ssh().hosts().keySet()),
                    (builder, ssh) -> builder.ssh(_ -> ssh));

    private Settings() {}

    private static Images withMirrors(Images images, Map<String, List<String>> mirrors) {
        var with = images;
        for (var registry : mirrors.entrySet()) {
            with = with.mirror(registry.getKey(), registry.getValue().toArray(String[]::new));
        }
        return with;
    }

    /** Returns the settings that have a key of this name; an empty name stands for the top level. */
    static Set<String> parents(String key) {
        var found = new TreeSet<String>();
        parents(key, "", CLUSTER, found);
        return found;
    }

    private static void parents(String name, String where, Section<?, ?> section, Set<String> found) {
        for (var key : section.keys()) {
            if (key.name().equals(name)) {
                found.add(where);
            }
            key.codec().sections().forEach(s -> parents(name, Value.beneath(where, key.name()), s, found));
        }
    }
}
