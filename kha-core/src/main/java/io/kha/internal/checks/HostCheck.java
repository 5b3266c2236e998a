package io.kha.internal.checks;

import inet.ipaddr.IPAddress;
import io.kha.Endpoint;
import io.kha.Host;
import io.kha.internal.model.Draft;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that every host has a valid name, address and port, and is listed once. */
final class HostCheck implements Check {
    private enum Role {
        MASTER,
        WORKER,
        MEMBER,
        LEAVING
    }

    private record Named(Role role, String where, Host host) {}

    @Override
    public void check(Draft draft, Findings findings) {
        if (draft.masters().isEmpty()) {
            findings.error(
                    "masters",
                    "no master is defined",
                    Remedies.of("define one or, better, three: ", findings.edit(Remedy.MASTERS)));
        }
        var all = new ArrayList<Named>();
        add(all, Role.MASTER, "masters", draft.masters());
        add(all, Role.WORKER, "workers", draft.listedWorkers());
        addPools(all, draft);
        if (!draft.etcd().members().isEmpty()) {
            add(all, Role.MEMBER, "etcd.members", draft.etcdMembers());
        }
        add(all, Role.LEAVING, "leaving", draft.leaving());
        all.forEach(n -> single(n, draft, findings));
        edges(all, draft, findings);
        families(all, findings);
        duplicates(all, findings);
    }

    /** Adds the workers that only a pool has. */
    private static void addPools(List<Named> all, Draft draft) {
        var listed = new HashSet<>(Lists.concat(draft.masters(), draft.listedWorkers()));
        var pools = draft.poolHosts();
        for (int i = 0; i < pools.size(); i++) {
            var own = new ArrayList<Named>();
            add(own, Role.WORKER, "pools[" + i + "].hosts", pools.get(i));
            own.stream().filter(named -> listed.add(named.host())).forEach(all::add);
        }
    }

    private static void add(List<Named> all, Role role, String where, List<Host> hosts) {
        int i = 0;
        for (Host host : hosts) {
            all.add(new Named(role, where + "[" + i++ + "]", host));
        }
    }

    private static void single(Named named, Draft draft, Findings findings) {
        Host host = named.host();
        var trouble = Ip.trouble(host.address()).filter(_ -> !Ip.isDnsName(host.address()));
        trouble.ifPresent(t -> findings.error(
                named.where(), Shown.quoted(host.address()) + " " + t, Corrections.host(host, draft, findings)));
        boolean derived = host.name().equals(Host.of(host.address()).name());
        if (!NameForms.node(host.name()) && (trouble.isEmpty() || !derived)) {
            findings.error(
                    named.where(),
                    "name " + Shown.quoted(host.name()) + " cannot be the name of a node",
                    derived
                            ? "give the host a shorter name: " + findings.syntax(Remedy.HOST_NAME)
                            : NameForms.NODE_REMEDY);
        }
        Ip.address(host.address())
                .filter(IPAddress::isLoopback)
                .ifPresent(a -> findings.warning(
                        named.where(), a + " is a loopback address", "use an address that the other hosts can reach"));
        findings.port(named.where() + ".port", host.port());
    }

    /** Finds network and broadcast addresses. The VIP's prefix length tells the network; without one, a /24 is assumed. */
    private static void edges(List<Named> all, Draft draft, Findings findings) {
        var given = Optional.ofNullable(draft.endpoint())
                .flatMap(Endpoint::vip)
                .flatMap(vip -> Ip.interfaceAddress(vip.notation()))
                .map(IPAddress::toPrefixBlock);
        var addresses = new LinkedHashMap<Named, IPAddress>();
        var members = new HashMap<IPAddress, List<Named>>();
        for (Named named : all) {
            Ip.address(named.host().address()).filter(IPAddress::isIPv4).ifPresent(address -> {
                addresses.put(named, address);
                Stream.concat(given.filter(n -> n.contains(address)).stream(), Stream.of(address.toPrefixBlock(24)))
                        .forEach(network -> members.computeIfAbsent(network, _ -> new ArrayList<>())
                                .add(named));
            });
        }
        for (var entry : addresses.entrySet()) {
            var named = entry.getKey();
            var address = entry.getValue();
            var known = given.filter(n -> n.contains(address));
            var network = known.orElse(address.toPrefixBlock(24));
            if (!EndpointCheck.isEdge(address, network, network.getNetworkPrefixLength())) {
                continue;
            }
            var other = members.getOrDefault(network, List.of()).stream()
                    .filter(n -> !n.host().address().equals(named.host().address()))
                    .findFirst();
            if (other.isEmpty()) {
                continue;
            }
            var what = address + " cannot be a host address in " + network + ", the network of "
                    + Shown.plain(other.get().host().name());
            if (known.isPresent()) {
                findings.error(named.where(), what, "use the host's own address");
            } else {
                findings.warning(named.where(), what, "use the host's own address, unless the network is larger");
            }
        }
    }

