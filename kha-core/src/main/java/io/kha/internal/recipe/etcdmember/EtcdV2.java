package io.kha.internal.recipe.etcdmember;

import io.kha.Cluster;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.render.Templates;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.semver4j.Semver;

/**
 * Remains of etcd's API v2, on which the next minor version ends as it starts. 3.6 takes no v2 keys. 3.7.0 to 3.7.3 cannot replay the v2 requests
 * with which 3.5 announces members and versions, and a member replays its log from its newest snapshot on (etcd#22804).
 */
public final class EtcdV2 {
    /** The command that tells; a member's folder follows. */
    static final List<String> COMMAND = List.of("sh", "-c", Templates.text("etcd-v2"), "etcd-v2");

    private EtcdV2() {}

    /** Refuses an upgrade of the host's member that its data would stop. Reads only before these two upgrades. */
    public static Optional<Decision> refusal(Seen seen, Cluster cluster, Semver old, Semver next) {
        if (next.getMinor() != old.getMinor() + 1 || !next.satisfies(">=3.6.0 <3.7.4")) {
            return Optional.empty();
        }
        var read = new Read.Command(Lists.with(COMMAND, EtcdFolder.path(cluster)), Duration.ofMinutes(3), true);
        var answer = CommandOutput.inTime(seen, read);
        var found = answer.out().lines().toList();
        if (next.getMinor() == 6) {
            return found.contains("keys") && !cluster.etcd().extraArgs().containsValue("write-only-skip-check")
                    ? Optional.of(
                            Decision.refused(
                                    seen.host().name(),
                                    "this host's etcd member has data of etcd's API v2, such as that of a flanneld before 0.18, and etcd 3.6 does not start with it",
                                    "if nothing needs that data, make a backup and restore it with the current etcd, which leaves the v2 data behind. Then upgrade"))
                    : Optional.empty();
        }
        return found.contains("requests") && !found.contains("snapshot 3.6.0")
                ? Optional.of(
                        Decision.refused(
                                seen.host().name(),
                                "the etcd member's write-ahead log still has entries of etcd 3.5, and etcd 3.7 before 3.7.4 does not start with them",
                                "wait until etcd 3.6 has made a snapshot, which it does every 10,000 writes, a few hours in an idle cluster."
                                        + " Or apply the current version with snapshot-count=1 in etcd's extraArgs, and then without it"))
                : Optional.empty();
    }
}
