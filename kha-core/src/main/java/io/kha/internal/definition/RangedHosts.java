package io.kha.internal.definition;

import io.kha.internal.util.Ip;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Folds a list of single hosts back into the ranges that a text has. A range shrinks, splits or grows at its end; none is made up. */
final class RangedHosts {
    private static final String ADDRESS = "address";
    private static final String NAME = "name";

    /** A place in an item of the text, whose name may be empty. */
    private record Member(String addresses, String names, int index) {
        Member next() {
            return new Member(addresses, names, index + 1);
        }

        String address() {
            return Ip.canonical(HostRange.part(addresses, index, index));
        }
    }

    private final Map<String, Member> members = new LinkedHashMap<>();
    private final Map<String, String> origins = new HashMap<>();

    RangedHosts(List<Value> items) {
        for (var item : items) {
            var addresses = item instanceof Value.Scalar word ? word.text() : Overlay.text(item, ADDRESS);
            int count = HostRange.expand(addresses).size();
            for (int i = 0; i < count; i++) {
                var member = new Member(addresses, Overlay.text(item, NAME), i);
                members.put(member.address(), member);
            }
        }
    }

    /** The address of a host that is written as a word or as a mapping. */
    static String address(Object host) {
        return String.valueOf(host instanceof Map<?, ?> map ? map.get(ADDRESS) : host);
    }

    /** Whether an item has the address or the name of a host. */
    static boolean covers(Object item, Object host) {
        return HostRange.expand(address(item)).contains(address(host))
                || (item instanceof Map<?, ?> map && Overrides.name(host).equals(map.get(NAME)));
    }

    /** What a folded item has in common with the item of the text from which it comes. */
    Object identity(Object item) {
        return origins.getOrDefault(address(item), address(item));
    }

    /**
     * A host that {@code leaving} names may still stand in the text, although the list that was read lacks it. Puts such hosts into a
     * list, each after its predecessor in the text, if their name or address passes the test.
     */
    List<?> withLeaving(List<?> read, List<?> hosts, Predicate<String> leaves) {
        if (read.size() >= members.size()) {
            return hosts;
        }
        var known = read.stream().map(RangedHosts::address).collect(Collectors.toSet());
        var all = new ArrayList<Object>(hosts);
        var addresses = new ArrayList<>(hosts.stream().map(RangedHosts::address).toList());
        int place = 0;
        for (var member : members.values()) {
            int at = addresses.indexOf(member.address());
            var name = HostRange.part(member.names(), member.index(), member.index());
            if (at >= 0) {
                place = at + 1;
            } else if (!known.contains(member.address()) && (leaves.test(member.address()) || leaves.test(name))) {
                var sibling = read.stream()
                        .filter(it -> members.getOrDefault(address(it), member)
                                .addresses()
                                .equals(member.addresses()))
                        .<Object>map(it -> it)
                        .findFirst();
                all.add(place, as(sibling.orElse(name.isEmpty() ? "" : Map.of(NAME, name)), member, member));
                addresses.add(place++, member.address());
            }
        }
        return all;
    }

    List<Object> folded(List<?> hosts) {
        var items = new ArrayList<Object>();
        int at = 0;
        while (at < hosts.size()) {
            var host = hosts.get(at++);
            var first = members.get(address(host));
            if (first == null || !host.equals(as(host, first, first))) {
                items.add(host);
                continue;
            }
            var last = first;
            while (at < hosts.size() && continues(hosts.get(at), host, last.next())) {
                last = last.next();
                at++;
            }
            var item = as(host, first, last);
            origins.put(address(item), first.addresses());
            items.add(item);
        }
        return items;
    }

    private boolean continues(Object host, Object first, Member next) {
        return members.getOrDefault(next.address(), next).equals(next)
                && host.equals(as(first, next, next))
                && !(first instanceof Map<?, ?> map
                        && map.containsKey(NAME)
                        && next.names().isEmpty());
    }

    /** A host's settings with the addresses and names of these members. */
    private static Object as(Object host, Member first, Member last) {
        var address =
                first.equals(last) ? first.address() : HostRange.part(first.addresses(), first.index(), last.index());
        if (!(host instanceof Map<?, ?> map)) {
            return address;
        }
        var item = new LinkedHashMap<Object, Object>(map);
        item.put(ADDRESS, address);
        if (!first.names().isEmpty()) {
            item.replace(NAME, HostRange.part(first.names(), first.index(), last.index()));
        }
        return item;
    }
}
