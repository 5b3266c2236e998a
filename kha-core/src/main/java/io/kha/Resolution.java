package io.kha;

import io.kha.internal.checks.Validation;
import io.kha.internal.definition.Sources;
import io.kha.internal.model.Draft;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Replaces the DNS names of a cluster's hosts by addresses, which are all that steps and checks ever see. */
final class Resolution {
    interface Resolver {
        List<String> apply(String name) throws InterruptedException;
    }

    private Resolution() {}

    /**
     * Looks each name up once, and returns the addresses of those that resolve.
     *
     * @throws InvalidClusterException if a name resolves to no usable address
     */
    static Map<String, String> lookUp(Cluster cluster, Resolver resolver) throws InterruptedException {
        var addresses = new HashMap<String, String>();
        var problems = new ArrayList<Diagnostic>();
        for (var host : named(Objects.requireNonNull(cluster, "cluster"))) {
            var answers = resolver.apply(host.address()).stream()
                    .map(Ip::canonical)
                    .distinct()
                    .toList();
            if (answers.isEmpty()) { // which is also how an unreachable DNS server looks
                continue;
            }
            boolean six = cluster.clusterDns().contains(":");
            var usable = answers.stream()
                    .filter(answer -> answer.contains(":") == six)
                    .toList();
            trouble(answers, usable, six ? "IPv6" : "IPv4")
                    .ifPresentOrElse(
                            what -> problems.add(Diagnostic.error(
                                    host.name(),
                                    host.address() + " " + what,
                                    "correct the name or its DNS record, or give the host's address: "
                                            + Remedy.HOST_ADDRESS.in(cluster, host))),
                            () -> addresses.put(host.address(), usable.getFirst()));
        }
        InvalidClusterException.throwIfInvalid(title(cluster.draft, true), problems);
        return addresses;
    }

    /**
     * The same for the one master through which a cluster is adopted. The cluster's family is not known yet, and any address reaches the host.
     *
     * @throws KhaException if the name has no address
     */
    static Cluster entry(Cluster entry, Function<String, List<String>> resolver) {
        var master = entry.masters().getFirst();
        if (!Ip.isDnsName(master.address())) {
            return entry;
        }
        var address = resolver.apply(master.address()).stream()
                .map(Ip::canonical)
                .filter(answer -> Ip.trouble(answer).isEmpty())
                .min(Comparator.comparing(answer -> answer.contains(":")))
                .orElseThrow(() -> ErrorCode.HOST_UNREACHABLE.exception(
                        master.address() + " does not resolve to the address of a host",
                        "correct the name or its DNS record, or give the master's address"));
        var resolved = new Host(master.name(), address, master.port());
        return new Cluster(
                entry.draft.withHosts(_ -> resolved),
                List.of(),
                Map.of(address, master.address()),
                entry.wording(),
                Sources.NONE);
    }

    private static Optional<String> trouble(List<String> answers, List<String> usable, String family) {
        var resolves = "resolves to " + Shown.plain(String.join(", ", usable.isEmpty() ? answers : usable));
        if (usable.size() != 1) {
            return Optional.of(resolves + ", but a host of this cluster needs exactly one " + family + " address");
        }
        // Debian gives a machine's own name the address 127.0.1.1.
        return Ip.trouble(usable.getFirst())
                .or(() -> Ip.address(usable.getFirst())
                        .filter(ip -> ip.isLoopback())
                        .map(_ -> "is a loopback address"))
                .map(what -> resolves + ", which " + what);
    }

    /**
     * Uses the addresses that a plan has recorded for the names.
     *
     * @throws KhaException if it has none for a name
     */
    static Cluster recorded(Cluster cluster, Map<String, String> addresses) {
        for (var host : named(cluster)) {
            var address = addresses.getOrDefault(host.address(), "");
            if (Ip.address(address).isEmpty() && !address.equals(host.address())) {
                throw Remedies.either("use the cluster that it was made for", Remedy.PLAN.as("plan again"))
                        .exception(
                                ErrorCode.OTHER_DEFINITION,
                                Wording.JAVA,
                                "the plan has no address for " + host.address());
            }
        }
        return with(cluster, addresses);
    }

    /** The addresses that the names of a resolved cluster had, in the order of its hosts. */
    static Map<String, String> addresses(Cluster cluster) {
        var addresses = new LinkedHashMap<String, String>();
        withLeaving(cluster)
                .forEach(host -> cluster.dnsName(host).ifPresent(name -> addresses.put(name, host.address())));
        return addresses;
    }

    /** A name without an address stays. */
    static Cluster with(Cluster cluster, Map<String, String> addresses) {
        var named = named(cluster);
        if (named.isEmpty()) {
            return cluster;
        }
        var resolved = new HashMap<Host, Host>();
        var names = new HashMap<String, String>();
        for (var host : named) {
            var address = Ip.canonical(addresses.getOrDefault(host.address(), host.address()));
            resolved.put(host, new Host(host.name(), address, host.port()));
            // Members of etcd may refer to a host by its DNS name alone.
            resolved.putIfAbsent(Host.of(host.address()), resolved.get(host));
            names.put(address, host.address());
        }
        UnaryOperator<Host> change = host -> resolved.getOrDefault(host, host);
        var checked = checked(cluster.draft.withHosts(change), names, cluster.wording());
        return new Cluster(checked.draft, checked.warnings(), names, cluster.wording(), cluster.sources);
    }

    /** Makes a cluster of settings that pass the checks, before or after its DNS names are resolved. */
    static Cluster checked(Draft draft, Map<String, String> dnsNames, Wording wording) {
        var problems = Validation.of(draft, Instant.now(), wording);
        InvalidClusterException.throwIfInvalid(title(draft, !dnsNames.isEmpty()), problems);
        return new Cluster(draft, problems, dnsNames, wording, Sources.NONE.afterChange());
    }

    private static String title(Draft draft, boolean resolved) {
        return "cluster \"" + Shown.plain(draft.name()) + (resolved ? "\" with the addresses of its DNS names" : "\"");
    }

    private static List<Host> named(Cluster cluster) {
        return withLeaving(cluster).stream()
                .filter(host ->
                        Ip.isDnsName(host.address()) && cluster.dnsName(host).isEmpty())
                .toList();
    }

    private static List<Host> withLeaving(Cluster cluster) {
        return Lists.concat(cluster.hosts(), cluster.leaving());
    }
}
