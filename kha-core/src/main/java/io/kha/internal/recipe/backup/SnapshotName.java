package io.kha.internal.recipe.backup;

import io.kha.Host;
import io.kha.KeptSnapshot;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.util.Shown;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The name of a snapshot that a host keeps, such as {@code 20261226T011500Z-upgrade-to-1.35.0} or {@code 20261226T011500Z-timer}.
 *
 * @param operation its kind, then what tells it from other operations of that kind
 * @param folder the folder that has the snapshot
 */
public record SnapshotName(Instant taken, String operation, String folder) {

    /** The read for {@link #on}. Only whole snapshots have a name. */
    public static final Read.Command LIST = list(Notes.SNAPSHOTS);

    private static final String TIMER = "timer";
    private static final String FAILED = ".failed";
    private static final Pattern NAME =
            Pattern.compile("(\\d{8}T\\d{6}Z)-((?:upgrade|rotation|restore)-[\\w.-]+|timer)");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** The read for {@link #ofTimer}. */
    public static Read.Command list(String folder) {
        return Read.passing("ls", "-1", folder);
    }

    /** The snapshots that a member's timer has taken, the oldest first. */
    public static List<SnapshotName> ofTimer(Seen member, String folder) {
        return listed(member, folder).filter(SnapshotName::byTimer).toList();
    }

    /** A master's snapshots, the oldest first. */
    public static List<SnapshotName> on(Seen master) {
        return listed(master, Notes.SNAPSHOTS)
                .filter(name -> !name.operation().endsWith(FAILED))
                .toList();
    }

    /** The snapshots that etcd has failed to give. */
    static List<SnapshotName> failedOn(Seen master) {
        return listed(master, Notes.SNAPSHOTS)
                .filter(name -> name.operation().endsWith(FAILED))
                .map(name -> new SnapshotName(name.taken(), name.operation().replace(FAILED, ""), name.folder()))
                .toList();
    }

    private static Stream<SnapshotName> listed(Seen host, String folder) {
        return names(host, folder).sorted().flatMap(line -> parse(line, folder).stream());
    }

    /** Whether a directory is missing, or has neither snapshots nor other files. */
    static boolean isEmpty(Seen host, String folder) {
        return names(host, folder).findAny().isEmpty();
    }

    private static Stream<String> names(Seen host, String folder) {
        return host.get(list(folder)).err().contains("No such file")
                ? Stream.empty()
                : CommandOutput.of(host, list(folder)).lines();
    }

    private static Optional<SnapshotName> parse(String text, String folder) {
        var parts = NAME.matcher(text);
        try {
            return parts.matches()
                    ? Optional.of(new SnapshotName(TIME.parse(parts.group(1), Instant::from), parts.group(2), folder))
                    : Optional.empty();
        } catch (DateTimeParseException _) {
            return Optional.empty(); // somebody else's file
        }
    }

    public static SnapshotName of(KeptSnapshot kept) {
        return parse(kept.name(), kept.directory())
                .orElseThrow(() ->
                        new IllegalArgumentException(Shown.quoted(kept.name()) + " is not the name of a snapshot"));
    }

    public KeptSnapshot keptOn(Host host) {
        return new KeptSnapshot(toString(), taken, host, kind(), folder);
    }

    public String kind() {
        return operation.replaceFirst("-.*", "");
    }

    public boolean byTimer() {
        return operation.equals(TIMER);
    }

    public String path() {
        return folder + "/" + this;
    }

    @Override
    public String toString() {
        return TIME.format(taken) + "-" + operation;
    }
}
