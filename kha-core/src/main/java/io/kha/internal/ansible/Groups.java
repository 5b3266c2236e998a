package io.kha.internal.ansible;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.Node;

/** The groups, hosts and variables of an inventory, while its files are read and afterwards. Not thread-safe. */
final class Groups {
    static final String ALL = "all";
    static final String UNGROUPED = "ungrouped";
    private static final String PRIORITY = "ansible_group_priority";
    private static final int DEEPEST = 100;

    /** The variables of a host or a group: those in the inventory's file, and those in the folders beside it. */
    static class Variables {
        final Map<String, Node> inline = new LinkedHashMap<>();
        final Map<String, Node> beside = new LinkedHashMap<>();
    }

    static final class Group extends Variables {
        final Set<String> hosts = new LinkedHashSet<>();
        final Set<String> children = new LinkedHashSet<>();

        int priority() {
            return Optional.ofNullable(inline.get(PRIORITY))
                    .flatMap(Nodes::text)
                    .filter(text -> text.matches("[-+]?[0-9]{1,9}"))
                    .map(Integer::valueOf)
                    .orElse(1);
        }
    }

    final Limits limits = new Limits();
    final Map<String, Group> groups = new LinkedHashMap<>(Map.of(ALL, new Group()));
    final Map<String, Variables> hosts = new LinkedHashMap<>();

    Group group(String name) {
        limits.groups.add(groups.containsKey(name) ? 0 : 1);
        return groups.computeIfAbsent(name, _ -> new Group());
    }

    Variables host(String name) {
        limits.hosts.add(hosts.containsKey(name) ? 0 : 1);
        return hosts.computeIfAbsent(name, _ -> new Variables());
    }

    /** Leaves just those hosts in {@code ungrouped} that no other group has, wherever they were written. */
    void settleUngrouped() {
        var ungrouped = group(UNGROUPED).hosts;
        ungrouped.addAll(hosts.keySet());
        groups.forEach((name, group) -> {
            if (!name.equals(ALL) && !name.equals(UNGROUPED)) {
                ungrouped.removeAll(group.hosts);
            }
        });
    }

    /** The hosts of these groups and of all below them, in the inventory's order. */
    Set<String> members(Collection<String> names) {
        if (names.contains(ALL)) {
            return hosts.keySet();
        }
        var members = new LinkedHashSet<String>();
        for (var name : below(names)) {
            limits.entries.add(group(name).hosts.size());
            members.addAll(group(name).hosts);
        }
        return members;
    }

    /** These groups, as far as they exist, and all below them. */
    Set<String> below(Collection<String> names) {
        var found = new LinkedHashSet<String>();
        var open = new ArrayDeque<>(names);
        while (!open.isEmpty()) {
            var name = open.remove();
            limits.entries.add(1);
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

    /** The groups in the order in which their variables replace each other: parents before children, then by priority and name. Needs no circles. */
    List<String> ranked() {
        var depths = new HashMap<String, Integer>();
        groups.keySet().forEach(name -> deepen(name, name.equals(ALL) ? 0 : 1, depths));
        return groups.keySet().stream()
                .sorted(Comparator.<String, Integer>comparing(name -> depths.getOrDefault(name, 0))
                        .thenComparingInt(name -> group(name).priority())
                        .thenComparing(name -> name))
                .toList();
    }

    private void deepen(String name, int depth, Map<String, Integer> depths) {
        limits.entries.add(1);
        if (depth > DEEPEST) {
            throw new Limits.Exceeded("groups are nested more than " + DEEPEST + " levels deep");
        }
        if (depths.getOrDefault(name, -1) < depth) {
            depths.put(name, depth);
            group(name).children.forEach(child -> deepen(child, depth + 1, depths));
        }
    }

    /** The variables that kha reads of each host, by Ansible's rules of precedence. Adds the names of all, read or not, to a set. */
    Map<String, Map<String, Node>> variables(Set<String> names) {
        var all = new LinkedHashMap<String, Map<String, Node>>();
        hosts.keySet().forEach(host -> all.put(host, new HashMap<>()));
        var ranked = ranked();
        for (boolean inline : List.of(true, false)) {
            for (var name : ranked) {
                var own = inline ? group(name).inline : group(name).beside;
                var members = own.isEmpty() ? Set.<String>of() : members(List.of(name));
                var known = members.isEmpty() ? Map.<String, Node>of() : known(own, names);
                members.stream()
                        .flatMap(host -> Stream.ofNullable(all.get(host)))
                        .forEach(each -> each.putAll(known));
            }
        }
        all.forEach((name, variables) -> {
            variables.putAll(known(host(name).inline, names));
            variables.putAll(known(host(name).beside, names));
        });
        names.remove(PRIORITY);
        return all;
    }

    private static Map<String, Node> known(Map<String, Node> variables, Set<String> names) {
        names.addAll(variables.keySet());
        var known = new LinkedHashMap<>(variables);
        known.keySet().removeIf(name -> !InventoryHost.TAKEN.contains(name) && !Kubespray.VARIABLES.contains(name));
        return known;
    }
}
