package io.kha.internal.inventory;

import io.kha.ErrorCode;
import io.kha.internal.releases.Architecture;
import io.kha.step.Inventory;
import io.kha.transport.Content;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Puts the programs of several architectures into one inventory, in the form that {@link Inventory#on} reads. */
final class MixedInventory {
    private MixedInventory() {}

    /**
     * Each architecture gets the others' programs that it lacks. So all hosts have the same paths, and one that would be sent such a program
     * is refused for its ELF header.
     */
    static Inventory of(Map<Architecture, Inventory> each) {
        var releases = new TreeMap<Architecture, String>();
        each.forEach(
                (architecture, its) -> its.release("etcd").ifPresent(release -> releases.put(architecture, release)));
        if (releases.values().stream().distinct().count() > 1) {
            throw ErrorCode.VERSION_SKEW.exception(
                    "the architectures have different releases of etcd, " + releases, "give the same release for all");
        }
        var programs = new TreeMap<String, Content.Local>();
        var machines = new TreeMap<String, String>();
        for (var its : each.values()) {
            its.machines().forEach((name, machine) -> {
                if (!programs.containsKey(name)) {
                    machines.putIfAbsent(name, machine);
                }
            });
            its.programs().forEach(programs::putIfAbsent);
        }
        each.forEach((architecture, its) -> {
            var prefix = "@" + architecture.machine() + " ";
            its.programs().forEach((name, file) -> programs.put(prefix + name, file));
            its.machines().forEach((name, machine) -> machines.put(prefix + name, machine));
        });
        return new Inventory(programs, machines, List.of());
    }

    /** The machine of an archive whose images are all for one. */
    static Optional<String> machine(ImageArchive archive) {
        var machines = archive.names().stream()
                .map(name -> archive.machines().getOrDefault(name, ""))
                .distinct()
                .toList();
        return machines.size() == 1 ? Optional.of(machines.getFirst()).filter(one -> !one.isEmpty()) : Optional.empty();
    }
}
