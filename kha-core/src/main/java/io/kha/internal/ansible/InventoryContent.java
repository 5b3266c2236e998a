package io.kha.internal.ansible;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Wording;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What an inventory says, before its hosts have roles.
 *
 * @param groups every group with its hosts, parents first
 * @param variables the names of all that apply to a host
 */
public record InventoryContent(String where, Map<String, List<InventoryHost>> groups, Set<String> variables) {
    private static final int MOST_SHOWN = 20;

    /** Reads an inventory, and adds what is wrong with it to the problems. */
    public static InventoryContent read(Path file, List<Diagnostic> problems) {
        var content = new InventoryContent(file.toString(), new LinkedHashMap<>(), new TreeSet<>());
        try {
            content.fill(InventoryFiles.read(file, problems), problems);
        } catch (Limits.Exceeded e) {
            problems.add(Diagnostic.error(
                            content.where,
                            String.valueOf(e.getMessage()),
                            "give kha an inventory with only this cluster's hosts and variables")
                    .withCode(ErrorCode.INVALID_DEFINITION));
        }
        return content;
    }

    public List<InventoryHost> hosts() {
        return groups.getOrDefault(Groups.ALL, List.of());
    }

    private void fill(Groups read, List<Diagnostic> problems) {
        var circles = read.circles();
        if (!circles.isEmpty()) {
            problems.add(Diagnostic.error(
                            where, "these groups contain each other", "remove one of them from the other's children")
                    .withDetail(": ", shown(circles))
                    .withCode(ErrorCode.INVALID_DEFINITION));
            return;
        }
        var hosts = new LinkedHashMap<String, InventoryHost>();
        read.variables(variables).forEach((name, own) -> hosts.put(name, InventoryHost.of(name, own, read.limits)));
        read.ranked()
                .forEach(name -> groups.put(
                        name,
                        read.members(List.of(name)).stream().map(hosts::get).toList()));
        if (hosts.isEmpty() && problems.stream().noneMatch(Diagnostic::isError)) {
            problems.add(Diagnostic.error(where, "the inventory has no host", "name the file that lists the hosts")
                    .withCode(ErrorCode.INVALID_DEFINITION));
        }
        var unreadable = new TreeMap<String, Set<String>>();
        hosts().forEach(each -> each.unreadable()
                .forEach(name -> unreadable
                        .computeIfAbsent(name, _ -> new TreeSet<>())
                        .add(each.host().name())));
        unreadable.forEach((name, names) -> problems.add(Diagnostic.warning(
                        where,
                        name + " is not imported",
                        "write a literal value in the inventory; or add the setting to the definition")
                .withDetail(
                        ". ",
                        "Its value is a template, is encrypted, or has an unexpected format for " + shown(names))));
        var empty = groups.keySet().stream()
                .filter(name -> groups.getOrDefault(name, List.of()).isEmpty()
                        && !read.group(name).inline.isEmpty())
                .toList();
        if (!empty.isEmpty()) {
            problems.add(Diagnostic.warning(
                            where, "these groups have variables, but no host", "check how their names are spelled")
                    .withDetail(": ", shown(empty)));
        }
    }

    /** Warns of all variables but these and those of {@link InventoryHost}. */
    public List<Diagnostic> notTaken(Collection<String> taken, Wording wording) {
        return variables.stream()
                .filter(name -> !InventoryHost.TAKEN.contains(name) && !taken.contains(name))
                .collect(Collectors.groupingBy(name -> name.startsWith("ansible_"), TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(ofLogin -> Diagnostic.warning(
                                where,
                                "kha does not import these variables",
                                ofLogin.getKey()
                                        ? Remedy.PASSWORDS_AND_JUMPS.in(wording) + ", if you need them"
                                        : "add the settings that the cluster needs to its definition")
                        .withDetail(": ", shown(ofLogin.getValue())))
                .toList();
    }

    static String shown(Collection<String> names) {
        return Lists.first(MOST_SHOWN, names.stream().map(Shown::plain).toList());
    }
}
