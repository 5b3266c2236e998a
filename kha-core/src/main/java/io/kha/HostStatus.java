package io.kha;

import io.kha.internal.document.Stored;
import io.kha.internal.util.Shown;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The state of a host, as the host itself and the Kubernetes API report it. An unknown value is empty. Immutable. */
public final class HostStatus implements JsonDocument {
    private final Builder values;

    private HostStatus(Builder values) {
        this.values = values;
    }

    static HostStatus from(Stored json) {
        var roles = json.at("roles").list(Stored::shown);
        var host = new Builder(json.at("name").text(), json.at("address").text(), roles, Shown::visible);
        if (!json.at("reachable").flag()) {
            host.unreachable(json.at("unreachableReason").text());
        }
        host.outForRepair = json.optional("outForRepair", Stored::flag).orElse(false);
        host.leaving = json.optional("leaving", Stored::flag).orElse(false);
        host.holdsVersion = json.optional("holdsVersion", Stored::flag).orElse(false);
        host.node = json.optional("node", Stored::shown).orElse(null);
        host.ready = json.optional("ready", Stored::flag).orElse(null);
        host.cordoned = json.optional("cordoned", Stored::flag).orElse(null);
        json.optional("os", Stored::text).ifPresent(host::os);
        json.optional("kubelet", Stored::text).ifPresent(host::kubelet);
        json.optional("runtime", Stored::text).ifPresent(host::runtime);
        json.optional("apiserver", Stored::flag).ifPresent(host::apiserver);
        json.optional("apiserverVersion", Stored::text).ifPresent(host::apiserverVersion);
        return host.pressure(json.at("pressure").listOrEmpty(Stored::text)).build();
    }

    /** The host's name in the definition. */
    public String name() {
        return values.name;
    }

    /** The host's address in the definition; for a node that is not in the definition, its address in the API. */
    public String address() {
        return values.address;
    }

    /** The host's roles in the definition: {@code master}, {@code worker}, {@code etcd}. Empty if the host is not in the definition. */
    public List<String> roles() {
        return values.roles;
    }

    /** Whether kha reached the host. */
    public boolean reachable() {
        return values.unreachableReason.isEmpty();
    }

    /** Whether the definition has the host out for repair. Then kha does not try to reach it. */
    public boolean outForRepair() {
        return values.outForRepair;
    }

    /** Whether this is one of {@link ClusterStatus#otherNodes()} that the definition has in {@link Cluster#leaving()}. */
    public boolean leaving() {
        return values.leaving;
    }

    /** Why kha did not reach the host; empty if it did. */
    public String unreachableReason() {
        return values.unreachableReason;
    }

    /** The operating system, such as {@code Debian GNU/Linux 13 (trixie)}. */
    public Optional<String> os() {
        return Optional.ofNullable(values.os);
    }

    /** The name of the host's node; empty if the host is not a node, or if that is unknown: then {@link #ready()} is empty too. */
    public Optional<String> node() {
        return Optional.ofNullable(values.node);
    }

    /** Whether the host's node is Ready; false if the host is not a node. */
    public Optional<Boolean> ready() {
        return Optional.ofNullable(values.ready);
    }

    /** Whether the host's node is cordoned, so that no new pods are scheduled there. */
    public Optional<Boolean> cordoned() {
        return Optional.ofNullable(values.cordoned);
    }

    /**
     * The conditions under which the host's node evicts pods and takes no new ones, such as {@code DiskPressure}. Empty if it has none, or if
     * that is unknown: then {@link #ready()} is empty too.
     */
    public List<String> pressure() {
        return values.pressure;
    }

    /** The version of the kubelet, such as {@code v1.36.2}. */
    public Optional<String> kubelet() {
        return Optional.ofNullable(values.kubelet);
    }

    /** Whether the definition {@linkplain Cluster#holdsVersion holds} this worker at its version. */
    public boolean holdsVersion() {
        return values.holdsVersion;
    }

    /** The container runtime and its version, such as {@code containerd://2.1.9}. */
    public Optional<String> runtime() {
        return Optional.ofNullable(values.runtime);
    }

