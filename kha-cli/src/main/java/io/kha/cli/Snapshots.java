package io.kha.cli;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.KeptSnapshot;
import io.kha.Kha;
import io.kha.RunEvent;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

@Command(
        name = "snapshots",
        description = "Lists the etcd snapshots on the hosts, newest first.",
        footer = {"%nExample:", "  kha snapshots"})
final class Snapshots extends ClusterCommand {
    /** Members may have snapshots of the same name. */
    static String name(KeptSnapshot snapshot) {
        return snapshot.master().name() + ":" + snapshot.name();
    }

    static KeptSnapshot named(String snapshot, Kha kha, Cluster cluster) {
        return kha.snapshots(cluster).stream()
                .filter(each -> name(each).equals(snapshot)
                        || snapshot.equals(each.master().address() + ":" + each.name()))
                .findFirst()
                .orElseThrow(() -> Refusals.of(
                        ErrorCode.NOT_FOUND,
                        "no reachable host has the snapshot " + snapshot,
                        Refusals.run("to list the snapshots", "snapshots", "")));
    }

    @Override
    boolean onlyInspects() {
        return true;
    }

    @Override
    void heard(RunEvent event) {
        terminal().warn(event.event());
    }

    @Override
    int run(Kha kha, Cluster cluster) {
        var all = kha.snapshots(cluster);
        result(
                all.isEmpty()
                        ? "The reachable hosts have no snapshot."
                        : all.stream()
                                .map(each -> each.taken() + "  " + name(each))
                                .collect(Collectors.joining("\n")),
                all);
        return Main.DONE;
    }
}
