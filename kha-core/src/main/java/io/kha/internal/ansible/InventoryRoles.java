package io.kha.internal.ansible;

import io.kha.Pool;
import io.kha.Problem;
import io.kha.Wording;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The hosts of an inventory in the roles that its groups give them.
 *
 * @param workers without the masters
 * @param groups every group with its hosts
 */
public record InventoryRoles(
        Map<String, List<InventoryHost>> groups,
        List<InventoryHost> masters,
        List<InventoryHost> workers,
        List<InventoryHost> etcd,
        boolean mastersRunPods,
        List<Pool> pools) {

    /** The names of kubespray, today's and earlier ones, come first. */
    private static final List<String> MASTERS = List.of(
            "kube_control_plane",
            "kube-master",
            "kube_master",
            "control_plane",
            "controlplane",
            "master_nodes",
            "masters",
            "master",
            "servers",
            "server");

    private static final List<String> WORKERS = List.of(
            "kube_node",
            "kube-node",
            "kube_nodes",
            "kube_workers",
            "worker_nodes",
            "workers",
            "worker",
            "agents",
            "agent",
            "nodes",
            "node");
    private static final int MOST_SHOWN = 20;

    /** Reads an inventory, and adds what is wrong with it or not taken to the problems. */
    public static InventoryRoles read(Path file, List<Problem> problems, Wording wording) {
        var read = InventoryFiles.read(file, problems);
        var where = file.toString();
        if (!read.circles().isEmpty()) {
            problems.add(Problem.error(
                    where,
                    "these groups contain each other: " + shown(read.circles()),
                    "remove one of them from the other's children"));
            return new InventoryRoles(Map.of(), List.of(), List.of(), List.of(), false, List.of());
        }
        var hosts = new LinkedHashMap<String, InventoryHost>();
        var others = new TreeSet<String>();
        read.variables().forEach((name, variables) -> {
            hosts.put(name, InventoryHost.of(name, variables));
            others.addAll(variables.keySet());
        });
        var groups = new LinkedHashMap<String, List<InventoryHost>>();
        read.ranked()
                .forEach(name -> groups.put(
                        name,
                        read.members(List.of(name)).stream().map(hosts::get).toList()));
        var masters = first(groups, MASTERS);
        var nodes = first(groups, WORKERS);
        var workers = nodes.stream().filter(host -> !masters.contains(host)).toList();
        var roles = new InventoryRoles(
                groups,
                masters,
                workers,
                first(groups, List.of("etcd")),
                workers.size() < nodes.size(),
                pools(groups, masters, workers));
        roles.check(where, problems);
        var empty = groups.keySet().stream()
                .filter(name -> groups.getOrDefault(name, List.of()).isEmpty()
                        && !read.group(name).inline.isEmpty())
                .toList();
        if (!empty.isEmpty()) {
            problems.add(Problem.warning(
                    where,
                    "these groups have variables, but no host: " + shown(empty),
                    "check how their names are spelled"));
        }
        others.removeAll(InventoryHost.TAKEN);
        others.stream()
                .collect(Collectors.groupingBy(name -> name.startsWith("ansible_"), TreeMap::new, Collectors.toList()))
                .forEach((login, names) -> problems.add(Problem.warning(
                        where,
                        "kha does not take these variables: " + shown(names),
                        login
                                ? Remedy.PASSWORDS_AND_JUMPS.in(wording) + ", if you need them"
                                : "put what the cluster needs of them into its definition")));
        return roles;
    }

    private static List<InventoryHost> first(Map<String, List<InventoryHost>> groups, List<String> names) {
        return names.stream()
                .map(name -> groups.getOrDefault(name, List.of()))
                .filter(hosts -> !hosts.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private void check(String where, List<Problem> problems) {
        var all = groups.getOrDefault(Groups.ALL, List.of());
        var unreadable = new TreeMap<String, Set<String>>();
        all.forEach(each -> each.unreadable().forEach(name -> unreadable
                .computeIfAbsent(name, any -> new TreeSet<>())
                .add(each.host().name())));
        unreadable.forEach((name, hosts) -> problems.add(Problem.warning(
                where,
                name
                        + " is not taken, because it is a template, is encrypted, or has another form than Ansible or kubespray expect, for "
                        + shown(hosts),
                "write the value itself")));
        var placed = new HashSet<>(Lists.concat(masters, workers, etcd));
        var without = all.stream()
                .filter(each -> !placed.contains(each))
                .map(each -> each.host().name())
                .toList();
        if (all.isEmpty() && problems.stream().noneMatch(problem -> problem.severity() == Problem.Severity.ERROR)) {
            problems.add(Problem.error(where, "the inventory has no host", "name the file that lists the hosts"));
        } else if (!without.isEmpty()) {
            problems.add(
                    Problem.warning(
                            where,
                            "these hosts are in no group of masters, workers or etcd: " + shown(without),
                            "put them into kube_control_plane or kube_node if they belong to the cluster, or take them by group(name)"));
        }
    }

    /** Nodes of one role with the same labels and taints, and the same group within that role, are one pool. */
    private static List<Pool> pools(
            Map<String, List<InventoryHost>> groups, List<InventoryHost> masters, List<InventoryHost> workers) {
        var pools = new ArrayList<Pool>();
        var taken = new HashSet<>(Set.of("masters"));
        for (var role : List.of(masters, workers)) {
            var members = new HashSet<>(role);
            var innermost = new HashMap<InventoryHost, String>();
            groups.forEach((name, hosts) -> {
                if (hosts.size() < role.size() && members.containsAll(hosts) && !name.matches("etcd|ungrouped")) {
                    hosts.forEach(host ->
                            innermost.put(host, name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-")));
                }
            });
            role.stream()
                    .filter(each -> innermost.containsKey(each)
                            || !each.labels().isEmpty()
                            || !each.taints().isEmpty())
                    .collect(Collectors.groupingBy(
                            each -> Pool.named(innermost.getOrDefault(each, "pool"))
                                    .labels(each.labels())
                                    .taints(each.taints().toArray(String[]::new)),
                            LinkedHashMap::new,
                            Collectors.mapping(InventoryHost::host, Collectors.toList())))
                    .forEach((like, hosts) -> {
                        var name = like.name();
                        for (int i = 2; !taken.add(name); i++) {
                            name = like.name() + "-" + i;
                        }
                        pools.add(Pool.named(name)
                                .hosts(hosts)
                                .labels(like.labels())
                                .taints(like.taints()));
                    });
        }
        return List.copyOf(pools);
    }

    private static String shown(Collection<String> names) {
        return names.stream().limit(MOST_SHOWN).map(Shown::plain).collect(Collectors.joining(", "))
                + (names.size() > MOST_SHOWN ? " and " + (names.size() - MOST_SHOWN) + " more" : "");
    }
}
