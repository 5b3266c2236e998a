package io.kha.scenarios;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.simulation.host.Disks;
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
    RESTORE,
    FILE_LOST,
    FILE_EDITED,
    DISK_READ_ONLY,
    DISK_STALLED,
    PROCESS_STALE,
    NO_DNS_RECORD,
    LOGIN_REFUSED,
    COMMAND_FAILS;

    /** Lets it happen, and returns the command that the operator tries first. */
    CrossingCommand strike(CrossingSite site, CrossingCommand stopped, SplittableRandom random, StringBuilder log) {
        var masters = site.definition.masters();
        var host = CrossingDamage.any(victims(site.definition), random);
        var simulated = site.fleet.host(host.name());
        log.append(this).append(", drawing ").append(host).append(' ');
        switch (this) {
            case MASTER_DIES, WORKER_DIES -> site.lose(host);
            case MASTER_RETURNS, WORKER_RETURNS -> site.switchOff(host);
            case MASTER_ADDED -> site.addMaster();
            case WORKER_ADDED -> site.addWorker();
            case MASTER_REPLACED, WORKER_REPLACED -> {
                site.lose(host);
                (this == MASTER_REPLACED ? MASTER_ADDED : WORKER_ADDED)
                        .strike(site, stopped, random, new StringBuilder());
                site.leave(List.of(host));
            }
            case MASTER_IN_REPAIR, WORKER_IN_REPAIR -> {
                if (random.nextBoolean()) {
                    site.switchOff(host);
                }
                site.repair(List.of(host));
            }
            case REVERTED -> {
                if (site.backup.length == 0) { // the first build
                    return CrossingCommand.RESET;
                }
                site.definition = site.former;
                return stopped.equals(CrossingCommand.RESTORE) ? CrossingCommand.UNDO : CrossingCommand.APPLY;
            }
            case DRAIN_BLOCKS -> site.blocksDrains = true;
            case CERTIFICATES_DUE -> site.fleet.advance(Duration.ofDays(350));
            case QUORUM_LOST -> CrossingSite.without(masters, List.of(host)).forEach(site::lose);
            case RESTORE -> {
                return CrossingCommand.RESTORE;
            }
            case FILE_LOST -> log.append(CrossingDamage.loseFile(simulated, random));
            case FILE_EDITED -> log.append(CrossingDamage.editFile(site, simulated, random));
            case DISK_READ_ONLY -> log.append(CrossingDamage.makeReadOnly(simulated, random));
            case DISK_STALLED -> Disks.stall(simulated);
            case PROCESS_STALE -> log.append(CrossingDamage.renewWithoutRestart(site, host));
            case NO_DNS_RECORD -> site.parts(host).hasDnsRecord = false;
            case LOGIN_REFUSED ->
                CrossingDamage.any(
                                List.of(
                                        List.of(host),
                                        CrossingSite.without(masters, List.of(host)),
                                        site.definition.hosts()),
                                random)
                        .forEach(each -> site.parts(each).refusesLogin = true);
            case COMMAND_FAILS -> site.failingOperation = 1 + random.nextInt(8);
        }
        return stopped;
    }

    private List<Host> victims(Cluster cluster) {
        return switch (this) {
            case FILE_LOST, FILE_EDITED, DISK_READ_ONLY, DISK_STALLED, LOGIN_REFUSED -> cluster.hosts();
            case NO_DNS_RECORD -> CrossingSite.named("m3 w2");
            default -> name().startsWith("WORKER") ? cluster.workers() : cluster.masters();
        };
    }
}
