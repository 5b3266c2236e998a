package io.kha;

import io.kha.internal.userfiles.GivenManifest;
import io.kha.internal.userfiles.LateManifest;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A cloud whose controller, the cloud-controller-manager, initializes the nodes. Until it has, a node takes no ordinary pods. Immutable:
 * every setter returns a new value. Values are checked when a {@link Cluster} is built.
 */
@CheckReturnValue
public final class CloudProvider extends Setting {
    private Optional<LateManifest> controller = Optional.empty();
    private Optional<Chart> chart = Optional.empty();
    private Map<String, String> providerIds = Map.of();

    private CloudProvider() {}

    /**
     * Starts all kubelets with {@code --cloud-provider=external}. Without a {@link #controller(Path) controller} the caller installs one: an
     * apply then does not wait for it or for the cluster's DNS, and {@link Kha#verify} lists the nodes that are not initialized.
     */
    public static CloudProvider external() {
        return new CloudProvider();
    }

    /**
     * Installs the controller from its manifest, and waits until it has initialized the nodes. The file is read now; if it cannot be read,
     * building the cluster fails with the reason.
     */
    public CloudProvider controller(Path manifest) {
        return controller(LateManifest.of(GivenManifest.read(manifest)));
    }

    /** The same with a manifest from an http or https URL, which this machine downloads once, when a cluster with it is built. */
    public CloudProvider controller(URI manifest) {
        return controller(LateManifest.at(manifest));
    }

    /** The same with the text of a manifest. */
    public CloudProvider controller(String manifest) {
        return controller(LateManifest.of(GivenManifest.of(manifest)));
    }

    private CloudProvider controller(LateManifest manifest) {
        return with(this, v -> {
            v.controller = Optional.of(manifest);
            v.chart = Optional.empty();
        });
    }

    CloudProvider withManifest(UnaryOperator<LateManifest> change) {
        return with(this, v -> v.controller = controller.map(change));
    }

    /** The same with a chart in place of a manifest. The cluster needs {@link Addons#helm(Path)}. */
    public CloudProvider controller(Chart chart) {
        return with(this, v -> {
            v.controller = Optional.empty();
            v.chart = Optional.of(Objects.requireNonNull(chart, "chart"));
        });
    }

    /**
     * Sets the id by which the controller finds a node's machine. Without one, the controller looks for a machine with the node's name.
     *
     * @param host the name of a master or worker
     * @param id the id in the cloud's form, such as {@code hcloud://4711} or {@code aws:///eu-west-1a/i-0abc}
     */
    public CloudProvider providerId(String host, String id) {
        var all = Given.plus(providerIds, Given.word("host", host), Given.word("providerId", id));
        return with(this, v -> v.providerIds = all);
    }

    CloudProvider withoutIds(List<String> hosts) {
        return with(this, v -> v.providerIds = Given.minus(v.providerIds, hosts));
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

    /** The provider ids by the names of their hosts. The default is none. */
    public Map<String, String> providerIds() {
        return providerIds;
    }

    @Override
    String readError() {
        return controller.map(LateManifest::trouble).orElse("");
    }

    @Override
    ErrorCode readErrorCode() {
        return controller.map(it -> it.get().code()).orElse(ErrorCode.INVALID_DEFINITION);
    }

    @Override
    public String toString() {
        return "external";
    }
}
