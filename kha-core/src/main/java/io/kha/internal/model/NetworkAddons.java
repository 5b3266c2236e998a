package io.kha.internal.model;

import io.kha.Chart;
import io.kha.Cni;
import io.kha.Manifests;
import io.kha.internal.util.Lists;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The charts and manifests of a pod network. */
public final class NetworkAddons {
    private static final Pattern INSTALLATION = Pattern.compile("(?m)^kind: Installation\\b");

    private NetworkAddons() {}

    /** The network's project, if the definition gives it by name and this is its chart, to whose values kha adds. */
    public static Optional<NetworkChart> project(Cni network, Chart chart) {
        return NetworkChart.named(network.name()).filter(_ -> network.chart().equals(Optional.of(chart)));
    }

    /** The texts of all manifests that a network has. */
    public static String texts(Cni network) {
        return Stream.concat(
                        network.manifest().stream(),
                        Lists.only(Manifests.class, network.addons()).stream().map(Manifests::text))
                .collect(Collectors.joining("---\n"));
    }

    /** Whether a network's manifests have Calico's operator make the agents. */
    public static boolean hasInstallation(Cni network) {
        return INSTALLATION.matcher(texts(network)).find();
    }
}
