package io.kha.internal.checks;

import io.kha.internal.releases.Architecture;
import io.kha.internal.util.Shown;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks paths on the controller. */
final class Paths {
    private Paths() {}

    static void exists(String where, Path path, Findings findings) {
        findings.text(where, path.toString());
        if (!Architecture.all(path).stream().allMatch(Files::isReadable)) {
            findings.missing(
                    where,
                    Shown.quoted(path.toString()) + " does not exist or cannot be read",
                    "give the path of a file or directory of this machine");
        }
    }
}
