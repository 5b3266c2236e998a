package io.kha.internal.recipe.base;

import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;

/** What a host says of its distribution. {@code /etc/os-release} is a link on most hosts, and reads do not follow links. */
public final class OsRelease {
    private static final Read.File OWN = Read.text("/etc/os-release");
    private static final Read.File VENDOR = Read.text("/usr/lib/os-release");
    public static final List<Read<?>> READS = List.of(OWN, VENDOR);

    private OsRelease() {}

    /** The file's text; empty if there is none. */
    public static String of(Seen seen) {
        var own = seen.text(OWN.path());
        return own.isEmpty() ? seen.text(VENDOR.path()) : own;
    }
}
