package io.kha.internal.recipe.etcdmember;

import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.semver4j.Semver;

/** Decides whether an etcd program can use a member's data, as {@link EtcdImage} does for images. Both programs tell their versions. */
public final class EtcdVersions {
    /** A running member is asked through its process: the program on the disk may be a later one already. */
    private static final String ASK = """
            version() { "${@:2}" --version | sed -n "s/^etcd Version: /$1 /p"; }
            unit=/etc/systemd/system/kha-etcd.service
            if systemctl is-active --quiet kha-etcd; then
              version running "/proc/$(systemctl show --value -p MainPID kha-etcd)/exe"
            elif [ -e $unit ]; then
              version stopped "$(sed -n 's/^ExecStart=\\([^ ]*\\).*/\\1/p' $unit)"
            else
              version container docker run --rm --network none --entrypoint etcd "$(docker inspect --format '{{.Image}}' kha-etcd)"
            fi
            version new "$1"
            """;

    private static final Pattern ANSWER =
            Pattern.compile("(running|stopped|container) (\\d+\\.\\d+\\.\\d+).*\nnew (\\d+\\.\\d+\\.\\d+).*\n");

    private EtcdVersions() {}

    /**
     * Refuses a program that cannot use the data, or is too old for the cluster.
     *
     * @param placed whether the program is on the host now, and not only after an earlier step of the plan
     * @throws UnknownRead if it is not
     */
    public static Optional<Decision> refusal(Seen seen, Fleet fleet, String program, boolean placed) {
        var read = new Read.Command(List.of("bash", "-c", ASK, "etcd-versions", program), Duration.ofMinutes(1));
        if (!placed) {
            throw new UnknownRead(seen.host(), read, UnknownRead.Why.UNSETTLED);
        }
        var host = seen.host().name();
        var answer = ANSWER.matcher(seen.get(read).out());
        if (!answer.matches()) {
            return Optional.of(Decision.refused(
                    host,
                    "the member's etcd or " + program + " does not tell its version: "
                            + seen.get(read).err().strip(),
                    "make sure that both programs run on this host"));
        }
        var old = new Semver(answer.group(2));
        var next = new Semver(answer.group(3));
        return OldestEtcd.of(fleet.cluster().kubernetes())
                .filter(next::isLowerThan)
                .map(oldest -> Decision.refused(
                        host, "etcd " + next + " is too old for this Kubernetes", "give etcd " + oldest + " or later"))
                .or(() -> remedy(old, next, answer.group(1).equals("stopped"))
                        .map(remedy -> Decision.refused(
                                host, "etcd " + next + " cannot use the data of etcd " + old, remedy)));
    }

    /** Whether a step could not decide only because the program is not on the host yet. */
    public static boolean isAwaited(UnknownRead unknown) {
        return unknown.why() == UnknownRead.Why.UNSETTLED
                && unknown.read() instanceof Read.Command command
                && command.argv().contains(ASK);
    }

    private static Optional<String> remedy(Semver old, Semver next, boolean stopped) {
        var minor = old.getMajor() + "." + old.getMinor();
        int step = next.getMinor() - old.getMinor();
        // One step back is the way out if an etcd does not start. etcd itself refuses once all members have had the
        // newer version.
        if (next.getMajor() != old.getMajor() || step > 1 || step < (stopped ? -1 : 0)) {
            return Optional.of("give etcd " + minor + " or " + old.getMajor() + "." + (old.getMinor() + 1));
        }
        int patch = EtcdImage.MINIMUM_PATCHES.getOrDefault(minor, 0);
        return step == 1 && old.getPatch() < patch
                ? Optional.of("apply etcd " + minor + "." + patch + " first")
                : Optional.empty();
    }
}
