package io.kha.internal.operations;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Revision;
import io.kha.RunEvent;
import io.kha.Wording;
import io.kha.internal.definition.Edits;
import io.kha.internal.engine.Engine;
import io.kha.internal.engine.FailureRemedies;
import io.kha.internal.recipe.backup.SavedHistory;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Fetches a cluster's history. That needs neither the API nor locks. */
public final class Histories {
    private Histories() {}

    /** Returns the entries, the newest first, each with its edits. */
    public static List<Revision> revisions(History history) {
        var all = history.entries();
        var revisions = new ArrayList<Revision>();
        for (var it : all) {
            var earlier = all.subList(revisions.size() + 1, all.size());
            var base = new History(earlier).applied().or(() -> earlier.stream().findFirst());
            var edits =
                    base.map(before -> Edits.between(before.form(), it.form())).orElse(List.of());
            revisions.add(new Revision(
                    it.number(),
                    Instant.parse(it.began()),
                    it.author(),
                    it.kha(),
                    it.build().toString(),
                    it.operation(),
                    it.ended(),
                    it.definition(),
                    it.needs(),
                    edits));
        }
        return List.copyOf(revisions);
    }

    /** What the masters that answer have. */
    public static History of(Engine engine, Cluster cluster) throws InterruptedException {
        var fleet = read(engine, cluster);
        Ownership.requireOneCluster(fleet);
        return History.of(fleet);
    }

    /**
     * What a master has, together with the others that it has recorded: it may have been away during the last applies.
     *
     * @param entry gives a stand-in for a cluster, whose only master is this host
     */
    public static History ofMaster(
            Engine engine, Host master, Function<Host, Cluster> entry, Consumer<RunEvent> listener)
            throws InterruptedException {
        var cluster = entry.apply(master);
        var first = seen(engine, cluster);
        var own = first.get(Ownership.CLAIM).exists() ? History.on(first) : History.NONE;
        var all = new ArrayList<>(List.of(own));
        for (var other : own.newest().map(Histories::masters).orElse(List.of())) {
            try {
                var seen = other.address().equals(master.address()) ? first : seen(engine, entry.apply(other));
                // It may have gone to another cluster since.
                if (seen.text(Notes.CLUSTER).equals(first.text(Notes.CLUSTER))
                        && !ClusterIdentity.of(seen).differsFrom(ClusterIdentity.of(first))) {
                    all.add(History.on(seen));
                }
            } catch (KhaException | UnknownRead e) {
                engine.tell(
                        cluster,
                        listener,
                        new Event.Warned(
                                other.name(),
                                "history",
                                "this master may have newer history entries, but " + e.getMessage()));
            }
        }
        return History.merged(all);
    }

    private static Seen seen(Engine engine, Cluster entry) throws InterruptedException {
        return read(engine, entry).seen(entry.masters().getFirst());
    }

    /** From the text, because the definition as a whole may need files that are lost. */
    private static List<Host> masters(History.Entry entry) {
        var masters = new ArrayList<Host>();
        YamlTrees.ifReadable(entry.definition())
                .forEach(tree -> tree.path("masters").forEach(it -> {
                    var host = Host.of(asText(it.path("address"), asText(it)));
                    masters.add(new Host(
                            asText(it.path("name"), host.name()),
                            host.address(),
                            it.path("port").asInt(host.port())));
                }));
        return masters;
    }

    public static History of(Backup backup, Wording wording) {
        try {
            return SavedHistory.in(BackupFile.read(backup, OutputStream.nullOutputStream(), wording)
                    .contents());
        } catch (IOException e) {
            throw ErrorCode.INVALID_FILE.exception(BackupFile.name(backup) + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Without any answer the history is unknown, and not empty. */
    private static Fleet read(Engine engine, Cluster cluster) throws InterruptedException {
        var fleet = engine.read(cluster, cluster.masters(), _ -> History.READS);
        try {
            fleet.seen(fleet.answering(cluster.masters()).stream()
                            .findFirst()
                            .orElse(cluster.masters().getFirst()))
                    .get(Ownership.CLAIM);
            return fleet;
        } catch (UnknownRead u) {
            var why = u.words().isEmpty() && u.getCause() != null
                    ? ". " + u.getCause().getMessage()
                    : "";
            throw u.code()
                    .exception("the history cannot be read: " + u.getMessage() + ": " + FailureRemedies.of(u) + why, u);
        }
    }
}
