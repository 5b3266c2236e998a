package io.kha.internal.recipe;

import io.kha.step.Cells;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;

/** Writes the cluster's identity into the data of a member that has had a quorum. */
record EtcdDataMarked(String id) implements Safeguard {

    @Override
    public String title() {
        return "the member's data has the cluster's identity";
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return EtcdData.reads(scope.cluster());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var file = EtcdData.identity(fleet.cluster());
        if (!seen.file(EtcdFormed.MARK).exists()
                || !Settled.get(seen, Identity.FILE).map(FileState::exists).orElse(true)
                || seen.text(EtcdFormed.MARK).equals(EtcdData.MARKED)
                        && seen.get(file).exists()) {
            return Decision.satisfied();
        }
        var identity = new Cells.Cell<>(
                "identity@" + seen.host(), "the cluster's identity", making -> seen.text(Identity.FILE.path()));
        return Decision.change(
                "the data does not have it yet",
                // Without the disk, the write would make a folder that looks like data.
                new EtcdMember(fleet.cluster(), seen.host(), fleet.inventory()).awaitHealthy(),
                new Op.WriteFile(
                        file.path(), "0600", NeededOps.ROOT, fleet.cells().content(identity, Content::of)),
                // With the mark alone, every later plan would refuse the member's own data.
                new Op.Await(
                        "the data has the identity",
                        List.of("test", "-f", file.path()),
                        Duration.ofSeconds(5),
                        Duration.ofSeconds(1)),
                new Op.WriteFile(EtcdFormed.MARK, "0644", NeededOps.ROOT, Content.of(EtcdData.MARKED)));
    }
}
