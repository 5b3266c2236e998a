package io.kha;

import io.kha.internal.userfiles.GivenManifest;
import io.kha.internal.userfiles.LateManifest;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * A cloud whose controller, the cloud-controller-manager, initializes the nodes. Until it has, a node takes no ordinary pods. Immutable:
 * every setter returns a new value. Values are checked when a {@link Cluster} is built.
 */
@CheckReturnValue
public final class CloudProvider {
    private final Optional<LateManifest> controller;
    private final Optional<Chart> chart;
    private final Map<String, String> providerIds;

    private CloudProvider(Optional<LateManifest> controller, Optional<Chart> chart, Map<String, String> providerIds) {
        this.chart = chart;
        this.controller = controller;
        this.providerIds = providerIds;
    }

    /**
     * Starts all kubelets with {@code --cloud-provider=external}. Without a {@link #controller(Path) controller} the caller installs one: an
     * apply then does not wait for it or for the cluster's DNS, and {@link Kha#verify} lists the nodes that are not initialized.
     */
    public static CloudProvider external() {
        return new CloudProvider(Optional.empty(), Optional.empty(), Map.of());
    }

    /**
     * Installs the controller from its manifest, and waits until it has initialized the nodes. The file is read now; if it cannot be read,
     * building the cluster fails with the reason.
     */
    public CloudProvider controller(Path manifest) {
        return new CloudProvider(
                Optional.of(LateManifest.of(GivenManifest.read(manifest))), Optional.empty(), providerIds);
    }

    /** The same with a manifest from an http or https URL, which this machine downloads once, when a cluster with it is built. */
    public CloudProvider controller(URI manifest) {
        return new CloudProvider(Optional.of(LateManifest.at(manifest)), Optional.empty(), providerIds);
    }

    /** The same with the text of a manifest. */
    public CloudProvider controller(String manifest) {
        return new CloudProvider(
                Optional.of(LateManifest.of(GivenManifest.of(manifest))), Optional.empty(), providerIds);
    }

    CloudProvider withManifest(UnaryOperator<LateManifest> change) {
        return new CloudProvider(controller.map(change), chart, providerIds);
    }

    /** The same with a chart in place of a manifest. The cluster needs {@link Addons#helm(Path)}. */
    public CloudProvider controller(Chart chart) {
        return new CloudProvider(Optional.empty(), Optional.of(Objects.requireNonNull(chart, "chart")), providerIds);
    }

    /**
     * Sets the id by which the controller finds a node's machine. Without one, the controller looks for a machine with the node's name.
     *
     * @param host the name of a master or worker
     * @param id the id in the cloud's form, such as {@code hcloud://4711} or {@code aws:///eu-west-1a/i-0abc}
     */
    public CloudProvider providerId(String host, String id) {
        var all = Given.plus(providerIds, Given.word("host", host), Given.word("providerId", id));
        return new CloudProvider(controller, chart, all);
    }

    CloudProvider withoutIds(List<String> hosts) {
        var rest = new TreeMap<>(providerIds);
        hosts.forEach(rest::remove);
        return new CloudProvider(controller, chart, Collections.unmodifiableMap(rest));
    }

    /** The text of the controller's manifest; empty if the controller is a chart, or if the caller installs it. */
    public Optional<String> controller() {
        return controller.map(LateManifest::text);
    }

    /** The controller's chart; empty if there is none. */
    public Optional<Chart> controllerChart() {
        return chart;
    }

    /** The file or the URL that the controller's manifest was read from; empty if there is none. */
    public String controllerSource() {
        return controller.map(LateManifest::source).orElse("");
    }

    /** Why the controller's manifest could not be read; empty if it could, and always empty in a {@link Cluster}. */
    public String trouble() {
        return controller.map(LateManifest::trouble).orElse("");
    }

    /** The kind of {@link #trouble()}, if there is any. */
    public ErrorCode troubleCode() {
        return controller.map(it -> it.get().code()).orElse(ErrorCode.INVALID_DEFINITION);
    }

    /** The provider ids by the names of their hosts. The default is none. */
    public Map<String, String> providerIds() {
        return providerIds;
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof CloudProvider c
                && controller.equals(c.controller)
                && chart.equals(c.chart)
                && providerIds.equals(c.providerIds);
    }

    @Override
    public int hashCode() {
        return Objects.hash(controller, chart, providerIds);
    }

    @Override
    public String toString() {
        return "external";
    }
}
