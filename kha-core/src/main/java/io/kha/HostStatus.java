package io.kha;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.kha.internal.util.Shown;
import java.util.List;
import java.util.Optional;

/**
 * The state of a host, as the host itself and the Kubernetes API report it. An unknown value is empty.
 *
 * @param name the host's name in the definition
 * @param address the host's address in the definition; for a node that is not in the definition, its address in the API
 * @param roles the host's roles in the definition: {@code master}, {@code worker}, {@code etcd}. Empty if it is not in the definition
 * @param unreachableReason why kha did not reach the host; empty if it did
 * @param os the operating system, such as {@code Debian GNU/Linux 13 (trixie)}
 * @param node the name of the host's node; empty if the host is not a node, or if that is unknown: then {@code ready} is empty too
 * @param ready whether the host's node is Ready; false if the host is not a node
 * @param cordoned whether the host's node is cordoned, so that no new pods are scheduled there
 * @param kubelet the version of the kubelet, such as {@code v1.37.4}
 * @param runtime the container runtime and its version, such as {@code containerd://2.1.9}
 * @param apiserver whether the apiserver on this host is ready. Empty for hosts that are not masters
 * @param apiserverVersion the version of that apiserver, such as {@code v1.37.4}
 * @param outForRepair whether the definition has the host out for repair. Then kha does not try to reach it
 * @param leaving whether this is one of {@link ClusterStatus#otherNodes()} that the definition has in {@link Cluster#leaving()}
 * @param holdsVersion whether the definition {@linkplain Cluster#holdsVersion holds} this worker at its version
 * @param pressure the conditions under which the node evicts pods and takes no new ones, such as {@code DiskPressure}. Empty if it has
 *     none, or if that is unknown: then {@code ready} is empty too
 */
public record HostStatus(
        String name,
        String address,
        List<String> roles,
        String unreachableReason,
        Optional<String> os,
        Optional<String> node,
        Optional<Boolean> ready,
        Optional<Boolean> cordoned,
        Optional<String> kubelet,
        Optional<String> runtime,
        Optional<Boolean> apiserver,
        Optional<String> apiserverVersion,
        @OptionalKey boolean outForRepair,
        @OptionalKey boolean leaving,
        @OptionalKey boolean holdsVersion,
        @OptionalKey List<String> pressure)
        implements JsonDocument {
    public HostStatus {
        name = Shown.visible(name);
        address = Shown.visible(address);
        roles = Shown.allVisible(roles);
        unreachableReason = Shown.visible(unreachableReason);
        os = os.map(Shown::visible);
        node = node.map(Shown::visible);
        kubelet = kubelet.map(Shown::visible);
        runtime = runtime.map(Shown::visible);
        apiserverVersion = apiserverVersion.map(Shown::visible);
        pressure = Shown.allVisible(pressure);
    }

    /** Whether kha reached the host. */
    @JsonProperty
    public boolean reachable() {
        return unreachableReason.isEmpty();
    }

    /** Returns the name and the node's state, such as {@code master-1: Ready}. */
    @Override
    public String toString() {
        return name + ": " + ready.map(it -> it ? "Ready" : "not Ready").orElse("unknown");
    }
}
