package io.kha.internal.engine;

import io.kha.Host;
import io.kha.step.Fleet;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.OpResult;

/** What an operator does next when an operation fails. */
public final class Remedies {
    private static final String AGAIN = ", then apply again; finished steps are not repeated";

    private Remedies() {}

    /** What to do about a missing answer. */
    public static String of(UnknownRead u) {
        return switch (u.why()) {
            case TOO_LARGE -> "make the file smaller";
            case UNANSWERED -> "find out on " + u.host() + " why kha's user cannot read this";
            default -> reach(u.host());
        };
    }

    /** What to do about a host, or about the Kubernetes API, that does not answer. */
    static String reach(Host host) {
        return host.equals(Fleet.API)
                ? "make the apiserver of a master answer (its log says why it does not)"
                : "make " + host + " reachable";
    }

    static String of(Op op, OpResult result) {
        var said = result.err() + result.out();
        if (said.contains("No space left on device") || said.contains("Disk quota exceeded")) {
            return "free space on the host" + AGAIN;
        }
        if (said.contains("Read-only file system")) {
            return "make the file system writable" + AGAIN;
        }
        if (op instanceof Op.Unit u) {
            return "look at `journalctl -u " + u.name() + "` on the host" + AGAIN;
        }
        if (op instanceof Op.Install) {
            return PackageRemedies.of(said) + AGAIN;
        }
        if (op instanceof Op.Await) {
            return "read the last answer above and check the service that gave it" + AGAIN;
        }
        if (result.exit() == 137) {
            return "find out why the program takes more than " + op.timeout().toSeconds() + " s" + AGAIN;
        }
        return "fix the cause shown above" + AGAIN;
    }
}
