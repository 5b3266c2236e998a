package io.kha.internal.simulation.host;

import io.kha.transport.Connection;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The lease of a host: who may write. The epoch persists; the holder is dropped with its connection. Guarded by the fleet's lock. */
@SuppressWarnings("ReferenceEquality") // the owner is one particular connection
public final class HostLease {
    private long epoch;
    private transient String holder = "";
    private String writer = "";
    private Instant since = Instant.EPOCH;
    private transient @Nullable Connection owner;
    private transient @Nullable Connection served;

    public long epoch() {
        return epoch;
    }

    /** The holder; empty for nobody. */
    public String holder() {
        return holder;
    }

    /** The last holder, whose writes go through the host until another takes over. */
    public String writer() {
        return writer;
    }

    public Instant since() {
        return since;
    }

    public boolean held() {
        return owner != null;
    }

    /** Whether this connection has it. */
    public boolean heldBy(Connection connection) {
        return owner == connection;
    }

    /** The lease's file on the host. */
    public String kept() {
        return "epoch " + epoch + " of " + writer + " since " + since + (served == null ? "" : ", served");
    }

    /** Gives it to an owner under a new epoch, and ends the connection of one that did not give it back. */
    public long take(String holder, Connection owner, Instant now) {
        var before = served;
        this.holder = holder;
        this.writer = holder;
        this.owner = owner;
        this.served = owner;
        this.since = now;
        epoch++;
        if (before != null && before != owner) {
            before.close();
        }
        return epoch;
    }

    /** The lease was given back. */
    public void back(Connection owner) {
        if (this.owner == owner) {
            free();
            served = null;
        }
    }

    /** Frees it if this owner has it. */
    public void free(Connection owner) {
        if (this.owner == owner) {
            free();
        }
    }

    public void free() {
        owner = null;
        holder = "";
    }
}
