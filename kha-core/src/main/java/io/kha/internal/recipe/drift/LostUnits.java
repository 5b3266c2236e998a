package io.kha.internal.recipe.drift;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.binaries.HostUnit;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the components that run as units, and whose unit files would not start them again. */
final class LostUnits implements Comparison {
    private static final String FOLDER = "/etc/systemd/system/";

    /** The names of the binaries, by their units. */
    private static Map<String, String> units(Host host, Cluster cluster) {
        var units = new TreeMap<String, String>();
        HostUnit.programs(host, cluster).forEach(program -> units.put(program.unit(), program.toString()));
        if (cluster.etcdMembers().contains(host) && !cluster.etcd().isStacked()) {
            units.put(EtcdUnit.NAME, "etcd");
        }
        return units;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return units(scope.host(), scope.cluster()).keySet().stream()
                .<Read<?>>flatMap(unit -> Stream.of(new Read.Unit(unit), Read.text(FOLDER + unit)))
                .toList();
    }

    @Override
    public List<Drift> drift(Seen seen, Fleet fleet) {
        return units(seen.host(), fleet.cluster()).entrySet().stream()
                .filter(unit -> seen.unit(unit.getKey()).isActive()
                        && seen.text(FOLDER + unit.getKey())
                                .lines()
                                .noneMatch(line -> line.matches("\\s*ExecStart=\\S*/" + unit.getValue() + "\\b.*")))
                .map(unit -> new Drift(
                        FOLDER + unit.getKey(),
                        Drift.Kind.LOST,
                        "is missing or damaged, so " + unit.getValue() + " would not start again",
                        LostFiles.APPLY))
                .toList();
    }
}
