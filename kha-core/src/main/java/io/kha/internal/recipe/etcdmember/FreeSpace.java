package io.kha.internal.recipe.etcdmember;

import io.kha.internal.recipe.base.CommandOutput;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.regex.Pattern;

/** The room for a copy of etcd's database, on the disk of a folder. */
public record FreeSpace(String folder) {
    /** What stays free, as in the scripts' function {@code room}: a full disk would stop etcd. */
    private static final long SPARE_MIB = 512;

    private static final Pattern FREE = Pattern.compile("\\s(-?\\d{1,18})\\s+\\S+%\\s");

    /** How many MiB must be free before so many bytes are written. */
    public static long neededMib(long bytes) {
        return (bytes >> 20) + SPARE_MIB;
    }

    public Read.Command read() {
        return Read.passing("df", "-Pk", folder);
    }

    /** How many MiB are free. */
    public long mib(Seen seen) {
        return FREE.matcher(CommandOutput.of(seen, read()))
                .results()
                .findFirst()
                .map(found -> Long.parseLong(found.group(1)) >> 10)
                .orElseThrow(() -> CommandOutput.unknown(seen, read()));
    }
}
