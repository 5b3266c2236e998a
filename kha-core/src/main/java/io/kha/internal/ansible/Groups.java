package io.kha.internal.ansible;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.Node;

/** The groups, hosts and variables of an inventory, while its files are read and afterwards. Not thread-safe. */
final class Groups {
    static final String ALL = "all";

    /** The variables of a host or a group: those in the inventory's file, and those in the folders beside it. */
    static class Variables {
        final Map<String, Node> inline = new LinkedHashMap<>();
        final Map<String, Node> beside = new LinkedHashMap<>();
    }

    static final class Group extends Variables {
        final Set<String> hosts = new LinkedHashSet<>();
        final Set<String> children = new LinkedHashSet<>();
    }

    final Map<String, Group> groups = new LinkedHashMap<>(Map.of(ALL, new Group()));
    final Map<String, Variables> hosts = new LinkedHashMap<>();

    Group group(String name) {
        return groups.computeIfAbsent(name, any -> new Group());
    }

    Variables host(String name) {
        return hosts.computeIfAbsent(name, any -> new Variables());
    }

    /** The hosts of these groups and of all below them, in the inventory's order. */
    Set<String> members(Collection<String> names) {
        if (names.contains(ALL)) {
            return hosts.keySet();
        }
        var members = new LinkedHashSet<String>();
        below(names).forEach(name -> members.addAll(group(name).hosts));
        return members;
    }

    /** These groups, as far as they exist, and all below them. */
    Set<String> below(Collection<String> names) {
        var found = new LinkedHashSet<String>();
        var open = new ArrayDeque<>(names);
        while (!open.isEmpty()) {
            var name = open.remove();
            if (groups.containsKey(name) && found.add(name)) {
                open.addAll(group(name).children);
            }
        }
        return found;
    }

    /** The groups that contain themselves. */
    List<String> circles() {
        return groups.keySet().stream()
                .filter(name -> below(group(name).children).contains(name))
                .toList();
    }

    /** The groups in the order in which their variables replace each other: parents before children, and then by name. Needs no circles. */
    List<String> ranked() {
        var depths = new HashMap<String, Integer>();
        groups.keySet().forEach(name -> deepen(name, name.equals(ALL) ? 0 : 1, depths));
        return groups.keySet().stream()
                .sorted(Comparator.<String, Integer>comparing(name -> depths.getOrDefault(name, 0))
                        .thenComparing(name -> name))
                .toList();
    }

    private void deepen(String name, int depth, Map<String, Integer> depths) {
        if (depths.getOrDefault(name, -1) < depth) {
            depths.put(name, depth);
            group(name).children.forEach(child -> deepen(child, depth + 1, depths));
        }
    }

    /** The variables of each host, by Ansible's rules of precedence. */
    Map<String, Map<String, Node>> variables() {
        var all = new LinkedHashMap<String, Map<String, Node>>();
        hosts.keySet().forEach(host -> all.put(host, new HashMap<>()));
        var ranked = ranked();
        for (boolean inline : List.of(true, false)) {
            for (var name : ranked) {
                var own = inline ? group(name).inline : group(name).beside;
                members(List.of(name)).stream()
                        .flatMap(host -> Stream.ofNullable(all.get(host)))
                        .forEach(each -> each.putAll(own));
            }
        }
        all.forEach((name, variables) -> {
            variables.putAll(host(name).inline);
            variables.putAll(host(name).beside);
        });
        return all;
    }
}
