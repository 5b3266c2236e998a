package io.kha;

import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The settings of etcd. kha runs etcd beside Kubernetes, or kubeadm as static pods, or it exists already; always with TLS. Immutable: every setter returns a new value. Values are checked
 * when a {@link Cluster} is built.
 */
@CheckReturnValue
public final class Etcd extends Setting {
    private Optional<ExistingEtcd> existing = Optional.empty();
    private boolean stacked;
    private List<Host> members = List.of();
    private Optional<Boolean> inContainer = Optional.empty();
    private Optional<String> image = Optional.empty();
    private Optional<Path> programs = Optional.empty();
    private String dataDir = "/var/lib/etcd";
    private int clientPort = 2379;
    private int peerPort = 2380;
    private Map<String, String> extraArgs = Map.of();

    private Etcd() {}

    /** Runs an etcd member on every master. The default. */
    public static Etcd external() {
        return new Etcd();
    }

    /**
     * Leaves etcd to kubeadm, which runs a member as a static pod on every master, and upgrades it with the control plane. Needs Kubernetes 1.22 or later.
     * Of the other settings only {@link #dataDir(String)} and {@link #extraArgs(Map)} apply.
     */
    public static Etcd stacked() {
        return with(external(), v -> v.stacked = true);
    }

    /**
     * Uses an etcd that kha does not run, with TLS and a client certificate. Needs kubeadm and Kubernetes 1.22 or later. None of the other
     * settings apply. Its members, backups and certificates stay its owner's work.
     */
    public static Etcd existing(UnaryOperator<ExistingEtcd> settings) {
        return with(external(), v -> v.existing = Optional.of(changed("existing", new ExistingEtcd(), settings)));
    }

    /** Runs etcd members on the hosts with these addresses, which can be masters, workers or separate hosts. */
    public static Etcd external(String... members) {
        return external().members(members);
    }

    /** Sets the hosts that run etcd members, by their addresses. The hosts can be masters, workers or separate hosts. */
    public Etcd members(String... members) {
        Objects.requireNonNull(members, "members");
        return members(Hosts.of(members));
    }

    /** Sets the hosts that run etcd members. */
    public Etcd members(Host... members) {
        Objects.requireNonNull(members, "members");
        return members(Arrays.asList(members));
    }

    /** Sets the hosts that run etcd members. */
    public Etcd members(Collection<Host> members) {
        return with(this, v -> v.members = Given.list("members", members));
    }

    /** Runs members in Docker containers. */
    public Etcd container() {
        return with(this, v -> v.inContainer = Optional.of(true));
    }

    /** Runs members as systemd units. */
    public Etcd unit() {
        return with(this, v -> v.inContainer = Optional.of(false));
    }

    /**
     * Sets the image of members in containers, a full name with a tag. For existing members, a plan refuses a new image unless its tag
     * shows the same or the next minor version: etcd cannot start on data of any other version.
     */
    public Etcd image(String image) {
        return with(this, v -> v.image = Optional.of(Given.word("image", image)));
    }

    /**
     * Sets a directory with etcd and etcdctl on the machine that runs kha, for members that run as units. By default, the binaries come from
     * {@link Cluster#programs()} if they are in there, otherwise from a {@linkplain Downloads download} if the definition downloads,
     * otherwise from the distribution's packages.
     *
     * <p>Existing members get other binaries one after the other. A plan refuses a version that cannot use their data.
     */
    public Etcd programs(Path folder) {
        return with(this, v -> v.programs = Optional.of(Objects.requireNonNull(folder, "folder")));
    }

    /**
     * Sets the directory for the members' data on their hosts. The default is {@code /var/lib/etcd}. Note that {@code kubeadm reset} empties
     * {@code /var/lib/etcd}, unless called with {@code --skip-phases=remove-etcd-member}.
     */
    public Etcd dataDir(String dataDir) {
        return with(this, v -> v.dataDir = Given.path("dataDir", dataDir));
    }

    /** Sets the port for clients. The default is 2379. */
    public Etcd clientPort(int clientPort) {
        return with(this, v -> v.clientPort = clientPort);
    }

    /** Sets the port for other members. The default is 2380. */
    public Etcd peerPort(int peerPort) {
        return with(this, v -> v.peerPort = peerPort);
    }

    /**
     * Adds flags of etcd, with names without dashes. Building the cluster fails for flags that kha sets itself, and for flags that
     * would undo them ({@code config-file}, {@code wal-dir}, {@code force-new-cluster}).
     * With a stacked etcd, a URL after the first may have {@code {address}} for each master's own address.
     */
    public Etcd extraArgs(Map<String, String> extraArgs) {
        return with(this, v -> v.extraArgs = Given.plus("extraArgs", v.extraArgs, extraArgs));
    }

    /** Removes these flags of etcd. */
    public Etcd withoutExtraArgs(Collection<String> names) {
        return with(this, v -> v.extraArgs = Given.minus(extraArgs, names));
    }

    /** The hosts that were set as members; empty if etcd runs on the masters. See {@link Cluster#etcdMembers()}. */
    public List<Host> members() {
        return members;
    }

    /** Whether kubeadm runs the members, see {@link #stacked()}. */
    public boolean isStacked() {
        return stacked;
    }

    /** The etcd that kha does not run; empty if kha or kubeadm runs the members. */
    public Optional<ExistingEtcd> existing() {
        return existing;
    }

    /** Whether members run in Docker containers, and not as systemd units. The default is empty: in containers if the runtime is Docker. */
    public Optional<Boolean> inContainer() {
        return inContainer;
    }

    /** The directory with etcd's binaries; empty if none was set. */
    public Optional<Path> programs() {
        return programs;
    }

    /** The image of members in containers; empty if none was set. */
    public Optional<String> image() {
        return image;
    }

    /** The directory for the members' data. The default is {@code /var/lib/etcd}. */
    public String dataDir() {
        return dataDir;
    }

    /** The port for clients. The default is 2379. */
    public int clientPort() {
        return clientPort;
    }

    /** The port for other members. The default is 2380. */
    public int peerPort() {
        return peerPort;
    }

    /** Further flags of etcd. The default is none. */
    public Map<String, String> extraArgs() {
        return extraArgs;
    }

    @Override
    public String toString() {
        return existing.map(ExistingEtcd::toString).orElse(stacked ? "stacked" : "external")
                + (members.isEmpty() ? "" : " " + members);
    }
}
