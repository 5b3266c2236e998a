package io.kha.internal.recipe.base;

import io.kha.Secret;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;

/** Files that hold passwords of the definition. */
public final class PasswordFiles {
    public static final Read.File MACHINE = Read.file("/etc/machine-id");

    private PasswordFiles() {}

    /** What each such file holds besides, so that its digest in a saved plan is not enough to try passwords. */
    public static String salt(Seen seen) {
        var id = seen.get(MACHINE);
        return id.isFile() ? id.sha256() : "";
    }

    /** Salts the digest that a saved plan has of a decision's reads, by making the machine's id one of them. */
    public static void saltReads(Seen seen) {
        var _ = seen.get(MACHINE);
    }

    /** Writes a file for root alone, unless the host has it. The old text is never read, so no diff has it. */
    public static List<Op> written(Seen seen, String path, Secret content) {
        return NeededOps.file(seen, path, "0600", Content.of(content));
    }
}
