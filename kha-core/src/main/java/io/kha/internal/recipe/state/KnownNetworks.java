package io.kha.internal.recipe.state;

import io.kha.Chart;
import io.kha.Cni;
import io.kha.internal.model.NetworkAddons;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The networks that kha knows by the names of their CNI configurations. */
public final class KnownNetworks {
    public static final List<String> NAMES = List.of("flannel", "calico", "canal", "cilium", "kuberouter");

    private static final Pattern FILE = Pattern.compile("\\d-(" + String.join("|", NAMES) + ")(-cni)?\\.conf");

    private KnownNetworks() {}

    /** Those whose configurations a path or a text names. */
    public static List<String> in(String text) {
        return Matches.of(FILE, text).toList();
    }

    /** Those that a definition's network writes; empty if it is another network. */
    public static List<String> of(Cni network) {
        var chart = Lists.only(Chart.class, network.addons()).stream()
                .map(it -> it.name() + " " + it.chart() + " "
                        + it.path().map(path -> "" + path.getFileName()).orElse(""))
                .collect(Collectors.joining(" ", network.name() + " ", ""))
                .toLowerCase(Locale.ROOT)
                .replace("tigera", "calico")
                .replace("-", "");
        var manifest = NetworkAddons.texts(network);
        var named = in(manifest);
        return NAMES.stream()
                .filter(name -> chart.contains(name)
                        || named.contains(name)
                        || (name.equals("calico") && manifest.contains("operator.tigera.io")))
                .toList();
    }
}
