package io.kha.internal.definition;

import static io.kha.internal.definition.Overrides.fields;

import io.kha.Host;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Moves the hosts that {@code leaving} names out of the other lists. They may have to stay in the text: Terraform's output lists a machine
 * until it is destroyed, and a range has no gaps.
 */
final class LeavingHosts {
    /** More than a valid definition has of one host. It bounds the work for any other. */
    private static final int MOST_MENTIONS = 16;

    private final List<Value.Fields> documents;
    private final ReadContext context;
    private final ReadContext quiet; // the codec reports wrong ranges, and too many hosts
    private final Map<String, List<Listed>> byWord = new HashMap<>();
    private final IdentityHashMap<Value, List<Value>> expansions = new IdentityHashMap<>();
    private final Set<Value> gone = Collections.newSetFromMap(new IdentityHashMap<>());

    /** A host, and the pool or document whose list has it. */
    private record Listed(Value host, boolean inRange, Value owner, String list) {}

    LeavingHosts(List<Value.Fields> documents, ReadContext context) {
        this.documents = documents;
        this.context = context;
        this.quiet = new ReadContext(Optional.empty(), context.wording, context.purpose, null);
    }

    void move(Value merged) {
        var leaving = items(merged, "leaving");
        if (leaving.isEmpty()) {
            return;
        }
        var lists = new ArrayList<List<Value>>();
        Stream.of("masters", "workers").forEach(key -> lists.add(indexed(merged, key)));
        items(merged, "pools").forEach(pool -> lists.add(indexed(pool, "hosts")));
        field(merged, "etcd").ifPresent(etcd -> lists.add(indexed(etcd, "members")));
        lists.add(indexed(merged, "outForRepair"));
        replace(leaving, entry -> expanded(entry).stream().map(host -> moved(host, merged)));
        lists.forEach(list -> replace(list, item -> expanded(item).stream().filter(host -> !gone.contains(host))));
    }

    /** An item whose hosts all stay as they are stays a range, so that a mistake in it is reported once. */
    private void replace(List<Value> list, Function<Value, Stream<Value>> change) {
        var items = new ArrayList<Value>();
        for (var item : list) {
            var hosts = change.apply(item).toList();
            items.addAll(hosts.equals(expanded(item)) ? List.of(item) : hosts);
        }
        list.clear();
        list.addAll(items);
    }

    private List<Value> indexed(Value owner, String key) {
        var list = items(owner, key);
        for (var item : list) {
            var hosts = expanded(item);
            for (var host : hosts) {
                Stream.of(name(host), address(host))
                        .distinct()
                        .forEach(word -> byWord.computeIfAbsent(word, _ -> new ArrayList<>())
                                .add(new Listed(host, hosts.size() > 1, owner, key)));
            }
        }
        return list;
    }

    private List<Value> expanded(Value item) {
        return expansions.computeIfAbsent(item, _ -> {
            var hosts = HostsCodec.isTooMany(quiet) ? List.<Value>of() : HostsCodec.expanded(item, quiet);
            return hosts.isEmpty() ? List.of(item) : hosts;
        });
    }

    /** The host as the other list has it, with its name and login. */
    private Value moved(Value entry, Value merged) {
        var found = mentions(entry)
                .filter(it -> !it.list.equals("outForRepair") && mayTake(entry, it))
                .filter(it -> (names(entry, it.host) || names(it.host, entry)) && !succeeds(it, entry))
                .findFirst();
        if (found.isEmpty()) {
            return entry;
        }
        var host = found.get().host;
        var all = Stream.concat(mentions(entry), mentions(host))
                .filter(it -> layer(it.host) <= layer(entry) && !succeeds(it, entry))
                .filter(it -> names(it.host, host) || names(it.host, entry))
                .toList();
        all.forEach(it -> gone.add(it.host));
        context.warning(
                entry,
                Shown.quoted(address(host)) + " leaves the cluster, although "
                        + (layer(host) == layer(entry)
                                ? host.where()
                                : host.position().layer()) + " lists it",
                "once the host is gone, delete it from `leaving` and from every other list. If it stays in `leaving`, no new host can join with that name or address;"
                        + " if it stays only in another list, the next apply adds it again");
        var fields = new LinkedHashMap<String, Value>();
        Lists.concat(List.of(entry), all.stream().map(Listed::host).toList())
                .forEach(each -> fields(each).forEach(fields::putIfAbsent));
        fields.putIfAbsent("address", host);
        pool(all, merged).flatMap(pool -> field(pool, "ssh")).ifPresent(ssh -> inherit(ssh, fields));
        return new Value.Fields(entry.where(), entry.position(), fields);
    }

