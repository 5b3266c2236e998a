package io.kha;

import io.kha.internal.model.NetworkChart;
import io.kha.internal.userfiles.GivenManifest;
import io.kha.internal.userfiles.LateManifest;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import io.kha.internal.util.Ip;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The pod network. Immutable: every setter returns a new value. Values are checked when a {@link Cluster} is built. */
@CheckReturnValue
public final class Cni extends Setting {
    /** The kinds of networks. */
    public enum Kind {
        /** The bridge plugin on every host and routes between the hosts. Needs no download. */
        BRIDGE,
        /** flannel. */
        FLANNEL,
        /** No network of kha's own: Cilium, Calico, one of given manifests and charts, or one that the caller installs. */
        NONE
    }

    private Kind kind = Kind.NONE;
    private String podSubnet = "";
    private OptionalInt nodePrefix = OptionalInt.empty();
    private Optional<Integer> mtu = Optional.empty();
    private Optional<String> image = Optional.empty();
    private Optional<String> pluginImage = Optional.empty();
    private String backend = "vxlan";
    private Optional<LateManifest> manifest = Optional.empty();
    private Optional<Chart> chart = Optional.empty();
    private List<Addon> listed = List.of();
    private String name = "";
    private Optional<Boolean> enforcePolicies = Optional.empty();
    private Optional<String> policyImage = Optional.empty();

    private Cni() {}

    private static Cni of(Kind kind, String podSubnet) {
        return with(new Cni(), v -> v.kind = kind)
                .named(kind.name().toLowerCase(Locale.ROOT))
                .podSubnet(podSubnet);
    }

    private Cni named(String name) {
        return with(this, v -> v.name = name);
    }

    private static Cni of(String podSubnet, LateManifest manifest) {
        return with(none(podSubnet).named("manifest"), v -> v.manifest = Optional.of(manifest));
    }

    private static Cni of(String podSubnet, NetworkChart project, String version) {
        return chart(podSubnet, project.chart(Given.word("version", version))).named(project.toString());
    }

    /**
     * Uses the bridge plugin on every host, and routes between the hosts. All hosts must be in one network.
     *
     * @param podSubnet the network of the pods in CIDR form
     */
    public static Cni bridge(String podSubnet) {
        return of(Kind.BRIDGE, podSubnet);
    }

    /**
     * Uses flannel, by default with the backend {@code vxlan}.
     *
     * @param podSubnet the network of the pods in CIDR form
     */
    public static Cni flannel(String podSubnet) {
        return of(Kind.FLANNEL, podSubnet);
    }

    /**
     * Installs no network. Nodes stay not Ready until the caller installs one. An apply ends without waiting for the nodes and the
     * cluster's DNS; {@link Kha#verify} lists those that are not ready.
     *
     * @param podSubnet the network of the pods in CIDR form, which the caller's network must use
     */
    public static Cni none(String podSubnet) {
        return of(Kind.NONE, podSubnet);
    }

    /**
     * Installs no network, and gives Kubernetes no pod CIDR, as after a plain {@code kubeadm init}. The caller's CNI plugin assigns the
     * pods' addresses by itself. The {@link #kind()} is {@link Kind#NONE}, and the {@link #podSubnet()} is empty.
     */
    public static Cni existing() {
        return none("").named("existing");
    }

    /**
     * Installs the network of a manifest, such as Calico's or Cilium's, and waits until the nodes are Ready. The file is read now; if it cannot
     * be read, building the cluster fails with the reason.
     *
     * <p>The pod network is put where the manifests of Calico, Cilium and flannel have their default, and in place of
     * {@code {podSubnet}}. The {@link #kind()} is {@link Kind#NONE}.
     *
     * @param podSubnet the network of the pods in CIDR form
     * @param manifest a file in YAML
     */
    public static Cni manifest(String podSubnet, Path manifest) {
        return of(podSubnet, LateManifest.of(GivenManifest.read(manifest)));
    }

    /**
     * The same with a manifest that this machine downloads once, when a cluster with it is built. What a plan shows is applied, whatever the URL has later; a later
     * plan shows the difference. Name a version in the URL.
     *
     * @param manifest an http or https URL
     */
    public static Cni manifest(String podSubnet, URI manifest) {
        return of(podSubnet, LateManifest.at(manifest));
    }

