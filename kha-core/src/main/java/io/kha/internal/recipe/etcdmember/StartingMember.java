package io.kha.internal.recipe.etcdmember;

import io.kha.internal.recipe.base.Known;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Retry;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.step.Finding.Rank;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Matches;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Tells a member that is still starting after a boot from one that needs a repair. */
public final class StartingMember {
    public static final Remedies WAIT = Retry.after("wait a minute, and verify again");

    private static final Read.Command UPTIME = Read.passing("cat", "/proc/uptime");
    private static final Read.Command INIT = Read.passing("cat", "/proc/1/stat");

    /** What {@link #isOn} uses besides {@link StartFault#reads}. */
    public static final List<Read<?>> READS = List.of(UPTIME, INIT);

    private static final int SECONDS_TO_START = 120;
    private static final Pattern SECONDS = Pattern.compile("^(\\d{1,12})\\.");
    private static final Pattern START_TICKS = Pattern.compile("\\)(?: \\S+){19} (\\d{1,15}) ");
    private static final int TICKS_PER_SECOND = 100;

    private StartingMember() {}

    /** Whether the host of an unhealthy member has just booted, and nothing is known to keep the member from starting. */
    public static boolean isOn(String host, Fleet fleet) {
        var seen = fleet.seen(fleet.cluster().host(host));
        return Known.orEmpty(() -> sinceBoot(seen))
                        .filter(seconds -> seconds >= 0 && seconds < SECONDS_TO_START)
                        .isPresent()
                && EtcdData.exists(seen, fleet.cluster()) // a reinstalled host has just booted too
                && StartFault.ofMember(seen, fleet)
                        .map(fault -> isQueued(fault, seen))
                        .orElse(true);
    }

    /** etcd's own unit is inactive until the network is online, which can be long after sshd answers. */
    private static boolean isQueued(StartFault fault, Seen seen) {
        return fault.rank() == Rank.COMPONENT
                && fault.cure() == StartFault.Cure.APPLY
                && seen.unit(EtcdUnit.NAME).enabled().equals("enabled");
    }

    /** The age of the first process, because a host that is a container has the uptime of its machine. */
    private static Optional<Long> sinceBoot(Seen seen) {
        return number(SECONDS, seen, UPTIME)
                .flatMap(up -> number(START_TICKS, seen, INIT).map(start -> up - start / TICKS_PER_SECOND));
    }

    private static Optional<Long> number(Pattern pattern, Seen seen, Read.Command read) {
        return Matches.of(pattern, seen.get(read).out()).findFirst().map(Long::parseLong);
    }
}
