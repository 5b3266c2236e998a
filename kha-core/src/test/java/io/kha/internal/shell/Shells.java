package io.kha.internal.shell;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kha.fixtures.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The shells and programs that scripts are tried with. */
final class Shells {
    /** The machine's /bin/sh with the programs that Ubuntu has from rust-coreutils since 25.10. */
    static final List<String> RUST_COREUTILS = List.of("rust-coreutils");

    private static final Path RUST = Path.of("/usr/lib/cargo/bin/coreutils");

    private Shells() {}

    /** Each as the words that start it; the machine's /bin/sh is the empty list. */
    static List<List<String>> all() {
        return List.of(List.of(), List.of("bash", "--posix"), List.of("busybox", "sh"), RUST_COREUTILS);
    }

    /** This machine, with another shell in the place of /bin/sh. A test of one that is not installed is skipped and says so. */
    static LocalShell host(List<String> shell) {
        if (shell.isEmpty()) {
            return new LocalShell("here");
        }
        if (shell.equals(RUST_COREUTILS)) {
            return rust();
        }
        Needs.program(shell.getFirst());
        // The bootstrap says /bin/sh; the login shell of the test says another.
        String swap = "eval \"$(printf %s \"$1\" | sed 's:/bin/sh -c:" + String.join(" ", shell) + " -c:')\"";
        return new LocalShell("here", List.of("/bin/sh", "-c", swap, "sh"));
    }

    /**
     * Their programs are in the first folder where scripts look, in a mount namespace of its own. Ubuntu keeps some of GNU's; dd stays too,
     * for that of Debian 12's package (0.0.17) loses the place in a block that arrives in parts.
     */
    private static LocalShell rust() {
        assumeTrue(Files.isDirectory(RUST), "needs Debian's package rust-coreutils");
        return after("mount -t tmpfs none /usr/local/sbin && ln -s " + RUST + "/* /usr/local/sbin"
                + " && (cd /usr/local/sbin && rm cp dd df mv rm true)");
    }

    /** This machine, as it is after some mounts that only the script sees. */
    static LocalShell after(String mounts) {
        Needs.root();
        var start = mounts + " && exec /bin/sh -c \"$0\"";
        return new LocalShell("here", List.of("unshare", "--mount", "/bin/sh", "-c", start));
    }
}
