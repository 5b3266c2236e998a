package io.kha;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.kha.internal.util.Shown;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A plan for showing that a cluster is highly available: parts that are stopped one after the other, and put back once another host has taken
 * over. {@link Kha#drill} makes one, {@link Kha#run(Drill)} does what it says. Immutable.
 */
public final class Drill implements JsonDocument {
    /** Each leading kube-controller-manager, until the last one must take over. */
    public static final String CONTROLLER_MANAGER = "controller-manager";

    /** Each leading kube-scheduler, until the last one must take over. */
    public static final String SCHEDULER = "scheduler";

    /** The apiserver on the master that holds the VIP. */
    public static final String APISERVER = "apiserver";

    /** nginx on the master that holds the VIP. */
    public static final String LOAD_BALANCER = "load-balancer";

    /** keepalived on the master that holds the VIP. */
    public static final String KEEPALIVED = "keepalived";

    /** The leading etcd member. */
    public static final String ETCD = "etcd";

    /** The whole master that holds the VIP, by a {@link Power} of the caller's. */
    public static final String HOST = "host";

    private static final List<String> PARTS =
            List.of(CONTROLLER_MANAGER, SCHEDULER, APISERVER, LOAD_BALANCER, KEEPALIVED, ETCD, HOST);

    private final Cluster cluster;
    private final List<String> parts;

    @Nullable
    private final Power power;

    private Drill(Cluster cluster, Options options) {
        this.cluster = cluster;
        this.parts = options.parts == null
                ? PARTS.stream()
                        .filter(part -> part.equals(HOST) ? options.power != null : possible(part, cluster))
                        .toList()
                : options.parts;
        this.power = options.power;
    }

    static Drill of(Cluster cluster, Consumer<? super Options> say) {
        var options = new Options();
        say.accept(options);
        var drill = new Drill(Objects.requireNonNull(cluster, "cluster"), options);
        for (var part : drill.parts) {
            if (!possible(part, cluster)) {
                throw new IllegalArgumentException(
                        cluster.name() + " cannot have a drill of the part " + part + ": " + obstacle(part, cluster));
            }
        }
        if (drill.parts.contains(HOST) && drill.power == null) {
            throw new IllegalArgumentException("the part " + HOST + " cannot run: " + withoutPower(cluster));
        }
        if (drill.parts.isEmpty()) {
            throw new IllegalArgumentException(
                    cluster.name() + " has no component that can fail over to a second host");
        }
        return drill;
    }

    private static String withoutPower(Cluster cluster) {
        return cluster.wording() == Wording.COMMAND
                ? "only the Java API can power off a host, not the kha command"
                : "to power a host off and on, call power(..) in the options";
    }

    private static String obstacle(String part, Cluster cluster) {
        if (part.equals(HOST)) {
            return "the part needs a VIP or node proxies, three masters, three etcd members and a worker";
        }
        if (part.equals(ETCD)) {
            return cluster.etcd().existing().isPresent()
                    ? "the cluster uses an etcd that kha does not manage (etcd.existing), so kha stops none of its members"
                    : "etcd has " + Shown.counted(cluster.etcdMembers().size(), "member")
                            + ", and would lose its quorum";
        }
        return exists(part, cluster) ? "no second host could take over" : "the cluster has no VIP";
    }

    private static boolean exists(String part, Cluster cluster) {
        return cluster.endpoint().vip().isPresent()
                || !List.of(LOAD_BALANCER, KEEPALIVED).contains(part);
    }

    private static boolean possible(String part, Cluster cluster) {
        var vip = cluster.endpoint().vip().isPresent();
        return switch (part) {
            case ETCD -> cluster.etcdMembers().size() > 2; // with two, the other has no quorum
            case LOAD_BALANCER, KEEPALIVED -> vip && cluster.masters().size() > 1;
            case HOST ->
                (vip || cluster.endpoint() instanceof NodeProxy)
                        && cluster.masters().size() > 2
                        && cluster.etcdMembers().size() > 2
                        && !cluster.workers().isEmpty(); // through one of them kha uses the API meanwhile
            default -> cluster.masters().size() > 1;
        };
    }

    /** Switches hosts off and on, for example by the API of a cloud or of a management board. */
    public interface Power {
        /** Switches a host off, as a power cut does. Returns when the host is off. */
        void off(Host host) throws Exception;

        /** Switches a host on again. Also called for a host that is on, if {@link #off} has failed. */
        void on(Host host) throws Exception;
    }

    /** What a drill stops. By default everything that another host can take over, but no whole host. Not thread-safe. */
    public static final class Options {
        private @Nullable List<String> parts;
        private @Nullable Power power;

        private Options() {}

        /**
         * Sets the parts to stop, in this order.
         *
         * @param parts constants of {@link Drill}, such as {@link Drill#SCHEDULER}
         * @throws IllegalArgumentException if a part is unknown
         */
        public Options parts(String... parts) {
            for (var part : parts) {
                if (!PARTS.contains(part)) {
                    throw new IllegalArgumentException(
                            "there is no part " + Shown.quoted(part) + "; the parts are " + String.join(", ", PARTS));
                }
            }
            this.parts = List.copyOf(Arrays.asList(parts));
            return this;
        }

        /** Sets how to switch a host off and on. The drill then also stops a whole host. */
        public Options power(Power power) {
            this.power = Objects.requireNonNull(power, "power");
            return this;
        }
    }

    /** The cluster. */
    public Cluster cluster() {
        return cluster;
    }

    @JsonProperty("cluster")
    private String clusterName() {
        return cluster.name();
    }

    /** The parts that are stopped, in order. */
    @JsonProperty
    public List<String> parts() {
        return parts;
    }

    /** The parts of this cluster that are not stopped, each with the reason. */
    @JsonProperty
    public Map<String, String> skipped() {
        var skipped = new LinkedHashMap<String, String>();
        for (var part : PARTS) {
            if (!parts.contains(part) && exists(part, cluster)) {
                var unasked = part.equals(HOST) && power == null ? withoutPower(cluster) : "it was not chosen";
                skipped.put(part, possible(part, cluster) ? unasked : obstacle(part, cluster));
            }
        }
        return Collections.unmodifiableMap(skipped);
    }

    /** How to switch a host off and on, if the caller has set it. */
    public Optional<Power> power() {
        return Optional.ofNullable(power);
    }

    /** Returns what the drill will do, for people. */
    @Override
    public String toString() {
        return DrillText.of(this);
    }
}
