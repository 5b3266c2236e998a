package io.kha.internal.ansible;

import static io.kha.internal.ansible.InventoryContent.shown;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Pool;
import io.kha.Wording;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The hosts of an inventory in the roles that its groups give them.
 *
 * @param named the groups of the roles that are not guessed
 */
public record InventoryRoles(InventoryContent content, Map<Role, List<String>> named) {
    private static final int LONGEST_NAME = 63;

    public InventoryRoles with(Role role, List<String> groups) {
        var all = new TreeMap<>(named);
        all.put(role, groups);
        return new InventoryRoles(content, all);
    }

    InventoryRoles keeping(Predicate<InventoryHost.Value> kept) {
        var hosts = new IdentityHashMap<InventoryHost, InventoryHost>();
        var groups = new LinkedHashMap<>(content.groups());
        groups.replaceAll((_, members) -> members.stream()
                .map(each -> hosts.computeIfAbsent(each, it -> it.keeping(kept)))
                .toList());
        return new InventoryRoles(new InventoryContent(content.where(), groups, content.variables()), named);
    }

    public List<InventoryHost> masters() {
        return hosts(Role.MASTERS);
    }

    /** Without the masters. */
    public List<InventoryHost> workers() {
        var masters = setOf(masters());
        return hosts(Role.WORKERS).stream()
                .filter(host -> !masters.contains(host))
                .toList();
    }

    public List<InventoryHost> etcd() {
        return hosts(Role.ETCD);
    }

    public boolean mastersRunPods() {
        return workers().size() < hosts(Role.WORKERS).size();
    }

    private List<InventoryHost> hosts(Role role) {
        return groups(role).stream()
                .flatMap(name -> members(name).stream())
                .distinct()
                .toList();
    }

    private List<String> groups(Role role) {
        // A group that was named for masters or workers is no guess for the other.
        var free = filledGroups().stream()
                .filter(name -> role == Role.ETCD
                        || Stream.of(Role.MASTERS, Role.WORKERS)
                                .noneMatch(other ->
                                        named.getOrDefault(other, List.of()).contains(name)))
                .toList();
        return named.getOrDefault(role, role.guess(free).stream().toList());
    }

    private List<InventoryHost> members(String group) {
        return content.groups().getOrDefault(group, List.of());
    }

    private List<String> filledGroups() {
        return content.groups().keySet().stream()
                .filter(name -> !members(name).isEmpty())
                .toList();
    }

    /** A line for each role, with its groups and their hosts. */
    public String summary() {
        return Stream.of(Role.values())
                .map(role -> role
                        + (groups(role).isEmpty()
                                ? ": no group"
                                : " from [" + shown(groups(role)) + "]: " + names(hosts(role)))
                        + "\n")
                .collect(Collectors.joining());
    }

    /** Errors for named groups without hosts, and warnings of doubtful guesses and of hosts without a role. */
    public List<Diagnostic> problems(Wording wording) {
        var problems = new ArrayList<Diagnostic>();
        for (var role : Role.values()) {
            for (var group : groups(role)) {
                if (members(group).isEmpty()) {
                    problems.add(Diagnostic.error(
                                    content.where(),
                                    "no host is in a group " + Shown.quoted(group),
                                    "choose the " + role + " from one of these groups: " + shown(filledGroups()))
                            .withCode(ErrorCode.INVALID_DEFINITION));
                } else if (!named.containsKey(role) && role.isGeneric(group)) {
                    problems.add(Diagnostic.warning(
                                    content.where(),
                                    "kha guessed that the group " + group + " has the " + role,
                                    "check that these are the right hosts; or name the groups: "
                                            + Remedy.INVENTORY_GROUPS.in(wording))
                            .withDetail(
                                    ". ", "The group's name is generic, and its hosts are: " + names(members(group))));
                }
            }
        }
        var placed = setOf(Lists.concat(masters(), workers(), etcd()));
        var without =
                content.hosts().stream().filter(each -> !placed.contains(each)).toList();
        if (!without.isEmpty()) {
            problems.add(Diagnostic.warning(
                            content.where(),
                            "these hosts are in no group of masters, workers or etcd",
                            "if they belong to the cluster, name their groups: " + Remedy.INVENTORY_GROUPS.in(wording))
                    .withDetail(": ", names(without)));
        }
        return problems;
    }

    /** An error if no group gives masters. */
    public List<Diagnostic> lackOfMasters(Wording wording) {
        return masters().isEmpty()
                ? List.of(Diagnostic.error(
                                content.where(),
                                "kha cannot tell which of these groups has the masters",
                                "name the groups: " + Remedy.INVENTORY_GROUPS.in(wording))
                        .withDetail(": ", shown(filledGroups()))
                        .withCode(ErrorCode.INVALID_DEFINITION))
                : List.of();
    }

    /** Names the inventory and its hosts in a definition's error, because the user never wrote {@code workers[1]}. */
    public Diagnostic located(Diagnostic error) {
        var where = error.where() + " for the hosts of " + content.where();
        var what = error.what();
        var lists = Map.of("masters", masters(), "workers", workers(), "etcd.members", etcd());
        for (var list : lists.entrySet()) {
            int i = 0;
            for (var each : list.getValue()) {
                var key = list.getKey() + "[" + i++ + "]";
                var name = Shown.quoted(each.written());
                where = key.equals(error.where()) ? content.where() + ", host " + name : where;
                what = what.replace(key, name).replace(" of " + each.host().name() + ",", " of " + name + ",");
            }
        }
        var hint = error.where().equals("network") ? "; the inventory sets it with " + Kubespray.PODS : "";
        return Diagnostic.error(where, what, error.remedy() + hint).withCode(error.code());
    }

    /** Nodes of one role with the same labels and taints, and the same group within that role, are one pool. */
    public List<Pool> pools() {
        var pools = new ArrayList<Pool>();
        var taken = new HashSet<>(Set.of("masters"));
        for (var role : List.of(masters(), workers())) {
            var members = setOf(role);
            var innermost = new IdentityHashMap<InventoryHost, String>();
            content.groups().forEach((name, hosts) -> {
                if (hosts.size() < role.size() && members.containsAll(hosts) && !name.matches("etcd|ungrouped")) {
                    var pool = poolName(name);
                    hosts.forEach(host -> innermost.put(host, pool));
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

    /** A pool's name must be a label of DNS, which a group's need not. */
    private static String poolName(String group) {
        var name = group.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
        return name.isEmpty() || name.length() > LONGEST_NAME ? "pool" : name;
    }

    /** By identity, because a host's hash takes all its labels. */
    private static Set<InventoryHost> setOf(List<InventoryHost> hosts) {
        var set = Collections.<InventoryHost>newSetFromMap(new IdentityHashMap<>());
        set.addAll(hosts);
        return set;
    }

    private static String names(List<InventoryHost> hosts) {
        return shown(hosts.stream().map(each -> each.host().name()).toList());
    }
}
