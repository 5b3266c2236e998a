package io.kha;

import io.kha.internal.engine.Engine;
import io.kha.internal.operations.RecordedAddresses;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.DaemonThreads;
import io.kha.internal.util.Ip;
import io.kha.transport.Connection;
import io.kha.transport.ForwardingTransport;
import io.kha.transport.Transport;
import io.kha.transport.TransportException;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the hosts of a call, and makes those without a DNS record unreachable. Such a host keeps the address that
 * the cluster has recorded, so that it stays in files, routes and certificates. That address is never dialled, because
 * another machine may have it by now.
 */
final class HostLookup extends ForwardingTransport {
    private final @Nullable Function<String, List<String>> resolver;
    private volatile Predicate<Host> unresolved = _ -> false;

    HostLookup(Transport transport, @Nullable Function<String, List<String>> resolver) {
        super(transport);
        this.resolver = resolver;
    }

    void beginCall() {
        unresolved = _ -> false;
    }

    /** A host of which the cluster has no record either keeps its DNS name in place of an address. */
    Cluster resolved(Cluster cluster, Engine engine) throws InterruptedException {
        var addresses = Resolution.lookUp(cluster, name -> lookUp(name, engine));
        var found = Resolution.with(cluster, addresses);
        var missing = Where.withLeaving(found).stream()
                .filter(HostLookup::lacksAddress)
                .toList();
        var names = missing.stream().map(Host::name).collect(Collectors.toSet());
        unresolved = host -> names.contains(host.name());
        if (missing.isEmpty()) {
            return found;
        }
        addresses.putAll(RecordedAddresses.of(engine, found, missing));
        return Resolution.with(cluster, addresses);
    }

    /** An apply keeps its plan's addresses, but those of the hosts that the plan did without may be from records. */
    void beforeApply(Plan plan, Engine engine) throws InterruptedException {
        var cluster = plan.cluster();
        var optional = new HashSet<>(plan.absent());
        cluster.leaving().forEach(host -> optional.add(host.name()));
        plan.steps().forEach(step -> optional.remove(step.host()));
        var lost = new HashSet<String>();
        for (var host : Where.withLeaving(cluster)) {
            var name = cluster.dnsName(host).filter(_ -> optional.contains(host.name()));
            if (name.isPresent()
                    && lookUp(name.get(), engine).stream().map(Ip::canonical).noneMatch(host.address()::equals)) {
                lost.add(host.name());
            }
        }
        unresolved = host -> lost.contains(host.name());
    }

    /** A program's own resolver may depend on the calling thread. */
    private List<String> lookUp(String name, Engine engine) throws InterruptedException {
        var awaited = "the DNS lookup of " + name;
        if (resolver != null) {
            engine.local().before(awaited);
            return resolver.apply(name);
        }
        return engine.local().run(awaited, () -> interruptibly(name));
    }

    private List<String> interruptibly(String name) throws InterruptedException {
        try {
            return DaemonThreads.call("kha-dns", () -> false, () -> resolve(name));
        } catch (IOException _) {
            throw new InterruptedException("looking up " + name);
        }
    }

    private static boolean lacksAddress(Host host) {
        return Ip.isDnsName(host.address());
    }

    /** For a call that may write the addresses of these hosts to others. */
    static Cluster requireAddresses(Cluster cluster, List<Host> hosts) {
        refuse(
                cluster,
                hosts.stream().filter(HostLookup::lacksAddress),
                ", and no host that answers knows its address");
        return cluster;
    }

    void requireRecords(Cluster cluster, Set<String> absent) {
        var needed = cluster.hosts().stream()
                .filter(host ->
                        !absent.contains(host.name()) && !cluster.outForRepair().contains(host));
        refuse(cluster, needed.filter(unresolved), "");
    }

    private static void refuse(Cluster cluster, Stream<Host> hosts, String detail) {
        var problems = hosts.map(host -> Remedy.REACH
                        .of(host)
                        .as("correct the name or its DNS record")
                        .orAfter(", ", "or give the host's address: ", Remedy.HOST_ADDRESS.of(host))
                        .error(
                                ErrorCode.HOST_UNREACHABLE,
                                cluster.wording(),
                                host.name(),
                                failure(host, cluster) + detail))
                .toList();
        if (!problems.isEmpty()) {
            throw KhaException.listing("kha needs the address of each host", problems);
        }
    }

    private static String failure(Host host, Cluster cluster) {
        return "the DNS name " + cluster.dnsName(host).orElse(host.address()) + " does not resolve";
    }

    @Override
    public Connection connect(Host host, Cluster cluster) throws TransportException, InterruptedException {
        if (unresolved.test(host)) {
            var what = Diagnostic.error(host.name(), failure(host, cluster), "")
                    .withDetail(
                            ": ",
                            "if the host is running, correct its DNS record or give its IP address in the definition");
            throw new TransportException(TransportException.Kind.UNREACHABLE, what, null);
        }
        return super.connect(host, cluster);
    }
}
