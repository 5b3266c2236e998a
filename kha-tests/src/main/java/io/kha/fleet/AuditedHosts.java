package io.kha.fleet;

import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.List;

/** The hosts of one simulated cluster, with a record of who changed what. Thread-safe. */
final class AuditedHosts {
    private static final List<String> HISTORY =
            List.of("/var/lib/kha/settings/history.json.gz", "/etc/kubernetes/kha-init-copy.yaml");

    private final SimulatedFleet fleet;
    private final List<Journal.Entry> entries = new ArrayList<>();

    AuditedHosts(String name) {
        fleet = SimulatedFleet.of(Definitions.cluster(name));
    }

    SimulatedFleet fleet() {
        return fleet;
    }

    synchronized void changed(String writer, String host, Op op) {
        if (op instanceof Op.WriteFile write && HISTORY.contains(write.path())) {
            return; // like the lock, it is in no plan
        }
        var content = op.content();
        var shown = op instanceof Op.Exec exec ? exec.asWhole() : op; // plans show the whole command of a part
        entries.add(new Journal.Entry(writer, host, shown.describe(), content == null ? "" : content.sha256()));
    }

    synchronized Journal journal() {
        return new Journal(List.copyOf(entries));
    }
}
