package io.kha;

import io.kha.internal.userfiles.GivenManifest;
import io.kha.internal.userfiles.LateManifest;
import io.kha.internal.util.Copyable;
import io.kha.internal.util.Given;
import io.kha.internal.util.Ip;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The pods' network. Immutable: every setter returns a new value. Values are checked when a {@link Cluster} is built. */
public final class Cni {
    /** The kinds of networks. */
    public enum Kind {
        /** The bridge plugin on every host and routes between the hosts. Needs no download. */
        BRIDGE,
        /** flannel. */
        FLANNEL,
        /** No network of kha's own: the caller installs one, or gives its manifest or its chart. */
        NONE
    }

    private final Values values;

    private static final class Values extends Copyable<Values> {
        Kind kind = Kind.NONE;
        String podSubnet = "";
        OptionalInt nodePrefix = OptionalInt.empty();
        Optional<Integer> mtu = Optional.empty();
        Optional<String> image = Optional.empty();
        Optional<String> pluginImage = Optional.empty();
        String backend = "vxlan";
        Optional<LateManifest> manifest = Optional.empty();
        Optional<Chart> chart = Optional.empty();

        int effectivePrefix() {
            return nodePrefix.orElse(podSubnet.contains(":") ? 64 : 24);
        }

        List<Object> all() {
            return List.of(kind, podSubnet, effectivePrefix(), mtu, image, pluginImage, backend, manifest, chart);
        }
    }

    private Cni(Values values) {
        this.values = values;
    }

    private Cni with(Consumer<Values> change) {
        return new Cni(values.with(change));
    }

    private static Cni of(Kind kind, String podSubnet) {
        return new Cni(new Values()).with(v -> v.kind = kind).podSubnet(podSubnet);
    }

    private static Cni of(String podSubnet, LateManifest manifest) {
        return none(podSubnet).with(v -> v.manifest = Optional.of(manifest));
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
     * Installs the network of a manifest, such as Calico's or Cilium's, and waits until the nodes are Ready. The file is read now; if it cannot
     * be read, building the cluster fails with the reason.
     *
     * <p>The pods' network is put where the manifests of Calico, Cilium and flannel have their default, and in place of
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
     * values name the pods' network. The cluster needs {@link Addons#helm(Path)}. The {@link #kind()} is {@link Kind#NONE}.
     *
     * @param podSubnet the network of the pods in CIDR form
     */
    public static Cni chart(String podSubnet, Chart chart) {
        Objects.requireNonNull(chart, "chart");
        return none(podSubnet).with(v -> v.chart = Optional.of(chart));
    }

    Cni withManifest(UnaryOperator<LateManifest> change) {
        return with(v -> v.manifest = values.manifest.map(change));
    }

    /** Sets the network of the pods in CIDR form. */
    public Cni podSubnet(String podSubnet) {
        Objects.requireNonNull(podSubnet, "podSubnet");
        return with(v -> v.podSubnet = Ip.canonicalNetwork(podSubnet).strip());
    }

    /** Sets the image of flannel, a full name with a tag. Only for {@link #flannel}. */
    public Cni image(String image) {
        return with(v -> v.image = Optional.of(Given.word("image", image)));
    }

    /**
     * Sets the image of flannel's CNI plugin, a full name with a tag. Only for {@link #flannel}. The image must contain the plugin as
     * {@code /flannel}; every node copies the plugin to {@code /opt/cni/bin}. The other CNI plugins come with Kubernetes. Since version 1.0
     * they no longer include flannel's.
     */
    public Cni pluginImage(String pluginImage) {
        return with(v -> v.pluginImage = Optional.of(Given.word("pluginImage", pluginImage)));
    }

    /** Sets flannel's backend: {@code vxlan} (the default) or {@code host-gw}. Only for {@link #flannel}. */
    public Cni backend(String backend) {
        return with(v -> v.backend = Objects.requireNonNull(backend, "backend"));
    }

    /** Sets the prefix length of each node's part of the pods' network. */
    public Cni nodePrefix(int nodePrefix) {
        return with(v -> v.nodePrefix = OptionalInt.of(nodePrefix));
    }

    /** Sets the MTU of pods, in bytes. Only for {@link #bridge}. Pods that run keep theirs until they are made anew. */
    public Cni mtu(int mtu) {
        return with(v -> v.mtu = Optional.of(mtu));
    }

    /** The MTU of pods on the bridge; empty for the default, the smallest of the nodes' interfaces. */
    public Optional<Integer> mtu() {
        return values.mtu;
    }

    /** The kind of network. */
    public Kind kind() {
        return values.kind;
    }

    /** The network of the pods in CIDR form. */
    public String podSubnet() {
        return values.podSubnet;
    }

    /** The prefix length of each node's part of the pods' network. The default is 24, and 64 for IPv6. */
    public int nodePrefix() {
        return values.effectivePrefix();
    }

    /** The image of flannel; empty if none was set. */
    public Optional<String> image() {
        return values.image;
    }

    /** The image of flannel's CNI plugin; empty if none was set. */
    public Optional<String> pluginImage() {
        return values.pluginImage;
    }

    /** flannel's backend. The default is {@code vxlan}. */
    public String backend() {
        return values.backend;
    }

    /** The text of the manifest as it was given; empty if the network is not a manifest's. */
    public Optional<String> manifest() {
        return values.manifest.map(LateManifest::text);
    }

    /** The chart of the network; empty if the network is not a chart's. */
    public Optional<Chart> chart() {
        return values.chart;
    }

    /** The file or the URL that the manifest was read from; empty if there is none. */
    public String manifestSource() {
        return values.manifest.map(LateManifest::source).orElse("");
    }

    /** Why the manifest could not be read; empty if it could, and always empty in a {@link Cluster}. */
    public String trouble() {
        return values.manifest.map(LateManifest::trouble).orElse("");
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof Cni other && values.all().equals(other.values.all());
    }

    @Override
    public int hashCode() {
        return values.all().hashCode();
    }

    @Override
    public String toString() {
        return (values.manifest.isPresent()
                        ? "manifest"
                        : values.chart.isPresent()
                                ? "chart"
                                : values.kind.name().toLowerCase(Locale.ROOT))
                + " " + values.podSubnet;
    }
}
