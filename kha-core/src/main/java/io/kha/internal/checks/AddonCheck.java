package io.kha.internal.checks;

import io.kha.Addon;
import io.kha.Chart;
import io.kha.CloudProvider;
import io.kha.Cni;
import io.kha.Manifests;
import io.kha.internal.model.ChartValues;
import io.kha.internal.model.Charts;
import io.kha.internal.model.Draft;
import io.kha.internal.model.NetworkChart;
import io.kha.internal.releases.Architecture;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.userfiles.ReadErrors;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.Shown;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** Checks the add-ons, and the charts of the pods' network and of a cloud's controller. */
final class AddonCheck implements Check {
    private static final int LONGEST_NAME = 53; // Helm's limit

    @Override
    public void check(Draft draft, Findings findings) {
        var names = new HashSet<String>();
        var all = all(draft);
        all.forEach((where, addon) -> {
            if (name(where + ".name", addon.name(), findings) && !names.add(addon.name())) {
                findings.error(
                        where + ".name",
                        "another add-on has the name " + Shown.quoted(addon.name()),
                        "give each add-on a unique name");
            }
            if (addon instanceof Chart chart) {
                var network = draft.network();
                boolean named = network != null
                        && NetworkChart.named(network.name()).isPresent()
                        && network.addons().contains(chart);
                ChartCheck.check(where, chart, named, findings);
                if (Objects.equals(network, Cni.existing())
                        && ChartValues.json(chart.values()).contains("{podSubnet}")) {
                    findings.error(
                            where + ".values",
                            "kha cannot fill in {podSubnet}, because it does not know the pod CIDR of an existing network",
                            "write the pod CIDR in its place");
                }
            } else if (addon instanceof Manifests manifests) {
                manifests(where, manifests, draft, findings);
            }
        });
        Optional.ofNullable(draft.network()).map(Cni::addons).stream()
                .flatMap(List::stream)
                .filter(addon -> !all.containsValue(addon) && !names.add(addon.name()))
                .forEach(kinds -> findings.error(
                        "network",
                        "another add-on has the name " + Shown.quoted(kinds.name()) + ", which Calico's CRDs need",
                        "remove or rename that add-on"));
        PodSecurityCheck.check(all, draft, findings);
        for (var name : draft.addons().purged()) {
            if (name("addons.purge", name, findings) && names.contains(name)) {
                findings.error(
                        "addons.purge",
                        Shown.quoted(name) + " is still an add-on of the definition",
                        Remedies.either(
                                "drop the add-on", KeyEdits.remove("its name from purge", "addons.purge." + name)));
            }
        }
        names.addAll(draft.addons().purged());
        for (var name : draft.addons().kept()) {
            if (name("addons.keep", name, findings) && names.contains(name)) {
                findings.error(
                        "addons.keep",
                        Shown.quoted(name)
                                + " cannot be listed in keep, because the definition also installs or purges it",
                        KeyEdits.remove("its name from keep", "addons.keep." + name)
                                .byHandIf(draft.addons().purged().contains(name)));
            }
        }
        helm(draft, all.values().stream().anyMatch(Chart.class::isInstance), findings);
    }

    /** The add-ons by their places in the definition. */
    private static Map<String, Addon> all(Draft draft) {
        var all = new LinkedHashMap<String, Addon>();
        Optional.ofNullable(draft.cloudProvider())
                .flatMap(CloudProvider::controllerChart)
                .ifPresent(chart -> all.put("cloudProvider.controller", chart));
        Optional.ofNullable(draft.network())
                .ifPresent(network -> network.addons().forEach(addon -> all.put(place(network, addon), addon)));
        var listed = draft.addons().all();
        for (int i = 0; i < listed.size(); i++) {
            all.put("addons.install[" + i + "]", listed.get(i));
        }
        return all;
    }

    /** A network by name has one place, and its last chart has the user's settings. */
    @SuppressWarnings("ReferenceEquality") // equal add-ons have different places
    static String place(Cni network, Addon addon) {
        var addons = network.addons();
        return NetworkChart.named(network.name()).isPresent()
                ? "network"
                : network.chart().isPresent()
                        ? "network.chart"
                        : "network.install["
                                + IntStream.range(0, addons.size())
                                        .filter(i -> addons.get(i) == addon)
                                        .findFirst()
                                        .orElseThrow()
                                + "]";
    }

    private static boolean name(String where, String name, Findings findings) {
        boolean good = NameForms.label(name) && name.length() <= LONGEST_NAME;
        if (!good) {
            findings.error(
                    where,
                    Shown.quoted(name) + " is not a name for an add-on",
                    NameForms.LABEL_REMEDY.replace("63", String.valueOf(LONGEST_NAME)));
        }
        return good;
    }

    static void namespace(String where, Addon addon, Findings findings) {
        if (!NameForms.label(addon.namespace())) {
            findings.error(
                    where + ".namespace",
                    Shown.quoted(addon.namespace()) + " is not a namespace",
                    NameForms.LABEL_REMEDY);
        }
    }

    static void timeout(String where, Duration timeout, Findings findings) {
        if (timeout.compareTo(Duration.ofSeconds(1)) < 0 || timeout.toHours() >= 24) {
            findings.error(
                    where + ".timeout",
                    "the timeout is shorter than a second, or a day or longer",
                    "use a time between these, such as 10 minutes");
        }
    }

    private static void manifests(String where, Manifests manifests, Draft draft, Findings findings) {
        timeout(where, manifests.timeout(), findings);
        namespace(where, manifests, findings);
        if (draft.version().filter(v -> !v.atLeast(1, 16)).isPresent()) {
            findings.error(
                    where,
                    "manifests need server-side apply, which Kubernetes has from 1.16 on",
                    "use a later version, or drop the add-on");
        }
        if (!ReadErrors.of(manifests).isEmpty()) {
            findings.manifest(
                    where + ".manifests",
                    ReadErrors.code(manifests),
                    ReadErrors.of(manifests),
                    "the add-on's file, directory, URL or text must have Kubernetes objects, and nothing else");
        }
    }

    private static void helm(Draft draft, boolean needed, Findings findings) {
        var helm = draft.addons().helm();
        if ((needed || helm.isPresent())
                && draft.version().filter(v -> !Charts.arePossible(v)).isPresent()) {
            findings.error(
                    "addons",
                    "kha installs no charts on Kubernetes before 1.20",
                    "use a later version, or give the output of `helm template` as manifests");
        }
        if (needed && helm.isEmpty() && draft.effectiveDownloads().isEmpty()) {
            findings.error(
                    "addons.helm",
                    "the cluster has a chart, but no Helm binary is given",
                    Remedies.of(
                            "download Helm for the masters from https://helm.sh, and name its file: ",
                            findings.edit(Remedy.HELM),
                            draft.version().map(Artifacts::existFor).orElse(true)
                                    ? Remedies.alternative(
                                            "; ", "or let kha download it: ", findings.edit(Remedy.DOWNLOADS))
                                    : Remedies.NONE));
        }
        helm.filter(path -> isArchive(path) || !Architecture.all(path).stream().allMatch(Files::isRegularFile))
                .ifPresent(path -> findings.missing(
                        "addons.helm",
                        Shown.quoted(path.toString()) + (isArchive(path) ? " is an archive" : " is not a file"),
                        "give the path of the helm binary, unpacked from its archive"));
    }

    private static boolean isArchive(Path path) {
        return path.toString().matches("(?is).*\\.(tar\\.gz|tgz|zip)");
    }
}