    /** The same with the text of a manifest. */
    public static Cni manifest(String podSubnet, String manifest) {
        return of(podSubnet, LateManifest.of(GivenManifest.of(manifest)));
    }

    /**
     * Installs the network of a chart, such as Cilium's, and waits until the nodes are Ready. Write {@code {podSubnet}} where the chart's
     * values name the pod network. The cluster needs {@link Addons#helm(Path)}. The {@link #kind()} is {@link Kind#NONE}.
     *
     * @param podSubnet the network of the pods in CIDR form
     */
    public static Cni chart(String podSubnet, Chart chart) {
        Objects.requireNonNull(chart, "chart");
        return with(none(podSubnet).named("chart"), v -> v.chart = Optional.of(chart));
    }

    /**
     * Installs Cilium by its project's chart, with the values that follow from the cluster's definition: the pod networks, and without
     * kube-proxy its replacement and the API's address. {@link #chart(UnaryOperator)} adds other values. The {@link #kind()} is {@link
     * Kind#NONE}.
     *
     * @param podSubnet the network of the pods in CIDR form
     * @param version an exact release, 1.18.0 or later
     */
    public static Cni cilium(String podSubnet, String version) {
        return of(podSubnet, NetworkChart.CILIUM, version);
    }

    /**
     * The same for Calico, by its operator.
     *
     * @param version an exact release, 3.31.0 or later
     */
    public static Cni calico(String podSubnet, String version) {
        return of(podSubnet, NetworkChart.CALICO, version);
    }

    /**
     * Installs a network of several charts and manifests in their order, and then waits until the nodes are Ready and these add-ons serve.
     * Each gets the cluster's addresses as in {@link #chart(String, Chart)} and {@link #manifest(String, Path)}. The {@link #kind()} is
     * {@link Kind#NONE}.
     *
     * @param podSubnet the network of the pods in CIDR form
     */
    public static Cni install(String podSubnet, Addon... addons) {
        var listed = Given.list("install", addons);
        return with(none(podSubnet).named("install"), v -> v.listed = listed);
    }

    /**
     * Changes the settings of the network's chart, as in {@code Cni.cilium(subnet, "1.19.6").chart(c -> c.values(file))}. Values go on top
     * of those that kha gives to Cilium or Calico; one that contradicts the definition is refused when the cluster is built.
     *
     * @throws IllegalArgumentException if the network has no chart, or if that of Cilium or Calico is to come from elsewhere; {@link
     *     Downloads#mirror} is for that
     */
    public Cni chart(UnaryOperator<Chart> settings) {
        var before = chart.orElseThrow(() -> new IllegalArgumentException(
                "the network " + name + " has no chart to change: use Cni.cilium, Cni.calico or Cni.chart"));
        var after = changed("chart", before, settings);
        Function<Chart, Object> source = it -> List.of(it.repository(), it.chart(), it.login(), it.ca());
        if (NetworkChart.named(name()).isPresent() && !source.apply(before).equals(source.apply(after))) {
            throw new IllegalArgumentException("the chart of " + name
                    + " comes from its project or from the mirror of downloads: for another source, use Cni.chart");
        }
        var spelled = NetworkChart.named(name()) // Calico's versions begin with a v
                .map(project -> after.version(project.chart(after.version()).version()));
        return with(this, v -> v.chart = Optional.of(spelled.orElse(after)));
    }

    Cni withCharts(UnaryOperator<Chart> change) {
        return chart.isPresent() ? chart(change) : with(this, v -> v.listed = Chart.changed(listed, change));
    }

    Cni withManifest(UnaryOperator<LateManifest> change) {
        return with(this, v -> {
            v.manifest = manifest.map(change);
            v.listed = Manifests.changed(listed, change);
        });
    }

    /** Sets the network of the pods in CIDR form. */
    public Cni podSubnet(String podSubnet) {
        Objects.requireNonNull(podSubnet, "podSubnet");
        return with(this, v -> v.podSubnet = Ip.canonicalNetwork(podSubnet).strip());
    }

    /** Sets the image of flannel, a full name with a tag. Only for {@link #flannel}. */
    public Cni image(String image) {
        return with(this, v -> v.image = Optional.of(Given.word("image", image)));
    }

