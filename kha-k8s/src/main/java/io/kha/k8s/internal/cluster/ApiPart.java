package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.objects.UnexpectedAnswer;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StatusPart;
import io.kha.internal.step.StatusValues;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.Collection;
import java.util.List;

/** A part of a status that reads the Kubernetes API. */
abstract class ApiPart implements StatusPart {

    /** The paths to read. */
    abstract List<String> paths(Cluster cluster);

    /** Adds the values. An {@link UnexpectedAnswer} makes them unknown. */
    abstract void addFromApi(Seen api, Fleet fleet, StatusValues status);

    @Override
    public Collection<Host> hosts(Cluster cluster) {
        return List.of(Fleet.API);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return paths(scope.cluster()).stream().<Read<?>>map(Read.Api::new).toList();
    }

    @Override
    public final void add(Seen seen, Fleet fleet, StatusValues status) {
        try {
            addFromApi(seen, fleet, status);
        } catch (UnexpectedAnswer e) {
            status.unknown(e.what());
        }
    }
}
