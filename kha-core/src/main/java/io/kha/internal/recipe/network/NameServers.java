package io.kha.internal.recipe.network;

import inet.ipaddr.IPAddress;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.model.IpFamily;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Shown;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Read;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The name servers that a node's kubelet hands to the cluster's DNS, and the file that has them. */
record NameServers(String file, List<IPAddress> servers) {
    private static final String USUAL = "/etc/resolv.conf";
    static final String OF_RESOLVED = "/run/systemd/resolve/resolv.conf";
    static final Read.Unit RESOLVED = new Read.Unit("systemd-resolved.service");
    private static final Pattern SERVER = Pattern.compile("(?m)^[ \\t]*nameserver[ \\t]+([^\\s%#;]+)");

    /** The kubelet takes no more. */
    private static final int MOST = 3;

    /** Not a read of a file, because it is often a link. */
    private static Read.Command text(String path) {
        return Read.passing("cat", path);
    }

    /** The file that the definition gives a node's kubelet. */
    static Optional<String> given(Host node, Cluster cluster) {
        var settings = cluster.node(node);
        return Optional.ofNullable(settings.kubeletArgs().get("resolv-conf"))
                .or(() -> Optional.ofNullable(settings.kubelet().get("resolvConf"))
                        .map(String::valueOf));
    }

    static List<Read<?>> reads(Host node, Cluster cluster) {
        return given(node, cluster)
                .map(path -> path.startsWith("/") ? List.<Read<?>>of(text(path)) : List.<Read<?>>of())
                .orElse(List.of(RESOLVED, text(USUAL), text(OF_RESOLVED)));
    }

    static NameServers parse(String file, String text) {
        return new NameServers(
                file,
                SERVER.matcher(text)
                        .results()
                        .flatMap(line -> Ip.address(line.group(1)).stream())
                        .distinct()
                        .limit(MOST)
                        .toList());
    }

    /** Empty if they are unknown, as in a file that a step may still bring. */
    static Optional<NameServers> of(Seen node, Cluster cluster) {
        var given = given(node.host(), cluster);
        var file =
                given.orElseGet(() -> hasCoreDns(cluster) && node.get(RESOLVED).isActive() ? OF_RESOLVED : USUAL);
        var defined = cluster.system().files().get(file);
        if (defined != null) {
            return defined.content() instanceof Content.Text || defined.isPrivateCopy()
                    ? Optional.of(parse(file, new String(defined.content().inline(), StandardCharsets.UTF_8)))
                    : Optional.empty();
        }
        return Optional.of(file)
                .filter(path -> path.startsWith("/"))
                .map(path -> node.get(text(path)))
                .filter(answer -> answer.ok() || (answer.exit() == 1 && given.isEmpty()))
                .map(answer -> parse(file, answer.out()));
    }

    /** kubeadm has known of systemd-resolved since the release that brought CoreDNS. */
    private static boolean hasCoreDns(Cluster cluster) {
        return cluster.binaries().isPresent() || Release.of(cluster).hasCoreDns();
    }

    private static boolean loops(IPAddress server, Cluster cluster) {
        return server.isLoopback()
                || server.isZero()
                || server.toCanonicalString().equals(cluster.clusterDns());
    }

    /** CoreDNS ends if it has no server, or finds that it asks itself. kube-dns goes on. */
    private boolean stopCoreDns(Cluster cluster) {
        return hasCoreDns(cluster) && servers.stream().allMatch(server -> loops(server, cluster));
    }

    /** @param server one that the cluster's DNS cannot use; empty if the file has none at all */
    private record Trouble(String file, Optional<IPAddress> server) {
        String what(Cluster cluster) {
            return Shown.plain(file)
                    + server.map(it -> loops(it, cluster)
                                    ? " has the name server " + it
                                            + ", which would make the cluster DNS forward queries to itself"
                                    : " has only name servers that pods cannot reach, such as " + it)
                            .orElse(" has no name server");
        }
    }

    private Optional<Trouble> trouble(Cluster cluster) {
        var families = IpFamily.of(cluster);
        boolean reached = servers.stream()
                .filter(server -> !(server.isIPv6() && server.isLinkLocal()))
                .anyMatch(server -> families.stream().anyMatch(family -> family.isV6() == server.isIPv6()));
        var looping = servers.stream().filter(server -> loops(server, cluster)).findFirst();
        return reached && looping.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Trouble(file, looping.or(() -> servers.stream().findFirst())));
    }

    /** @param awaited whether the plan builds the cluster and waits for its DNS */
    static List<Diagnostic> problems(Fleet fleet, List<Host> nodes, boolean awaited) {
        var cluster = fleet.cluster();
        if (!cluster.dns().upstream().isEmpty()
                || !cluster.binaries().map(Binaries::hasDns).orElse(true)) {
            return List.of();
        }
        var troubles = new LinkedHashMap<Trouble, List<Host>>();
        var stopping = new ArrayList<Host>();
        for (var node : nodes) {
            of(fleet.seen(node), cluster).ifPresent(own -> {
                own.trouble(cluster)
                        .ifPresent(what -> troubles.computeIfAbsent(what, _ -> new ArrayList<>())
                                .add(node));
                if (own.stopCoreDns(cluster)) {
                    stopping.add(node);
                }
            });
        }
        boolean fails = awaited && stopping.size() == Where.nodes(cluster).size();
        var remedy = Remedies.of(
                "give the hosts a name server that pods can reach",
                Release.of(cluster).hasCoreDns()
                        ? Remedies.alternative(
                                ", ",
                                "or name one in ",
                                Remedy.DNS_UPSTREAM,
                                "; at a site without a name server, name a master's address there")
                        : Remedies.NONE);
        return troubles.entrySet().stream()
                .map(trouble -> fails
                        ? Reported.error(
                                fleet,
                                NetworkFits.names(trouble.getValue()),
                                trouble.getKey().what(cluster) + ", so CoreDNS would not start",
                                remedy)
                        : Reported.warning(
                                fleet,
                                NetworkFits.names(trouble.getValue()),
                                trouble.getKey().what(cluster) + ", so pods of the cluster's DNS may fail there",
                                remedy))
                .toList();
    }
}
