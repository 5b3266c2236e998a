package io.kha.internal.recipe.backup;

import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.Notes;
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
 * The name of a snapshot that a master keeps, such as {@code 20261226T011500Z-upgrade-to-1.35.0}.
 *
 * @param operation its kind, then what tells it from other operations of that kind
 */
public record SnapshotName(Instant taken, String operation) {

    /** The read for {@link #on}. Only whole snapshots have a name. */
    public static final Read.Command LIST = Read.passing("ls", "-1", Notes.SNAPSHOTS);

    private static final String FAILED = ".failed";
    private static final Pattern NAME = Pattern.compile("(\\d{8}T\\d{6}Z)-((?:upgrade|rotation|restore)-[\\w.-]+)");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** A master's snapshots, the oldest first. */
    public static List<SnapshotName> on(Seen master) {
        return listed(master).filter(name -> !name.operation().endsWith(FAILED)).toList();
    }

    /** The snapshots that etcd has failed to give. */
    static List<SnapshotName> failedOn(Seen master) {
        return listed(master)
                .filter(name -> name.operation().endsWith(FAILED))
                .map(name -> new SnapshotName(name.taken(), name.operation().replace(FAILED, "")))
                .toList();
    }

    private static Stream<SnapshotName> listed(Seen master) {
        return master.get(LIST).err().contains("No such file")
                ? Stream.empty()
                : CommandOutput.of(master, LIST).lines().sorted().flatMap(line -> parse(line).stream());
    }

    private static Optional<SnapshotName> parse(String text) {
        var parts = NAME.matcher(text);
        try {
            return parts.matches()
                    ? Optional.of(new SnapshotName(TIME.parse(parts.group(1), Instant::from), parts.group(2)))
                    : Optional.empty();
        } catch (DateTimeParseException e) {
            return Optional.empty(); // somebody else's file
        }
    }

    public String kind() {
        return operation.substring(0, operation.indexOf('-'));
    }

    public String path() {
        return Notes.SNAPSHOTS + "/" + this;
    }

    @Override
    public String toString() {
        return TIME.format(taken) + "-" + operation;
    }
}
