package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Dns;
import io.kha.Wording;
import io.kha.internal.objects.Doc;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Retry;
import io.kha.internal.util.Corefile;
import io.kha.internal.util.Quantities;
import io.kha.internal.util.TextDigest;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.step.Seen;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** How CoreDNS differs from the definition, and from the defaults in the settings that the definition has dropped. */
final class DnsChanges {
    static final String CONFIG = Records.CONFIG_MAPS + "/coredns";
    static final String KUBE_DNS = DnsSpread.DEPLOYMENT.replace("coredns", "kube-dns");
    private static final String CONTAINER = "coredns";
    private static final String STARTED_WITH = "io.kha/corefile";
    private static final String REPLICAS = "replicas";
    private static final String UPSTREAM = "upstream";
    private static final String ZONES = "zones.";

    /** Those of kubeadm and of kha's own manifest. Any other setting is absent by default, which an empty value stands for. */
    private static final Map<String, String> DEFAULTS = Map.of(
            REPLICAS,
            "2",
            "requests.cpu",
            "100m",
            "requests.memory",
            "70Mi",
            "limits.memory",
            "170Mi",
            UPSTREAM,
            "/etc/resolv.conf");

    private final List<String> differences = new ArrayList<>();
    private final List<Diagnostic> obstacles = new ArrayList<>();
    private final Doc spec = Doc.parse("{}");
    private final Doc resources = Doc.parse("{}");
    private final Doc deployment;
    private final Doc container;
    private final Corefile found;
    private Corefile corefile;

    /** @param noted the names of the settings that kha has made before */
    DnsChanges(Cluster cluster, Collection<String> noted, Seen api) {
        var dns = cluster.dns();
        var wanted = settings(dns);
        var forwards = forwards(wanted);
        noted.forEach(name -> wanted.putIfAbsent(name, DEFAULTS.getOrDefault(name, "")));
        deployment = Doc.object(api, DnsSpread.DEPLOYMENT).orElse(Doc.NOTHING);
        container = deployment.at("spec", "template", "spec", "containers").items().stream()
                .filter(each -> each.text("name").equals(CONTAINER))
                .findFirst()
                .orElse(Doc.NOTHING);
        found = new Corefile(Doc.object(api, CONFIG)
                .or(() -> replacement(cluster, api))
                .orElse(Doc.NOTHING)
                .text("data", "Corefile"));
        corefile = found;
        if (!container.has()) {
            if (!dns.equals(Dns.defaults())) {
                obstacle(
                        "dns",
                        absence(api),
                        Remedies.either(KeyEdits.remove("dns from the definition"), "install CoreDNS as kubeadm does"));
            }
            return;
        }
        wanted.forEach(this::set);
        withinLimits();
        restart(forwards);
    }

    /** The settings of a definition, by their names below {@code dns}. */
    static SortedMap<String, String> settings(Dns dns) {
        var settings = new TreeMap<String, String>();
        dns.replicas().ifPresent(pods -> settings.put(REPLICAS, pods.toString()));
        dns.requests().forEach((name, amount) -> settings.put("requests." + name, amount));
        dns.limits().forEach((name, amount) -> settings.put("limits." + name, amount));
        if (!dns.upstream().isEmpty()) {
            settings.put(UPSTREAM, String.join(" ", dns.upstream()));
        }
        dns.zones().forEach((zone, servers) -> settings.put(ZONES + zone, String.join(" ", servers)));
        return settings;
    }

    /** Whether the pods of CoreDNS mount a ConfigMap that is gone. Those that run go on, but no new one starts. */
    static boolean lacksConfig(Seen api) {
        return Doc.object(api, CONFIG).isEmpty()
                && Doc.object(api, DnsSpread.DEPLOYMENT).stream()
                        .flatMap(found -> found.at("spec", "template", "spec", "volumes").items().stream())
                        .anyMatch(volume -> volume.text("configMap", "name").equals("coredns")
                                && !volume.text("configMap", "optional").equals("true"));
    }

    /** The default in place of that ConfigMap. The CoreDNS of releases without server-side apply lacks some of its plugins. */
    static Optional<Doc> replacement(Cluster cluster, Seen api) {
        return ApiRelease.of(cluster).hasServerSideApply() && lacksConfig(api)
                ? Optional.of(Addons.dnsConfig(cluster))
                : Optional.empty();
    }

    static boolean isInCorefile(String setting) {
        return setting.equals(UPSTREAM) || setting.startsWith(ZONES);
    }

    private String absence(Seen api) {
        if (deployment.has()) {
            return "the Deployment kube-system/coredns has no container named coredns";
        }
        return Doc.object(api, KUBE_DNS).isPresent()
                ? "the settings are for CoreDNS, but the cluster runs kube-dns"
                : "the cluster has no Deployment kube-system/coredns to apply the settings to";
    }

