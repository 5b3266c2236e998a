package io.kha.internal.definition;

import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Moves the hosts of earlier files to a later file's {@code leaving}. Terraform's output lists a machine until it is destroyed. */
record LeavingHosts(List<Value.Fields> documents, ReadContext context) {
    void move(Value merged) {
        var lists = Stream.of("masters", "workers", "pools.hosts", "etcd.members")
                .flatMap(path -> lists(merged, path))
                .toList();
        lists(merged, "leaving").forEach(leaving -> leaving.replaceAll(entry -> moved(entry, lists)));
    }

    /** The host as the earlier file has it, with its name and login. */
    private Value moved(Value entry, List<List<Value>> lists) {
        var found = new ArrayList<Value>();
        for (var list : lists) {
            list.stream()
                    .filter(host -> layer(host) < layer(entry) && (names(entry, host) || names(host, entry)))
                    .forEach(found::add);
            list.removeAll(found);
        }
        if (found.isEmpty()) {
            return entry;
        }
        var host = found.get(0);
        context.warning(
                entry,
                Shown.quoted(address(host)) + " leaves the cluster, although "
                        + host.position().layer() + " lists it",
                "remove this entry from leaving once the host is gone, because it would keep a new host with that name or address from joining");
        if (entry instanceof Value.Fields own && host instanceof Value.Fields listed) {
            listed.fields().forEach(own.fields()::putIfAbsent);
        }
        return entry instanceof Value.Fields ? entry : host;
    }

    /** With another name at that address, or another address under that name, the host is a successor. */
    private static boolean names(Value entry, Value host) {
        var name = Overlay.text(host, "name");
        if (address(entry).isEmpty()) {
            return false;
        }
        return entry instanceof Value.Scalar
                ? List.of(name, address(host)).contains(address(entry))
                : address(entry).equals(address(host))
                        && Overlay.text(entry, "name").equals(name);
    }

    private static String address(Value host) {
        return host instanceof Value.Scalar word ? word.text() : Overlay.text(host, "address");
    }

    private int layer(Value value) {
        return documents.stream()
                .map(document -> document.position().layer())
                .toList()
                .indexOf(value.position().layer());
    }

    private static Stream<List<Value>> lists(Value value, String path) {
        if (value instanceof Value.Items list) {
            return path.isEmpty()
                    ? Stream.of(list.items())
                    : list.items().stream().flatMap(item -> lists(item, path));
        }
        var keys = path.split("\\.", 2);
        var below = value instanceof Value.Fields mapping ? mapping.fields().get(keys[0]) : null;
        return below == null ? Stream.empty() : lists(below, keys.length > 1 ? keys[1] : "");
    }
}
