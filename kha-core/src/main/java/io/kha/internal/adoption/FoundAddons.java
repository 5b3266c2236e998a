package io.kha.internal.adoption;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Dns;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Installed;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.objects.TakenOver;
import io.kha.internal.util.Base64Text;
import io.kha.internal.util.Corefile;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** What a cluster has recorded of the add-ons and the settings of the DNS that kha gave it. */
public final class FoundAddons {
    /** The label of the releases that are kha's. Helm passes it on to later revisions. */
    public static final String OURS = "io.kha/chart";

    /** The revisions of kha's releases that are in force or have not succeeded. */
    public static final Read.Api RELEASES =
            new Read.Api("/api/v1/secrets?labelSelector=" + OURS + ",owner%3Dhelm,status!%3Dsuperseded");

    /** The ConfigMaps in which kha-k8s lists the objects of manifests and the settings of the DNS. */
    public static final Read.Api RECORDS =
            new Read.Api("/api/v1/namespaces/kube-system/configmaps?labelSelector=io.kha%2Frecord");

    /** The Secret in which kha-k8s has a copy of each object that manifests have taken over. */
    private static final Read.Api COPIES = new Read.Api("/api/v1/namespaces/kube-system/secrets/kha-found");

    private static final Read.Api DNS = new Read.Api("/apis/apps/v1/namespaces/kube-system/deployments/coredns");
    private static final Read.Api COREFILE = new Read.Api("/api/v1/namespaces/kube-system/configmaps/coredns");

    public static final List<Read<?>> READS = List.of(RELEASES, RECORDS, DNS, COREFILE);

    private FoundAddons() {}

    private static Stream<JsonNode> record(Seen api, String name) {
        return Lists.stream(Documents.object(api, RECORDS).path("items"))
                .filter(map -> asText(map.at("/metadata/name")).equals("kha-" + name));
    }

    private static Stream<String> lines(Seen api, String name) {
        return record(api, name).flatMap(map -> asText(map.at("/data/lines")).lines());
    }

    public static Stream<Installed> objects(Seen api) {
        return Installed.of(lines(api, Installed.RECORD).toList()).values().stream();
    }

    /** Whether an object of manifests was there before kha. */
    public static boolean isTakenOver(JsonNode live, Seen api) {
        var recorded = record(api, "manifests").map(map -> asText(map.at("/metadata/creationTimestamp")));
        return Lists.stream(Documents.object(api, COPIES).path("data"))
                .map(copy -> Base64Text.decode(asText(copy)))
                .map(Documents::first)
                .filter(copy -> LiveObjects.uid(copy).equals(LiveObjects.uid(live)))
                .findFirst()
                .map(copy -> !asText(copy.path("chart")).equals("made"))
                .orElseGet(() ->
                        TakenOver.shows(new Doc(live), recorded.findFirst().orElse("")));
    }

    /** The names of the charts and manifests. Asks for releases only if the cluster can have some. */
    public static SortedSet<String> names(Seen api, boolean charts) {
        var names = new TreeSet<>(objects(api).map(Installed::addon).toList());
        if (charts) {
            Documents.object(api, RELEASES)
                    .path("items")
                    .forEach(secret -> names.add(asText(secret.at("/metadata/labels/name"))));
        }
        return names;
    }

    /** The cluster has neither the files of its add-ons nor Helm for this machine, so the definition only keeps them. */
    public static Cluster added(Cluster cluster, Seen api, Consumer<Diagnostic> warnings) {
        var names = names(api, true);
        if (!names.isEmpty()) {
            warnings.accept(Diagnostic.warning(
                            "addons.keep",
                            "kha cannot read back the add-ons that it has installed",
                            "to change one of these add-ons, define it under the same name and remove it from keep (an add-on that is only removed from keep is uninstalled)")
                    .withDetail(", ", "so it neither changes nor removes them")
                    .withDetail(": ", String.join(", ", names)));
        }
        return cluster.with(c -> c.addons(cluster.addons().keep(names.toArray(String[]::new)))
                .dns(_ -> lacksDns(cluster, api) ? Dns.defaults().managed(false) : dns(api)));
    }

    /** Until 1.21, kubeadm could install kube-dns instead. */
    private static boolean lacksDns(Cluster cluster, Seen api) {
        return cluster.binaries().isEmpty()
                && cluster.kubernetes().atLeast(1, 21)
                && Documents.object(api, DNS).isMissingNode();
    }

    /** The present values of the settings that kha has made. */
    private static Dns dns(Seen api) {
        var dns = Dns.defaults();
        var noted = lines(api, "dns").toList();
        var replicas = Documents.object(api, DNS).at("/spec/replicas");
        if (noted.contains("replicas") && replicas.asInt(0) > 0) {
            dns = dns.replicas(replicas.asInt(0));
        }
        var corefile = new Corefile(asText(Documents.object(api, COREFILE).at("/data/Corefile")));
        if (noted.contains("upstream")) {
            dns = dns.upstream(servers(corefile, Corefile.ROOT));
        }
        for (var name : noted) {
            var zone = name.replaceFirst("^zones\\.", "");
            if (!zone.equals(name) && servers(corefile, zone).length > 0) {
                dns = dns.zone(zone, servers(corefile, zone));
            }
        }
        return dns.requests(amounts(api, "requests", noted)).limits(amounts(api, "limits", noted));
    }

    /** Without a file of servers, such as the default /etc/resolv.conf. */
    private static String[] servers(Corefile corefile, String zone) {
        return corefile.servers(zone).stream()
                .filter(server -> !server.startsWith("/"))
                .toArray(String[]::new);
    }

    private static Map<String, String> amounts(Seen api, String kind, List<String> noted) {
        var amounts = new TreeMap<String, String>();
        Lists.stream(Documents.object(api, DNS).at("/spec/template/spec/containers"))
                .filter(container -> asText(container.path("name")).equals("coredns"))
                .flatMap(container -> container.at("/resources/" + kind).properties().stream())
                .filter(amount -> noted.contains(kind + "." + amount.getKey()))
                .forEach(amount -> amounts.put(amount.getKey(), asText(amount.getValue())));
        return amounts;
    }
}
