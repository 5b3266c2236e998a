package io.kha.k8s;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/** What happens while an operation is half done. */
enum CrossingEvent {
    MASTER_DIES,
    WORKER_DIES,
    MASTER_RETURNS,
    WORKER_RETURNS,
    MASTER_ADDED,
    WORKER_ADDED,
    MASTER_REPLACED,
    WORKER_REPLACED,
    MASTER_IN_REPAIR,
    WORKER_IN_REPAIR,
    REVERTED,
    DRAIN_BLOCKS,
    CERTIFICATES_DUE,
    QUORUM_LOST,
    RESTORE;

    /** Lets it happen, and returns the command that the operator tries first. */
    CrossingCommand strike(CrossingSite site, CrossingCommand stopped, SplittableRandom random) {
        var masters = site.definition.masters();
        var hosts = name().startsWith("WORKER") ? site.definition.workers() : masters;
        var host = hosts.get(random.nextInt(hosts.size()));
        switch (this) {
            case MASTER_DIES, WORKER_DIES -> site.lose(host);
            case MASTER_RETURNS, WORKER_RETURNS -> site.switchOff(host);
            case MASTER_ADDED -> site.addMaster();
            case WORKER_ADDED -> site.addWorker();
            case MASTER_REPLACED, WORKER_REPLACED -> {
                site.lose(host);
                (this == MASTER_REPLACED ? MASTER_ADDED : WORKER_ADDED).strike(site, stopped, random);
                site.leave(List.of(host));
            }
            case MASTER_IN_REPAIR, WORKER_IN_REPAIR -> {
                if (random.nextBoolean()) {
                    site.switchOff(host);
                }
                site.repair(List.of(host));
            }
            case REVERTED -> {
                site.definition = site.former;
                return stopped.equals(CrossingCommand.RESTORE) ? CrossingCommand.UNDO : CrossingCommand.APPLY;
            }
            case DRAIN_BLOCKS -> site.blocksDrains = true;
            case CERTIFICATES_DUE -> site.fleet.advance(Duration.ofDays(350));
            case QUORUM_LOST -> CrossingSite.without(masters, List.of(host)).forEach(site::lose);
            case RESTORE -> {
                return CrossingCommand.RESTORE;
            }
        }
        return stopped;
    }
}
