package io.kha.internal.recipe.runtime;

import io.kha.Cluster;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.render.NginxConfig;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;

/** A Docker that is off cannot be asked for its containers. So kha starts it, or resets its host, only where it has made none. */
public final class StoppedDocker {
    /** Stays when Docker's package is removed, so the containers come back with the package. */
    private static final Read.File CONTAINERS = Read.file("/var/lib/docker/containers");

    private StoppedDocker() {}

    public static List<Read<?>> reads(Cluster cluster) {
        return cluster.runtime().engine() != Engine.DOCKER
                ? List.of()
                : List.of(
                        new Read.Unit(Runtimes.unit(cluster.runtime())),
                        CONTAINERS,
                        Read.file(NginxConfig.PATH),
                        Read.file(NginxConfig.UNIT_PATH),
                        EtcdFolder.read(cluster),
                        Read.file(Notes.ETCD_FORMED),
                        Read.file(EtcdUnit.PATH));
    }

    public static Optional<Decision> refusal(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (cluster.runtime().engine() != Engine.DOCKER) {
            return Optional.empty();
        }
        var unit = seen.unit(Runtimes.unit(cluster.runtime()));
        var kept = unit.exists() || seen.get(CONTAINERS).exists();
        if (unit.isActive() || !kept || !(hasNginx(seen) || hasEtcd(seen, cluster))) {
            return Optional.empty();
        }
        var first = !unit.exists()
                ? Remedies.manual("install Docker again, ")
                : Remedies.of("run ", Remedies.command(seen.host(), "systemctl unmask docker"), ", ")
                        .when(NeededOps.masked(unit));
        return Optional.of(Reported.refused(
                fleet,
                seen.host().name(),
                "Docker does not run, so kha cannot see the containers that it has made there",
                Remedies.of(
                                first,
                                "run ",
                                Remedies.command(seen.host(), "systemctl start docker"),
                                " on the host, then ",
                                Remedy.RETRY)
                        .orAfter(
                                ". ",
                                "If Docker cannot be fixed, ",
                                Remedies.manual("switch the host off"),
                                " and name it in ",
                                Remedy.LEAVING.on(seen.host()))
                        .orAfter(", ", "or as absent for ", Remedy.RESET_CLUSTER.on(seen.host()))));
    }

    private static boolean hasNginx(Seen seen) {
        return seen.file(NginxConfig.PATH).exists()
                && !seen.file(NginxConfig.UNIT_PATH).exists();
    }

    private static boolean hasEtcd(Seen seen, Cluster cluster) {
        var member = seen.file(Notes.ETCD_FORMED).exists()
                || cluster.etcdMembers().contains(seen.host())
                        && seen.get(EtcdFolder.read(cluster)).exists();
        return member
                && !cluster.etcd().isStacked()
                && !seen.file(EtcdUnit.PATH).exists();
    }
}
