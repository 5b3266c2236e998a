package io.kha.internal.recipe.base;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.BuiltInCheck;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.transport.Read;
import java.util.List;
import java.util.function.Function;

/** A check that states its id and its hosts when it is made, and puts the id on its findings. */
public abstract class NamedCheck implements BuiltInCheck {
    private final String id;
    private final Function<Cluster, List<Host>> hosts;
    private final Function<Scope, List<Read<?>>> reads;

    /** For a check that overrides {@link #reads}. */
    protected NamedCheck(String id, Function<Cluster, List<Host>> hosts) {
        this(id, hosts, List.of());
    }

    protected NamedCheck(String id, Function<Cluster, List<Host>> hosts, List<Read<?>> reads) {
        this(id, hosts, _ -> reads);
    }

    protected NamedCheck(String id, Function<Cluster, List<Host>> hosts, Function<Scope, List<Read<?>>> reads) {
        this.id = id;
        this.hosts = hosts;
        this.reads = reads;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return reads.apply(scope);
    }

    @Override
    public final String id() {
        return id;
    }

    @Override
    public final List<Host> hosts(Cluster cluster) {
        return hosts.apply(cluster);
    }

    protected final Diagnostic error(String host, String what, String remedy) {
        return Diagnostic.finding(Diagnostic.Severity.ERROR, id, host, what, remedy);
    }

    protected final Diagnostic error(Fleet fleet, String host, String what, Remedies remedies) {
        return Reported.finding(fleet, Diagnostic.Severity.ERROR, id, host, what, remedies);
    }

    protected final Diagnostic warning(Fleet fleet, String host, String what, Remedies remedies) {
        return Reported.finding(fleet, Diagnostic.Severity.WARNING, id, host, what, remedies);
    }

    protected final Diagnostic warning(String host, String what, String remedy) {
        return Diagnostic.finding(Diagnostic.Severity.WARNING, id, host, what, remedy);
    }
}
