package io.kha.internal.recipe.drift;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.state.RunningSettings;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads which etcd members each apiserver names: from its process where kubeadm runs it, and else from its files. */
public final class UsedMembers {
    private static final Pattern SERVERS = Pattern.compile("(?m)^[^#\\n]*?--etcd-servers[=\\t ]([^\\s\"']+)");

    private UsedMembers() {}

    public static List<Read<?>> reads(Scope scope) {
        return Lists.concat(RunningSettings.reads(), new RunningFlags().reads(scope));
    }

    /** None if the master has no apiserver, or was not read. */
    public static List<String> of(Seen master, Fleet fleet) {
        var cluster = fleet.cluster();
        var flags = Known.orElse(
                () -> running(master, fleet).orElseGet(() -> new RunningSettings(master, cluster).apiserver()), "");
        return Matches.of(SERVERS, flags)
                .flatMap(list -> List.of(list.split(",", -1)).stream())
                .map(url -> member(url, master.host(), cluster))
                .toList();
    }

    private static Optional<String> running(Seen master, Fleet fleet) {
        var reads = new RunningFlags().reads(new Scope(master.host(), fleet.cluster(), fleet.inventory()));
        return Lists.only(Read.Command.class, reads).stream()
                .flatMap(processes -> master.get(processes).out().lines())
                .filter(line -> line.startsWith("kube-apiserver\t"))
                .findFirst();
    }

    /** The member's host, or the URL itself if it names none of the definition's. */
    private static String member(String url, Host master, Cluster cluster) {
        var address = Ip.canonical(url.replaceAll("^\\w+://\\[?|]?(:\\d+)?/?$", ""));
        return Ip.isLoopback(address)
                ? master.name()
                : Lists.concat(cluster.etcdMembers(), cluster.leaving()).stream()
                        .filter(host ->
                                host.address().equals(address) || host.name().equals(address))
                        .map(Host::name)
                        .findFirst()
                        .orElse(url);
    }
}
