package io.kha;

import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Nodes that have the same labels, taints, and settings of the kubelet and of the operating system. A host is in one pool at most. Immutable: every setter returns a new
 * value. Values are checked when a {@link Cluster} is built.
 */
@CheckReturnValue
public final class Pool extends Setting {
    private static final String MASTERS = "masters";

    private String name = "";
    private List<Host> hosts = List.of();
    private Map<String, String> labels = Map.of();
    private List<Taint> taints = List.of();
    private Map<String, Object> kubelet = Map.of();
    private Map<String, String> kubeletArgs = Map.of();
    private Optional<String> maxUnavailable = Optional.empty();
    private Optional<Boolean> holdVersion = Optional.empty();
    private OperatingSystem system = OperatingSystem.asFound();
    private SshLogin ssh = SshLogin.defaults();

    private Pool() {}

    /** Returns a pool without hosts and settings. The name is an RFC 1123 label. */
    public static Pool named(String name) {
        return with(new Pool(), v -> v.name = Given.word("name", name));
    }

    /** Returns the pool named {@code masters}. It takes no hosts: it has every master that is in no other pool. */
    public static Pool masters() {
        return named(MASTERS);
    }

    /**
     * Sets the hosts by their addresses. The address or the name of one of the cluster's masters or workers stands for that host. Any other
     * host is a further worker.
     */
    public Pool hosts(String... addresses) {
        return hosts(Hosts.of(Objects.requireNonNull(addresses, "hosts")));
    }

    /** Sets the hosts. Those that are not among the cluster's masters or workers are further workers. */
    public Pool hosts(Collection<Host> hosts) {
        return with(this, v -> v.hosts = Given.list("hosts", hosts));
    }

    /** Adds labels to the nodes. An apply removes those that an earlier definition had, and keeps what others have set. */
    public Pool labels(Map<String, String> labels) {
        return with(this, v -> v.labels = Given.sortedPlus("labels", v.labels, labels));
    }

    /** Removes the labels with these keys. */
    public Pool withoutLabels(Collection<String> names) {
        return with(this, v -> v.labels = Given.minus(labels, names));
    }

    /** Sets the taints of the nodes as kubectl takes them, such as {@code nvidia.com/gpu=true:NoSchedule}. */
    public Pool taints(String... taints) {
        var texts = Given.list("taints", taints);
        return taints(texts.stream().map(Taint::of).toList());
    }

    /** Sets the taints of the nodes. An apply removes those that an earlier definition had, and keeps what others have set. */
    public Pool taints(Collection<Taint> taints) {
        return with(this, v -> v.taints = Given.list("taints", taints));
    }

    /** Adds fields of the KubeletConfiguration, which override those of {@link Kubeadm#kubelet(Map)}. Maps are merged, and lists replaced. */
    public Pool kubelet(Map<String, ?> fields) {
        return with(this, v -> v.kubelet = Given.treePlus("kubelet", v.kubelet, fields));
    }

    /** Removes these fields of the KubeletConfiguration, such as {@code maxPods} or {@code evictionHard.memory.available}. */
    public Pool withoutKubeletFields(Collection<String> paths) {
        return with(this, v -> v.kubelet = Given.treeMinus(kubelet, paths));
    }

    /** Adds flags of the kubelet, with names without dashes. They override the cluster's flags of the same name. */
    public Pool kubeletArgs(Map<String, String> args) {
        return with(this, v -> v.kubeletArgs = Given.sortedPlus("kubeletArgs", v.kubeletArgs, args));
    }

    /** Removes these flags of the kubelet. */
    public Pool withoutKubeletArgs(Collection<String> names) {
        return with(this, v -> v.kubeletArgs = Given.minus(kubeletArgs, names));
    }

    /** Sets how many of the pool's workers may be out of service at once. The default is {@link Maintenance#maxUnavailable()}. */
    public Pool maxUnavailable(int workers) {
        return maxUnavailable(String.valueOf(workers));
    }

    /** Sets the same as a share of the pool's workers, such as {@code "25%"}. The share is rounded down, to one worker at least. */
    public Pool maxUnavailable(String share) {
        return with(this, v -> v.maxUnavailable = Optional.of(Given.word("maxUnavailable", share)));
    }

    /**
     * Sets what the pool's hosts get beyond {@link Cluster#system()}. Lists are added to the cluster's, and a kernel setting overrides the
     * cluster's. Repositories, files, the proxy, the update, SELinux and whether the firewall is off can be set only for the whole cluster.
     */
    public Pool system(OperatingSystem system) {
        return with(this, v -> v.system = Objects.requireNonNull(system, "system"));
    }

    /** Changes the same: {@code .system(s -> s.modules("dm_crypt"))}. */
    public Pool system(UnaryOperator<OperatingSystem> change) {
        return system(changed("system", system, change));
    }

    /** What the pool's hosts get beyond {@link Cluster#system()}. */
    public OperatingSystem system() {
        return system;
    }

    /** Sets whether the pool's workers keep their version of Kubernetes in upgrades. The default is {@link Maintenance#holdWorkers()}. */
    public Pool holdVersion(boolean hold) {
        return with(this, v -> v.holdVersion = Optional.of(hold));
    }

    /** Whether the pool's workers keep their version; empty for the cluster's setting. */
    public Optional<Boolean> holdVersion() {
        return holdVersion;
    }

    /** Changes the SSH settings of the pool's hosts: {@code .ssh(s -> s.user("ubuntu"))}. What it does not set is as in {@link Cluster#ssh()}. */
    public Pool ssh(UnaryOperator<SshLogin> change) {
        return with(this, v -> v.ssh = changed("ssh", v.ssh, change));
    }

    /** How the SSH settings of the pool's hosts differ from {@link Cluster#ssh()}. */
    public SshLogin ssh() {
        return ssh;
    }

    /** The name of the pool. */
    public String name() {
        return name;
    }

    /** Whether this is the pool of {@link #masters()}. */
    public boolean isMasters() {
        return name.equals(MASTERS);
    }

    /** The hosts as they were given. {@link Cluster#node(Host)} tells the pool of each of a cluster's hosts. */
    public List<Host> hosts() {
        return hosts;
    }

    /** The labels of the nodes. The default is none. */
    public Map<String, String> labels() {
        return labels;
    }

    /** The taints of the nodes. The default is none. */
    public List<Taint> taints() {
        return taints;
    }

    /** Fields of the KubeletConfiguration that override the cluster's. */
    public Map<String, Object> kubelet() {
        return kubelet;
    }

    /** Flags of the kubelet that override the cluster's. */
    public Map<String, String> kubeletArgs() {
        return kubeletArgs;
    }

    /** How many of the pool's workers may be out of service at once; empty for the cluster's setting. */
    public Optional<String> maxUnavailable() {
        return maxUnavailable;
    }

    @Override
    public String toString() {
        return "pool " + name;
    }
}