    private static void families(List<Named> all, Findings findings) {
        IPAddress first = null;
        for (Named named : all) {
            var address = Ip.address(named.host().address());
            if (first == null) {
                first = address.orElse(null);
            } else if (address.isPresent() && address.get().isIPv4() != first.isIPv4()) {
                findings.error(
                        named.where(),
                        address.get() + " is not of the same IP family as " + first,
                        "use IPv4 for all hosts, or IPv6 for all");
            }
        }
    }

    private static void duplicates(List<Named> all, Findings findings) {
        Map<String, Named> names = new HashMap<>();
        Map<String, Named> addresses = new HashMap<>();
        for (Named named : all) {
            Named sameName = names.putIfAbsent(named.host().name(), named);
            Named sameAddress = addresses.putIfAbsent(named.host().address(), named);
            if (named.role() == Role.LEAVING
                    && sameName != null
                    && sameName.where().startsWith("pools")) {
                findings.error(
                        named.where(),
                        Shown.plain(named.host().name())
                                + " is listed in `leaving` for removal from the cluster, but is still in "
                                + sameName.where(),
                        KeyEdits.remove("the host from its pool too", sameName.where())
                                .byHandIf(!sameName.equals(sameAddress)));
            } else if (sameAddress != null && named.role() == Role.LEAVING && sameAddress.role() != Role.LEAVING) {
                findings.error(
                        named.where(),
                        Shown.plain(named.host().address()) + " is also the address of " + sameAddress.where(),
                        leave(sameAddress, findings)
                                .or("a new host at an old address needs no entry in `leaving`, so delete this one"));
            } else if (sameName != null && named.role() == Role.LEAVING && sameName.role() != Role.LEAVING) {
                findings.error(
                        named.where(),
                        Shown.plain(named.host().name()) + " is also the name of " + sameName.where(),
                        leave(sameName, findings).or("if that is a new host, give it a name of its own"));
            } else if (sameAddress != null && sameAddress.host().equals(named.host())) {
                duplicate(sameAddress, named, findings);
            } else if (sameAddress != null) {
                findings.error(
                        named.where(),
                        Shown.plain(named.host().address()) + " is also the address of " + sameAddress.where(),
                        "give each host its own address; repeat a host only with the same name and port");
            } else if (sameName != null) {
                findings.error(
                        named.where(),
                        Shown.plain(named.host().name()) + " is also the name of " + sameName.where(),
                        "give each host its own name");
            }
        }
    }

    private static Remedies leave(Named listed, Findings findings) {
        var host = listed.host();
        return Remedies.of("to remove that host, delete " + listed.where() + " and write this entry as "
                + findings.syntax(Remedy.HOST, Shown.plain(host.name()), Shown.plain(host.address())));
    }

    private static void duplicate(Named first, Named second, Findings findings) {
        if (first.role() == second.role()) {
            findings.error(
                    second.where(),
                    Shown.plain(second.host().name()) + " is listed twice",
                    KeyEdits.remove("").as("list every host once"));
        } else if (second.role() == Role.WORKER) {
            findings.error(
                    second.where(),
                    Shown.plain(second.host().name()) + " is also a master",
                    KeyEdits.remove("")
                            .as("list the host only under masters. To run ordinary pods on the masters, set "
                                    + findings.syntax(Remedy.MASTERS_RUN_PODS)));
        }
    }
}
