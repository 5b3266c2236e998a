package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.engine.Engine;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.render.HostsFile;
import io.kha.internal.util.Ip;
import io.kha.step.Seen;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the last address of a host without a DNS record, in the history or else in kha's block of /etc/hosts. */
public final class RecordedAddresses {
    private RecordedAddresses() {}

    /** The addresses by DNS name. One that another host of the definition has by now does not count. */
    public static Map<String, String> of(Engine engine, Cluster cluster, List<Host> missing)
            throws InterruptedException {
        var asked = witnesses(engine, cluster, cluster.masters());
        var witnesses = asked.isEmpty() ? witnesses(engine, cluster, cluster.hosts()) : asked;
        var history = History.merged(witnesses.stream().map(History::on).toList());
        var taken =
                Where.withLeaving(cluster).stream().map(Host::address).collect(Collectors.toCollection(HashSet::new));
        var found = new HashMap<String, String>();
        for (var host : missing) {
            var files = witnesses.stream()
                    .map(seen -> HostsFile.byName(Known.orElse(() -> seen.text(Names.ETC_HOSTS), "")));
            Stream.concat(history.newest().map(History.Entry::addresses).stream(), files)
                    .flatMap(addresses -> Stream.ofNullable(addresses.get(host.name())))
                    .findFirst()
                    .filter(address -> Ip.trouble(address).isEmpty() && taken.add(address))
                    .ifPresent(address -> found.put(host.address(), address));
        }
        return found;
    }

    private static List<Seen> witnesses(Engine engine, Cluster cluster, List<Host> hosts) throws InterruptedException {
        var fleet = engine.read(cluster, hosts, _ -> History.READS);
        return hosts.stream()
                .filter(host -> Known.orElse(() -> Ownership.hasName(host, fleet), false))
                .map(fleet::seen)
                .toList();
    }

    /** What an apply records. /etc/hosts drops a leaving host before its node and its etcd member are gone. */
    static Map<String, String> toRecord(Cluster cluster) {
        return cluster.leaving().stream()
                .filter(host -> cluster.dnsName(host).isPresent() && !Ip.isDnsName(host.address()))
                .collect(Collectors.toMap(Host::name, Host::address));
    }
}
