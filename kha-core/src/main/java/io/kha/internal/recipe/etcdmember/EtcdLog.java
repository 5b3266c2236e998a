package io.kha.internal.recipe.etcdmember;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.render.Templates;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where a member's write-ahead log ends. By Raft's rule, the log with the higher term is newer, and within a term the longer one.
 *
 * @param etcd tells etcds apart, such as those before and after a restore; their logs cannot be compared
 */
public record EtcdLog(long term, long index, String etcd) {
    static final Comparator<EtcdLog> NEWER =
            Comparator.comparingLong(EtcdLog::term).thenComparingLong(EtcdLog::index);

    /** The command that tells; a member's folder follows. */
    public static final List<String> COMMAND = List.of("sh", "-c", Templates.text("etcd-log"), "etcd-log");

    private static final Pattern END = Pattern.compile("^(\\d{1,18}) (\\d{1,18}) .*\n(\\d+)");

    static Read.Command read(Cluster cluster) {
        var argv = Lists.with(COMMAND, EtcdFolder.path(cluster));
        return new Read.Command(argv, Duration.ofMinutes(3), true);
    }

    static boolean isReadable(Seen member, Cluster cluster) {
        return List.of(0, 1).contains(member.get(read(cluster)).exit());
    }

    /** Empty if the host has no log with an entry. Throws if it has one that cannot be read. */
    static Optional<EtcdLog> of(Seen member, Cluster cluster) {
        var answer = CommandOutput.inTime(member, read(cluster));
        if (answer.exit() > 1) {
            throw ErrorCode.UNREADABLE_STATE.exception(
                    "no backup was made, because kha cannot read the WAL of " + member.host()
                            + ", which may have the newest data ("
                            + answer.err().lines().findFirst().orElse("no reason given")
                            + "). If its etcd is newer than 3.7, use a newer kha. Otherwise move "
                            + EtcdFolder.path(cluster)
                            + " aside on that host, and back up from another member or restore a backup");
        }
        return END.matcher(answer.out())
                .results()
                .findFirst()
                .map(end -> new EtcdLog(Long.parseLong(end.group(1)), Long.parseLong(end.group(2)), end.group(3)));
    }
}
