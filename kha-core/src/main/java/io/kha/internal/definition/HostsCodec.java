package io.kha.internal.definition;

import io.kha.Host;
import io.kha.internal.definition.HostSettings.Entry;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Reads and writes lists of hosts, in which an item with a {@link HostRange} stands for several.
 *
 * @param list reads and writes single hosts
 */
record HostsCodec(ListCodec<Entry> list) implements Codec<List<Host>> {
    private static final String ADDRESS = "address";
    private static final String NAME = "name";

    /** Enough for the 5,000 nodes that Kubernetes supports, even if each is listed again in a pool. */
    private static final int MOST_ENTRIES = 12_000;

    @Override
    public Optional<List<Host>> read(Value value, String example, ReadContext context) {
        var entries = entries(value, example, context);
        for (var entry : entries.orElse(List.of())) {
            var host = entry.host();
            // An address alone may stand for a host that has its name in another list.
            var word = host.equals(Host.of(host.address())) ? host.address() : host.name();
            if (!entry.ssh().isEmpty()
                    && !context.logins.computeIfAbsent(word, _ -> entry.ssh()).equals(entry.ssh())) {
                context.error(
                        value,
                        Shown.plain(word) + " is listed twice with different SSH settings",
                        "set ssh for this host in one place only");
            }
        }
        return entries.map(all -> all.stream().map(Entry::host).toList());
    }

    private Optional<List<Entry>> entries(Value value, String example, ReadContext context) {
        if (!(value instanceof Value.Items given)) {
            return list.read(value, example, context);
        }
        var items = new ArrayList<Value>();
        boolean whole = true;
        for (var item : given.items()) {
            if (context.totals.exceeded) {
                return Optional.empty();
            }
            var hosts = expanded(item, context);
            if (isTooMany(context)) {
                context.error(
                        item.position(),
                        item.where(),
                        "the definition lists more than " + MOST_ENTRIES + " hosts in all its lists and pools together",
                        "list fewer hosts: Kubernetes supports at most " + HostRange.MOST + " nodes");
                context.totals.exceeded = true;
                context.stop();
                return Optional.empty();
            }
            if (hosts.size() > 1 && items.size() + hosts.size() > HostRange.MOST) {
                context.error(item, "the list has more than " + HostRange.MOST + " hosts", "use shorter ranges");
                whole = false;
                break;
            }
            if (hosts.isEmpty() || (hosts.size() > 1 && !isReadable(hosts.getFirst(), example, context))) {
                whole = false;
                // Keeps the numbers of the items after it.
                items.add(new Value.Scalar(item.where(), item.position(), "unread", false));
            } else {
                items.addAll(hosts);
            }
        }
        // The model's checks count hosts, not items.
        var placed = IntStream.range(0, items.size())
                .mapToObj(i -> context.placed(items.get(i), value.where() + "[" + i + "]"))
                .toList();
        var read = list.read(new Value.Items(value.where(), value.position(), placed), example, context);
        if (!whole) {
            context.markInvalid(value.where());
        }
        return read;
    }

    static boolean isTooMany(ReadContext context) {
        return Math.max(context.totals.addresses, context.totals.names) > MOST_ENTRIES;
    }

    /** Reports a mistake once, and not for each host of a range. */
    private boolean isReadable(Value host, String example, ReadContext context) {
        int before = context.count();
        list.item().read(host, example, context);
        return context.count() == before;
    }

    /** The items that an item stands for; none if its ranges are wrong. */
    static List<Value> expanded(Value item, ReadContext context) {
        if (!(item instanceof Value.Fields host)) {
            return expanded(item, true, context);
        }
        var address = host.fields().get(ADDRESS);
        var name = host.fields().get(NAME);
        if (address == null) {
            return List.of(item);
        }
        var addresses = expanded(address, true, context);
        var names = name == null ? addresses : expanded(name, false, context);
        if (addresses.isEmpty() || names.isEmpty()) {
            return List.of();
        }
        if (addresses.size() != names.size()) {
            context.error(
                    item,
                    "the number of addresses is " + addresses.size() + ", but the number of names is " + names.size(),
                    "give both a range of the same length, such as w[1:3] for 10.0.0.[11:13]");
            return List.of();
        }
        return IntStream.range(0, addresses.size())
                .<Value>mapToObj(i -> {
                    var fields = new LinkedHashMap<>(host.fields());
                    fields.put(ADDRESS, addresses.get(i));
                    fields.replace(NAME, names.get(i));
                    return new Value.Fields(host.where(), host.position(), fields);
                })
                .toList();
    }

    private static List<Value> expanded(Value value, boolean isAddress, ReadContext context) {
        if (!(value instanceof Value.Scalar scalar)) {
            return List.of(value);
        }
        List<String> texts;
        try {
            texts = HostRange.expand(scalar.text());
        } catch (IllegalArgumentException e) {
            context.error(
                    value,
                    Shown.quoted(scalar.text()) + " " + e.getMessage(),
                    "write a range as in 10.0.0.[11:20] or w[01:20].example.org");
            return List.of();
        }
        if (isAddress) {
            context.totals.addresses += texts.size();
        } else {
            context.totals.names += texts.size();
        }
        var bad = texts.stream()
                .filter(text ->
                        isAddress && texts.size() > 1 && Ip.address(text).isEmpty() && !Ip.isDnsName(text))
                .findFirst();
        if (bad.isPresent()) {
            context.error(
                    value,
                    "the range includes " + Shown.quoted(bad.get()) + ", which is neither an address nor a DNS name",
                    "correct the range or the text around it");
            return List.of();
        }
        return texts.stream()
                .<Value>map(text -> new Value.Scalar(scalar.where(), scalar.position(), text, scalar.plain()))
                .toList();
    }

    @Override
    public Object write(List<Host> hosts, String where, SecretReferences references) {
        return list.write(
                hosts.stream()
                        .map(host -> new Entry(host, references.login(host)))
                        .toList(),
                where,
                references);
    }

    @Override
    public Map<String, Object> schema() {
        return list.schema();
    }

    @Override
    public List<Section<?, ?>> sections() {
        return list.sections();
    }
}