    private Stream<Listed> mentions(Value host) {
        return Stream.of(address(host), name(host))
                .distinct()
                .flatMap(word -> byWord.getOrDefault(word, List.of()).stream().limit(MOST_MENTIONS))
                .filter(it -> !it.host.isEmpty() && !gone.contains(it.host));
    }

    /** A single host that the same file has at that address, or any that a later file has, may be a successor. */
    private boolean mayTake(Value entry, Listed it) {
        boolean byName = entry instanceof Value.Scalar && address(entry).equals(name(it.host));
        return layer(it.host) < layer(entry) || (layer(it.host) == layer(entry) && (it.inRange || byName));
    }

    /** A range of masters or workers defines its hosts, so one at the address of an entry with another name is not that host. */
    private static boolean succeeds(Listed it, Value entry) {
        return it.inRange
                && List.of("masters", "workers").contains(it.list)
                && !Overlay.text(entry, "name").isEmpty()
                && !name(entry).equals(name(it.host));
    }

    private static Optional<Value> pool(List<Listed> mentions, Value merged) {
        var listing = mentions.stream().filter(it -> it.list.equals("hosts")).map(Listed::owner);
        var ofMasters = items(merged, "pools").stream()
                .filter(pool -> Overlay.text(pool, "name").equals("masters"))
                .filter(_ -> mentions.stream().anyMatch(it -> it.list.equals("masters")));
        return Stream.concat(listing, ofMasters).findFirst();
    }

    /** A leaving host is in no pool, but has to be reached as before. */
    private static void inherit(Value shared, Map<String, Value> host) {
        var login = new LinkedHashMap<>(fields(shared));
        if (host.get("port") instanceof Value.Scalar port && !port.text().equals("22")) {
            login.remove("port");
        }
        var own = host.getOrDefault("ssh", new Value.Fields(shared.where(), shared.position(), Map.of()));
        if (own instanceof Value.Fields it) {
            login.putAll(it.fields());
            host.put("ssh", new Value.Fields(it.where(), it.position(), login));
        }
    }

    /** With another name at that address, or another address under that name, the host is a successor. */
    private static boolean names(Value entry, Value host) {
        if (address(entry).isEmpty()) {
            return false;
        }
        return entry instanceof Value.Scalar
                ? List.of(name(host), address(host)).contains(address(entry))
                : address(entry).equals(address(host)) && name(entry).equals(name(host));
    }

    private static String name(Value host) {
        var given = Overlay.text(host, "name");
        return given.isEmpty() ? Host.of(address(host)).name() : given;
    }

    private static String address(Value host) {
        var text = host instanceof Value.Scalar word ? word.text() : Overlay.text(host, "address");
        return Ip.canonical(text.toLowerCase(Locale.ROOT));
    }

    private int layer(Value value) {
        return documents.stream()
                .map(document -> document.position().layer())
                .toList()
                .indexOf(value.position().layer());
    }

    private static Optional<Value> field(Value value, String key) {
        return Optional.ofNullable(fields(value).get(key));
    }

    private static List<Value> items(Value value, String key) {
        return fields(value).get(key) instanceof Value.Items list ? list.items() : new ArrayList<>();
    }
}
