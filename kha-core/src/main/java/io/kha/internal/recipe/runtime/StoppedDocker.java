package io.kha.internal.recipe.runtime;

import io.kha.Cluster;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.render.NginxConfig;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;

/** A Docker that is off cannot be asked for its containers. So kha starts it only on hosts where it has made none. */
final class StoppedDocker {
    private StoppedDocker() {}

    static List<Read<?>> reads(Cluster cluster) {
        return List.of(
                Read.file(NginxConfig.PATH),
                Read.file(NginxConfig.UNIT_PATH),
                EtcdData.member(cluster),
                Read.file(Notes.ETCD_FORMED),
                Read.file(EtcdUnit.PATH));
    }

    static Optional<Decision> refusal(Seen seen, Cluster cluster) {
        if (cluster.runtime().engine() != Engine.DOCKER) {
            return Optional.empty();
        }
        var unit = seen.unit(cluster.runtime().unit());
        return unit.exists() && !unit.isActive() && (hasNginx(seen) || hasEtcd(seen, cluster))
                ? Optional.of(Decision.refused(
                        seen.host().name(),
                        "Docker does not run, so kha cannot see the containers that it has made there",
                        "run `systemctl start docker` on the host, then plan again"))
                : Optional.empty();
    }

    private static boolean hasNginx(Seen seen) {
        return seen.file(NginxConfig.PATH).exists()
                && !seen.file(NginxConfig.UNIT_PATH).exists();
    }

    private static boolean hasEtcd(Seen seen, Cluster cluster) {
        return !cluster.etcd().isStacked()
                && cluster.etcdMembers().contains(seen.host())
                && (EtcdData.exists(seen, cluster)
                        || seen.file(Notes.ETCD_FORMED).exists())
                && !seen.file(EtcdUnit.PATH).exists();
    }
}
