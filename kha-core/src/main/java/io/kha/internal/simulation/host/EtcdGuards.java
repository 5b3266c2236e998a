package io.kha.internal.simulation.host;

import io.kha.internal.render.EtcdGuard;
import io.kha.testing.SimulatedHost;

/** What kha's check for etcd's data does before a unit starts. Called with the fleet's lock held. */
final class EtcdGuards {
    private EtcdGuards() {}

    /** Runs a unit's check; false if the unit has to wait for the data. */
    static boolean pass(SimulatedHost host, UnitFile unit) {
        for (var command : unit.all("ExecStartPre")) {
            var words = UnitFile.words(command);
            int name = words.indexOf(EtcdGuard.NAME);
            if (name < 0
                    || !words.subList(name + 2, words.size()).stream()
                            .allMatch(sign -> host.file(sign).exists())) {
                continue;
            }
            var data = words.get(name + 1);
            if (!command.startsWith("-")) {
                return host.file(data.replaceFirst("/wal$", "/snap/db")).isFile(); // a simulated member has no log
            }
            if (!host.file(data).exists()) {
                host.write(data, "etcd has had data on this host\n");
            }
        }
        return true;
    }
}
