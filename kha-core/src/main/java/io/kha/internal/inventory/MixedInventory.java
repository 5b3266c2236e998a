package io.kha.internal.inventory;

import io.kha.ErrorCode;
import io.kha.internal.releases.Architecture;
import io.kha.internal.step.Inventory.Binaries;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Combines the binaries of several architectures. */
final class MixedInventory {
    private MixedInventory() {}

    /**
     * Each architecture gets the others' binaries that it lacks. So all hosts have the same paths, and one that would be sent such a binary
     * is refused for its ELF header.
     */
    static Binaries of(Map<Architecture, Binaries> each) {
        var releases = new TreeMap<Architecture, String>();
        each.forEach(
                (architecture, its) -> its.etcdRelease().ifPresent(release -> releases.put(architecture, release)));
        if (releases.values().stream().distinct().count() > 1) {
            throw ErrorCode.VERSION_SKEW.exception(
                    "the architectures have different releases of etcd, " + releases, "give the same release for all");
        }
        var byMachine = new TreeMap<String, Binaries>();
        each.forEach((architecture, its) -> byMachine.put(architecture.machine(), its));
        var all = new Binaries(Map.of(), Map.of(), Optional.empty(), byMachine);
        for (var its : each.values()) {
            all = its.plus(all);
        }
        return all;
    }
}
