package io.kha.internal.recipe.etcdmember;

import io.kha.internal.nodes.Runtimes;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.semver4j.Semver;

/** Decides whether an etcd program can use a member's data, as {@link EtcdImage} does for images. Both programs tell their versions on the host. The plan need not wait for that if the new program's file names its release. */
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
            [ -z "$1" ] || version new "$1"
            """;

    private static final Pattern OLD = Pattern.compile("(?m)^(running|stopped|container) (\\d+\\.\\d+\\.\\d+)");
    private static final Pattern NEW = Pattern.compile("(?m)^new (\\d+\\.\\d+\\.\\d+)");

    private EtcdVersions() {}

    /** The etcd that the host's member is to run; empty if only the program on the host can tell. */
    public static Optional<Semver> wanted(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (cluster.etcd().isStacked()) {
            return Optional.of(StackedEtcd.version(cluster));
        }
        if (Runtimes.runsEtcd(cluster)) {
            return EtcdImage.version(new EtcdContainer(cluster, seen.host(), fleet.inventory()).image(seen));
        }
        return !fleet.inventory().programs().containsKey("etcd")
                ? Optional.ofNullable(
                        Semver.coerce(EtcdProgram.version(seen, fleet).replaceAll("[^0-9.].*", "")))
                : fleet.inventory().binaries().etcdRelease().map(Semver::new);
    }

    /** The etcd of a host's external member, if the definition has an earlier minor version. */
    public static Optional<Semver> newerThanWanted(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (cluster.etcd().isStacked()
                || !cluster.etcdMembers().contains(seen.host())
                || !EtcdData.exists(seen, cluster)) {
            return Optional.empty();
        }
        var present = Runtimes.runsEtcd(cluster)
                ? EtcdImage.version(new EtcdContainer(cluster, seen.host(), fleet.inventory()).imageInUse(seen))
                : EtcdProgram.installsEtcd(seen, fleet)
                        ? first(OLD, seen.get(read(""))).map(old -> new Semver(old.group(2)))
                        : Optional.<Semver>empty();
        return present.filter(old -> wanted(seen, fleet)
                .filter(next -> next.getMinor() < old.getMinor())
                .isPresent());
    }

    /**
     * Refuses a program that cannot use the data, or is too old for the cluster.
     *
     * @param placed whether the program is on the host now, and not only after an earlier step of the plan
     * @throws UnknownRead if it is not, and its file shows no reason to refuse
     */
    public static Optional<Decision> refusal(Seen seen, Fleet fleet, String program, boolean placed) {
        if (!placed) {
            return Optional.of(wanted(seen, fleet)
                    .flatMap(next -> first(OLD, seen.get(read(""))).flatMap(old -> refusal(seen, fleet, old, next)))
                    .orElseThrow(() -> new UnknownRead(seen.host(), read(program), UnknownRead.Why.UNSETTLED)));
        }
        var answer = seen.get(read(program));
        var old = first(OLD, answer);
        var next = first(NEW, answer);
        if (old.isEmpty() || next.isEmpty()) {
            var binary = old.isEmpty() ? "the installed etcd" : program;
            return Optional.of(Reported.refused(
                    fleet,
                    seen.host().name(),
                    "cannot read the version of " + binary + ", so kha cannot check that the change is safe",
                    answer.err().strip(),
                    Remedies.of("run " + binary + " with --version on the host, and fix the error that it prints")));
        }
        return refusal(seen, fleet, old.get(), new Semver(next.get().group(1)));
    }

    private static Read.Command read(String program) {
        return new Read.Command(List.of("bash", "-c", ASK, "etcd-versions", program), Duration.ofMinutes(1));
    }

    private static Optional<MatchResult> first(Pattern line, CommandAnswer answer) {
        return line.matcher(answer.out()).results().findFirst();
    }

    private static Optional<Decision> refusal(Seen seen, Fleet fleet, MatchResult member, Semver next) {
        var host = seen.host().name();
        var old = new Semver(member.group(2));
        return OldestEtcd.of(fleet.cluster().kubernetes())
                .filter(next::isLowerThan)
                .map(oldest -> Decision.refused(
                        host, "etcd " + next + " is too old for this Kubernetes", "use etcd " + oldest + " or later"))
                .or(() -> remedy(old, next, member.group(1).equals("stopped"))
                        .map(remedy ->
                                Decision.refused(host, "etcd " + next + " cannot use the data of etcd " + old, remedy)))
                .or(() -> EtcdV2.refusal(seen, fleet.cluster(), old, next));
    }

    /** Whether a step could not decide only because the program is not on the host yet. */
    public static boolean isAwaited(UnknownRead unknown) {
        return unknown.why() == UnknownRead.Why.UNSETTLED
                && unknown.read() instanceof Read.Command command
                && command.argv().contains(ASK);
    }

    private static Optional<String> remedy(Semver old, Semver next, boolean stopped) {
        if (!EtcdImage.follows(old, next, stopped)) {
            return Optional.of("use etcd " + old.getMajor() + "." + old.getMinor() + " or " + old.getMajor() + "."
                    + (old.getMinor() + 1));
        }
        return EtcdImage.needed(old)
                .filter(_ -> next.getMinor() > old.getMinor())
                .map(needed -> "apply etcd " + needed + " first");
    }
}
