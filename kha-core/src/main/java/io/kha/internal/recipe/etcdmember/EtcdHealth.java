package io.kha.internal.recipe.etcdmember;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.logs.Awaiting;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Runs {@code etcdctl endpoint health} and reads its answer. From 3.5 on the command fails on every alarm, even if the member takes
 * part in a quorum. kha accepts the alarm NOSPACE (database full), because a restart with a larger quota repairs that, but not CORRUPT
 * (members with different data).
 */
public final class EtcdHealth {
    private static final String DESCRIPTION = "desc = ";
    private static final Pattern NO_CREDENTIALS = Pattern.compile("open \\S+\\.(crt|key): no such file");
    private static final Pattern DEADLINE = Pattern.compile("deadline exceeded|timed out");
    private static final Pattern REJECTED = Pattern.compile("connection refused|no route to host|tls: |x509: ");
    private static final Pattern CORRUPT = Pattern.compile(" is unhealthy: .*Active Alarm\\(s\\):.* CORRUPT");

    /**
     * Runs its arguments, and also succeeds if they report only the alarm NOSPACE. Removes the warning of 3.6 about ETCDCTL_API, a
     * variable that etcdctl up to 3.3 needs.
     */
    private static final String TOLERANT = "said=$(\"$@\" 2>&1); status=$?; "
            + "printf '%s\\n' \"$said\" | grep -v 'unrecognized environment variable' >&2; "
            + "bad=$(printf '%s\\n' \"$said\" | grep ' is unhealthy: ') || exit $status; "
            + "printf '%s\\n' \"$bad\" | grep -Eqv 'Active Alarm\\(s\\):( NOSPACE)+ *$' && exit $status; exit 0";

    private EtcdHealth() {}

    /** A command that succeeds if every asked member takes part in a quorum, even if the database is full. */
    public static List<String> of(List<String> health) {
        return Lists.concat(List.of("sh", "-c", TOLERANT, "etcd-health"), health);
    }

    /** Waits for the members in etcd's own list, because members that the definition lacks count for the quorum too. */
    public static Op.Await awaitListed(EtcdMember member) {
        return await("all members in etcd's member list are healthy", member.local("endpoint", "health", "--cluster"));
    }

    /** The same without learners, which never answer as healthy. */
    public static Op.Await awaitVoters(EtcdMember member, EtcdMembership list) {
        if (list.learners().isEmpty()) {
            return awaitListed(member);
        }
        var port = ":" + member.cluster().etcd().clientPort();
        var urls = list.voters().stream().map(peer -> peer.replaceFirst(":\\d+$", port));
        var health = Etcdctl.of(member.cluster(), member.inventory())
                .command(String.join(",", urls.toList()), "endpoint", "health");
        return await("all voting members of etcd are healthy", health);
    }

    private static Op.Await await(String what, List<String> health) {
        return Awaiting.ETCD.until(what, of(health), Duration.ofMinutes(3), Duration.ofSeconds(1));
    }

    /** Asks from a member's host whether voters are healthy, by their names: those that the definition lacks, and those of these hosts. */
    public static Map<String, Read.Command> ofOthers(EtcdMember asking, Seen seen, List<String> hosts) {
        var list = asking.membership(seen);
        var etcdctl = Etcdctl.of(asking.cluster(), asking.inventory());
        var reads = new TreeMap<String, Read.Command>();
        for (var member :
                JsonTrees.orMissing(seen.get(asking.membersRead()).out()).path("members")) {
            var name = list.members().getOrDefault(asText(member.path("ID")), "");
            boolean asked = list.strangers().containsKey(EtcdMembership.id(member))
                    || (hosts.contains(name) && list.votes(name));
            var url = asText(member.path("clientURLs").path(0));
            if (asked && !url.isEmpty()) {
                var argv = of(etcdctl.command(url, "endpoint", "health"));
                reads.put(name, Read.passing(argv.toArray(String[]::new)));
            }
        }
        return reads;
    }

    /** Whether the script {@code etcd-pod} has found no process to ask, or etcdctl no credentials to ask it with. */
    static boolean wasNotAsked(CommandAnswer health) {
        return hasNoPod(health) || NO_CREDENTIALS.matcher(health.err()).find();
    }

    static boolean hasNoPod(CommandAnswer health) {
        return health.err().contains("the static pod of etcd does not run");
    }

    /** Whether etcdctl has given up after its five seconds, and knows no cause. The member hangs, has no quorum, or is only slow. */
    public static boolean isLate(CommandAnswer health) {
        return DEADLINE.matcher(health.err()).find()
                && !REJECTED.matcher(health.err()).find();
    }

    /** Whether etcd reports members with different data. */
    public static boolean corrupt(CommandAnswer health) {
        return CORRUPT.matcher(health.err()).find();
    }

    /**
     * The cause of an unhealthy member: the error in etcdctl's log without gRPC's wrapping, else the first line that is not a log entry.
     */
    public static String cause(CommandAnswer health) {
        var lines = (health.err() + "\n" + health.out())
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
        return lines.stream()
                .map(EtcdHealth::error)
                .filter(error -> !error.isEmpty())
                .findFirst()
                .or(() -> lines.stream().filter(line -> !line.startsWith("{")).findFirst())
                .or(() -> lines.stream().findFirst())
                .orElse("no answer");
    }

    private static String error(String line) {
        var error = line.startsWith("{") ? asText(JsonTrees.orMissing(line).path("error")) : "";
        var at = error.lastIndexOf(DESCRIPTION);
        return at < 0 ? error : error.substring(at + DESCRIPTION.length()).replace("\"", "");
    }
}
