package io.kha.internal.recipe.binaries;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.recipe.pki.LeafFiles;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Gives the programs of a node, and the administrator of a master, kubeconfigs with their present certificates. */
public final class KubeconfigsWritten extends NamedStep {
    private record File(String path, LeafFiles leaf, String server) {
        Read.Certificates embedded() {
            return new Read.Certificates(path);
        }

        Read.Certificates present() {
            return new Read.Certificates(leaf.certificate());
        }
    }

    public KubeconfigsWritten() {
        super(StepId.BINARIES_KUBECONFIGS, "the components have their kubeconfigs");
    }

    /** Controller-manager and scheduler use their own apiserver, which in an upgrade is never older than they are. */
    private static List<File> files(List<UnitProgram> programs, Host host, Cluster cluster) {
        var endpoint = "https://" + cluster.endpoint().hostPort();
        var files = new ArrayList<File>();
        for (var program : programs) {
            if (program == UnitProgram.APISERVER) {
                files.add(new File(Kubeconfig.ADMIN, UnitCertificates.ADMIN, endpoint));
            } else if (program != UnitProgram.FLANNELD) {
                files.add(new File(
                        program.kubeconfig(),
                        UnitCertificates.of(program, host, cluster).getFirst(),
                        UnitProgram.NODE.contains(program) ? endpoint : Names.apiserver(host, cluster)));
            }
        }
        return files;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return reads(HostUnit.programs(scope.host(), scope.cluster()), scope);
    }

    /** The reads for {@link #outdated}. */
    public static List<Read<?>> reads(List<UnitProgram> programs, Scope scope) {
        return files(programs, scope.host(), scope.cluster()).stream()
                .<Read<?>>flatMap(file -> Stream.of(file.embedded(), file.present()))
                .toList();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return Decision.of(
                "kubeconfigs are missing or have outdated certificates",
                outdated(HostUnit.programs(seen.host(), fleet.cluster()), seen, fleet.cluster()));
    }

    /** Writes those kubeconfigs of these programs that lack their present certificates. */
    public static List<Op> outdated(List<UnitProgram> programs, Seen seen, Cluster cluster) {
        return files(programs, seen.host(), cluster).stream()
                .filter(file -> isOutdated(file, seen))
                .map(file -> write(file, cluster))
                .toList();
    }

    /** Writes all kubeconfigs of a host anew. */
    public static List<Op> all(Host host, Cluster cluster) {
        return files(HostUnit.programs(host, cluster), host, cluster).stream()
                .map(file -> write(file, cluster))
                .toList();
    }

    private static boolean isOutdated(File file, Seen seen) {
        return Settled.get(seen, file.present())
                .filter(seen.get(file.embedded())::equals)
                .isEmpty();
    }

    private static Op write(File file, Cluster cluster) {
        var makes = new HashMap<Read<?>, Object>(Map.of(Read.file(file.path()), Roles.WRITTEN));
        if (file.leaf().equals(UnitCertificates.ADMIN)) {
            makes.putAll(ApiLists.disturbedAnd(List.of(Roles.ADMIN)));
        }
        return HostScript.of(
                        "kubeconfig",
                        file.path(),
                        file.leaf().path(),
                        file.server(),
                        cluster.name(),
                        file.leaf().request().commonName())
                .attached(Duration.ofMinutes(1), makes);
    }
}