    /**
     * Sets the image of flannel's CNI plugin, a full name with a tag. Only for {@link #flannel}. The image must contain the plugin as
     * {@code /flannel}; every node copies the plugin to {@code /opt/cni/bin}. The other CNI plugins come with Kubernetes. Since version 1.0
     * they no longer include flannel's.
     */
    public Cni pluginImage(String pluginImage) {
        return with(this, v -> v.pluginImage = Optional.of(Given.word("pluginImage", pluginImage)));
    }

    /** Sets flannel's backend: {@code vxlan} (the default) or {@code host-gw}. Only for {@link #flannel}. */
    public Cni backend(String backend) {
        return with(this, v -> v.backend = Objects.requireNonNull(backend, "backend"));
    }

    /** Sets the prefix length of each node's part of the pod network. */
    public Cni nodePrefix(int nodePrefix) {
        return with(this, v -> v.nodePrefix = OptionalInt.of(nodePrefix));
    }

    /** Sets the MTU of pods, in bytes. Only for {@link #bridge}. Pods that run keep theirs until they are recreated. */
    public Cni mtu(int mtu) {
        return with(this, v -> v.mtu = Optional.of(mtu));
    }

    /**
     * Sets whether kha installs kube-router as a controller that enforces NetworkPolicies. Only for {@link #flannel} and {@link #bridge},
     * from Kubernetes 1.21 on. A new cluster with flannel has it by default. {@code false} removes it, with its rules.
     */
    public Cni enforcePolicies(boolean enforce) {
        return with(this, v -> v.enforcePolicies = Optional.of(enforce));
    }

    /** Whether kha installs a controller that enforces NetworkPolicies; empty if the cluster keeps what it was built with. */
    public Optional<Boolean> enforcePolicies() {
        return enforcePolicies;
    }

    /** Sets the image of kube-router for {@link #enforcePolicies(boolean)}, a full name with a tag. */
    public Cni policyImage(String policyImage) {
        return with(this, v -> v.policyImage = Optional.of(Given.word("policyImage", policyImage)));
    }

    /** The image of the controller that enforces NetworkPolicies; empty if none was set. */
    public Optional<String> policyImage() {
        return policyImage;
    }

    /** The MTU of pods on the bridge; empty for the default, the smallest of the nodes' interfaces. */
    public Optional<Integer> mtu() {
        return mtu;
    }

    /** How the network was given: the name of the method that has made it, such as {@code flannel}, {@code cilium} or {@code install}. */
    public String name() {
        return name;
    }

    /** The network's charts and listed manifests, in their order; empty for flannel, the bridge and one {@link #manifest()}. */
    public List<Addon> addons() {
        return chart.map(chart ->
                        NetworkChart.named(name()).isPresent() ? NetworkChart.charts(chart) : List.<Addon>of(chart))
                .orElse(listed);
    }

    /** The kind of network. */
    public Kind kind() {
        return kind;
    }

    /** The network of the pods in CIDR form. */
    public String podSubnet() {
        return podSubnet;
    }

    /** The prefix length of each node's part of the pod network. The default is 24, and 64 for IPv6. */
    public int nodePrefix() {
        return nodePrefix.orElse(podSubnet.contains(":") ? 64 : 24);
    }

    /** The image of flannel; empty if none was set. */
    public Optional<String> image() {
        return image;
    }

    /** The image of flannel's CNI plugin; empty if none was set. */
    public Optional<String> pluginImage() {
        return pluginImage;
    }

    /** flannel's backend. The default is {@code vxlan}. */
    public String backend() {
        return backend;
    }

    /** The text of the manifest as it was given; empty if the network is not a manifest's. */
    public Optional<String> manifest() {
        return manifest.map(LateManifest::text);
    }

    /** The chart of the network, without the values that kha adds for Cilium and Calico; empty if the network is not one chart's. */
    public Optional<Chart> chart() {
        return chart;
    }

    /** The file or the URL that the manifest was read from; empty if there is none. */
    public String manifestSource() {
        return manifest.map(LateManifest::source).orElse("");
    }

    @Override
    void normalize() {
        nodePrefix = OptionalInt.of(nodePrefix());
    }

    @Override
    String readError() {
        return manifest.map(LateManifest::trouble).orElse("");
    }

    @Override
    ErrorCode readErrorCode() {
        return manifest.map(it -> it.get().code()).orElse(ErrorCode.INVALID_DEFINITION);
    }

    @Override
    public String toString() {
        return (name + " " + podSubnet).strip();
    }
}