    private void set(String name, String value) {
        if (name.equals(REPLICAS)) {
            if (differs(name, deployment.text("spec", REPLICAS), value)) {
                spec.edit().put(REPLICAS, Integer.parseInt(value));
            }
        } else if (isInCorefile(name)) {
            forward(name, name.equals(UPSTREAM) ? Corefile.ROOT : name.substring(ZONES.length()), value);
        } else if (name.matches("(requests|limits)\\..+")) {
            var parts = name.split("\\.", 2);
            var has = container.text("resources", parts[0], parts[1]);
            // The API writes 0.5 as 500m.
            if (!Quantities.amount(has).equals(Quantities.amount(value)) && differs(name, has, value)) {
                resources.edit(parts[0]).put(parts[1], value.isEmpty() ? null : value);
            }
        }
    }

    private void forward(String name, String zone, String servers) {
        var has = String.join(" ", corefile.servers(zone));
        if (has.equals(servers)) {
            return;
        }
        var edit = Retry.after("with `kubectl -n kube-system edit configmap coredns`, then plan again");
        if (!corefile.has(Corefile.ROOT)) {
            obstacle("dns." + name, "the Corefile of CoreDNS has no block .:53", Remedies.of("give it one ", edit));
        } else if (corefile.shares(zone)) {
            obstacle(
                    "dns." + name,
                    "the Corefile of CoreDNS has " + zone
                            + " in one block with other zones or ports, which would change too",
                    Remedies.of("give the zone a separate block ", edit));
        } else if (differs(name, has, servers)) {
            corefile =
                    servers.isEmpty() ? corefile.without(zone) : corefile.forwarding(zone, List.of(servers.split(" ")));
        }
    }

    private boolean differs(String name, String has, String wanted) {
        if (!has.equals(wanted)) {
            differences.add(name + " is " + (has.isEmpty() ? "not set" : has)
                    + (wanted.isEmpty() ? ", but the definition has dropped it" : ", expected " + wanted));
        }
        return !has.equals(wanted);
    }

    /** The API would refuse the Deployment. */
    private void withinLimits() {
        for (var name : List.of("cpu", "memory", "ephemeral-storage")) {
            var request = amount("requests", name);
            var limit = amount("limits", name);
            if (Quantities.exceeds(request, limit)) {
                obstacle(
                        "dns",
                        "the pods of CoreDNS would request " + request + " of " + name + ", above their limit of "
                                + limit,
                        "set both dns.requests and dns.limits for " + name);
            }
        }
    }

    private String amount(String kind, String name) {
        return resources.node().path(kind).has(name)
                ? resources.text(kind, name)
                : container.text("resources", kind, name);
    }

    /** A digest of the settings that are in the Corefile; empty if there are none. */
    private static String forwards(SortedMap<String, String> settings) {
        var lines = settings.entrySet().stream()
                .filter(each -> isInCorefile(each.getKey()))
                .toList();
        return lines.isEmpty() ? "" : digest(lines.toString());
    }

    /** CoreDNS reloads its file only after minutes, and keeps the old one if the new one is wrong. New pods show that it works. */
    private void restart(String forwards) {
        var before = deployment.text("spec", "template", "metadata", "annotations", STARTED_WITH);
        if (forwards.isEmpty()
                ? before.isEmpty()
                : before.startsWith(forwards) && corefile().isEmpty()) {
            return;
        }
        if (corefile().isEmpty() && obstacles.isEmpty()) {
            differences.add("the pods have not been restarted with the Corefile");
        }
        spec.edit("template", "metadata", "annotations")
                .put(STARTED_WITH, forwards.isEmpty() ? null : forwards + "-" + digest(before));
    }

    private static String digest(String text) {
        return TextDigest.of(text).substring(0, 16);
    }

    private void obstacle(String where, String what, Object remedy) {
        obstacles.add(Remedies.of(remedy).to(Diagnostic.error(where, what, ""), Wording.JAVA));
    }

    /** Each difference in words. */
    List<String> differences() {
        return List.copyOf(differences);
    }

    /** Why the changes cannot be made. */
    List<Diagnostic> obstacles() {
        return List.copyOf(obstacles);
    }

    boolean isPaused() {
        return deployment.text("spec", "paused").equals("true");
    }

    /** The new Corefile, if it changes. */
    Optional<String> corefile() {
        return corefile.equals(found) ? Optional.empty() : Optional.of(corefile.text());
    }

    /** The strategic merge patch of the Deployment, if it changes. */
    Optional<String> patch() {
        var all = spec.copy();
        if (!resources.node().isEmpty()) {
            var own = all.edit("template", "spec").putArray("containers").addObject();
            own.put("name", CONTAINER).set("resources", resources.node());
        }
        if (all.has("template")) { // without the label, dns/spread looks at the new pods anew
            all.edit("template", "metadata", "labels").putNull(DnsSpread.LABEL);
        }
        return all.node().isEmpty() ? Optional.empty() : Optional.of("{\"spec\":" + all + "}");
    }
}