    /** Whether the apiserver on this host is ready. Empty for hosts that are not masters. */
    public Optional<Boolean> apiserver() {
        return Optional.ofNullable(values.apiserver);
    }

    /** The version of the apiserver on this host, such as {@code v1.36.2}. */
    public Optional<String> apiserverVersion() {
        return Optional.ofNullable(values.apiserverVersion);
    }

    /** Returns the name and the node's state, such as {@code master-1: Ready}. */
    @Override
    public String toString() {
        return values.name + ": "
                + ready().map(ready -> ready ? "Ready" : "not Ready").orElse("unknown");
    }

    /** Collects the values of a host. Values that are not set are unknown. Not thread-safe. */
    public static final class Builder {
        private final UnaryOperator<String> shown;
        private final String name;
        private final List<String> roles;
        private String address;
        private String unreachableReason = "";
        private boolean outForRepair;
        private boolean leaving;
        private List<String> pressure = List.of();
        boolean holdsVersion;

        @Nullable
        private String os;

        @Nullable
        private String node;

        @Nullable
        private Boolean ready;

        @Nullable
        private Boolean cordoned;

        @Nullable
        private String kubelet;

        @Nullable
        private String runtime;

        @Nullable
        private Boolean apiserver;

        @Nullable
        private String apiserverVersion;

        Builder(String name, String address, List<String> roles, UnaryOperator<String> shown) {
            this.shown = shown;
            this.name = Shown.visible(name);
            this.address = Shown.visible(address);
            this.roles = List.copyOf(roles);
        }

        private Builder(Builder other) {
            this(other.name, other.address, other.roles, Shown::visible);
            unreachableReason = other.unreachableReason;
            outForRepair = other.outForRepair;
            leaving = other.leaving;
            os = other.os;
            node = other.node;
            ready = other.ready;
            cordoned = other.cordoned;
            pressure = other.pressure;
            kubelet = other.kubelet;
            holdsVersion = other.holdsVersion;
            runtime = other.runtime;
            apiserver = other.apiserver;
            apiserverVersion = other.apiserverVersion;
        }

        /** Sets that kha did not reach the host, and why. */
        public Builder unreachable(String reason) {
            unreachableReason = reason.isBlank() ? "the reason is unknown" : shown.apply(reason);
            return this;
        }

        /** Sets the operating system. Blank text means unknown, here and in the other methods that take a version. */
        public Builder os(String name) {
            os = known(name);
            return this;
        }

        /** Sets the host's node. */
        public Builder node(String name, boolean ready, boolean cordoned) {
            this.node = shown.apply(name);
            this.ready = ready;
            this.cordoned = cordoned;
            return this;
        }

        /** Sets that the host is not a node. */
        public Builder noNode() {
            node = null;
            ready = false;
            cordoned = false;
            pressure = List.of();
            return this;
        }

        /** Sets the conditions under which the host's node evicts pods. */
        public Builder pressure(List<String> conditions) {
            pressure = conditions.stream().map(shown).toList();
            return this;
        }

        /** Sets the address. */
        public Builder address(String address) {
            this.address = shown.apply(address);
            return this;
        }

        /** Sets the version of the kubelet. */
        public Builder kubelet(String version) {
            kubelet = known(version);
            return this;
        }

        /** Sets the container runtime with its version. */
        public Builder runtime(String version) {
            runtime = known(version);
            return this;
        }

        /** Sets whether the apiserver on this host is ready. */
        public Builder apiserver(boolean ready) {
            apiserver = ready;
            return this;
        }

        /** Sets the version of the apiserver on this host. */
        public Builder apiserverVersion(String version) {
            apiserverVersion = known(version);
            return this;
        }

        @Nullable
        private String known(String text) {
            return text.isBlank() ? null : shown.apply(text);
        }

        void outForRepair() {
            outForRepair = true;
        }

        Builder leavingIfAmong(List<Host> hosts) {
            leaving = hosts.stream()
                    .anyMatch(host -> host.name().equals(name) || host.address().equals(address));
            return this;
        }

        HostStatus build() {
            return new HostStatus(new Builder(this));
        }
    }
}
