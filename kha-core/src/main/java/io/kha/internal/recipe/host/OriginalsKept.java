package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.recipe.state.OriginalFiles;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.render.UnitFiles;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Read;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Copies those of a new host's own files that other steps replace whole: units and settings with packages' names. */
public final class OriginalsKept extends NamedStep implements MaintenanceStep {
    public OriginalsKept() {
        super(StepId.HOST_ORIGINALS, "the host's original files are saved before kha replaces them");
    }

    public static List<Host> hosts(Cluster cluster) {
        return cluster.binaries().isEmpty() ? List.of() : cluster.hosts();
    }

    /** Those that a definition replaces on a host. */
    public static Set<String> paths(Host host, Cluster cluster) {
        var paths = new TreeSet<String>();
        for (var program : UnitProgram.values()) {
            if (program.hosts(cluster).contains(host)) {
                paths.addAll(UnitFiles.withPackagesNames(program, cluster));
            }
        }
        if (cluster.etcdMembers().contains(host) && EtcdUnit.paths(cluster).contains(EtcdUnit.SETTINGS)) {
            paths.add(EtcdUnit.SETTINGS);
        }
        return paths;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                List.of(ClusterIdentity.FILE, OriginalFiles.LIST),
                paths(scope.host(), scope.cluster()).stream().map(Read::text).toList());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (seen.get(ClusterIdentity.FILE).exists()) {
            return Decision.satisfied(); // from then on, a file may be that of an earlier definition
        }
        var own = paths(seen.host(), fleet.cluster()).stream()
                .map(Read::text)
                .filter(file ->
                        seen.get(file).isFile() && !seen.text(file.path()).contains(UnitFiles.HEAD))
                .toList();
        return Decision.of(
                "kha is about to replace files that were already on the host",
                OriginalFiles.kept(seen, fleet, own, path -> Content.of(seen.text(path))));
    }
}
