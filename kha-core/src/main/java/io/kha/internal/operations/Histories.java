package io.kha.internal.operations;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.KhaException;
import io.kha.Wording;
import io.kha.internal.engine.Engine;
import io.kha.internal.engine.Remedies;
import io.kha.internal.recipe.backup.SavedHistory;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.step.Fleet;
import io.kha.step.UnknownRead;
import java.io.IOException;
import java.io.OutputStream;

/** Fetches a cluster's history. That needs neither the API nor locks. */
public final class Histories {
    private Histories() {}

    /** What the masters that answer have. */
    public static History of(Engine engine, Cluster cluster) throws InterruptedException {
        var fleet = read(engine, cluster);
        Ownership.requireOneCluster(fleet);
        return History.of(fleet);
    }

    /** What the only master of a stand-in for a cluster has. */
    public static History ofMaster(Engine engine, Cluster entry) throws InterruptedException {
        var seen = read(engine, entry).seen(entry.masters().get(0));
        return seen.get(Ownership.CLAIM).exists() ? History.on(seen) : History.NONE;
    }

    public static History of(Backup backup) {
        try {
            return SavedHistory.in(BackupFile.read(backup.file(), backup, OutputStream.nullOutputStream(), Wording.JAVA)
                    .contents());
        } catch (IOException e) {
            throw new KhaException(backup.file() + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Without any answer the history is unknown, and not empty. */
    private static Fleet read(Engine engine, Cluster cluster) throws InterruptedException {
        var fleet = engine.read(cluster, cluster.masters(), host -> History.READS);
        try {
            fleet.seen(fleet.answering(cluster.masters()).stream()
                            .findFirst()
                            .orElse(cluster.masters().get(0)))
                    .get(Ownership.CLAIM);
            return fleet;
        } catch (UnknownRead u) {
            throw new KhaException("the history cannot be read: " + u.getMessage() + ": " + Remedies.of(u), u);
        }
    }
}
