package io.kha.internal.recipe.certificates;

import io.kha.internal.shell.Words;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A user's {@code ~/.kube/config} on a host. The user can put a link there at any moment, so the file is read and written with that user's
 * rights, and never with root's.
 *
 * @param lines what {@link #SCRIPT} has printed; nothing for a user who does not exist
 */
record UserHome(String user, List<String> lines) {
    /**
     * Prints whether the directory {@code $0} or its kubeconfig is a link, or is closed to the user. Then prints the file's mode, owner and
     * digest, and the fields that are no secret.
     */
    private static final String PROBE = "if [ -L \"$0\" ] || [ -L \"$0/config\" ]; then echo link;"
            + " elif [ ! -d \"$0\" ]; then [ -w \"${0%/*}/\" ] || echo denied;"
            + " elif [ -w \"$0\" ] && { [ -r \"$0/config\" ] || [ ! -e \"$0/config\" ]; }; then echo; else echo denied; fi;"
            + " cd \"$0\" 2>/dev/null && [ -r config ] || exit 0;"
            + " echo \"$(stat -L -c \"%a %u:%g\" config) $(sha256sum <config | cut -c-64)\";"
            + " grep -aoE \"" + KubeconfigFields.PATTERN + "\" config; exit 0";

    /** Prints a user's ids and home, and runs {@link #PROBE} as that user. Root needs no setpriv. */
    private static final String SCRIPT = "uid=$(id -u \"$0\") && gid=$(id -g \"$0\")"
            + " && home=$(getent passwd \"$0\" | cut -d: -f6) && [ -n \"$home\" ] || exit 1;"
            + " echo \"$uid:$gid\"; echo \"$home\";"
            + " [ \"$uid\" = 0 ] || set -- setpriv --reuid=\"$uid\" --regid=\"$gid\" --init-groups;"
            + " \"$@\" sh -c " + Words.quote(List.of(PROBE)) + " \"$home/.kube\"";

    /** Replaces the kubeconfig in the directory {@code $1} with the input, atomically and with mode 0600. {@code $2} is its owner. */
    private static final String WRITE = "set -e; mkdir -p -m 750 \"$1\"; new=$(mktemp \"$1/.config.XXXXXX\");"
            + " trap 'rm -f \"$new\"' EXIT; cat >\"$new\"; chown \"$2\" \"$new\"; sync \"$new\";"
            + " mv -T \"$new\" \"$1/config\"";

    static Read.Command read(String user) {
        return Read.command("sh", "-c", SCRIPT, user);
    }

    static UserHome of(String user, Seen seen) {
        var answer = seen.get(read(user));
        return new UserHome(user, answer.ok() ? answer.out().lines().toList() : List.of());
    }

    boolean exists() {
        return lines.size() > 1;
    }

    private String owner() {
        return lines.getFirst();
    }

    String directory() {
        return lines.get(1) + "/.kube";
    }

    String path() {
        return directory() + "/config";
    }

    /** Whether the file or its directory is a symbolic link. */
    boolean isLink() {
        return lines.size() > 2 && lines.get(2).equals("link");
    }

    /** Whether the user cannot read the file, or cannot replace it. */
    boolean isDenied() {
        return lines.size() > 2 && lines.get(2).equals("denied");
    }

    boolean hasFile() {
        return lines.size() > 3;
    }

    boolean isPrivate() {
        return hasFile() && List.of(lines.get(3).split(" ")).containsAll(List.of("600", owner()));
    }

    /** Whether the user has read a file with this SHA-256. */
    boolean hasRead(String sha256) {
        return hasFile() && lines.get(3).endsWith(" " + sha256);
    }

    KubeconfigFields fields() {
        return new KubeconfigFields(lines.stream().skip(4).toList());
    }

    /** Writes the file as its user. Ordinary operations do that for root. */
    List<Op> written(Content content) {
        if (owner().startsWith("0:")) {
            var file = new Op.WriteFile(path(), "0600", owner(), content);
            return lines.size() > 2 ? List.of(file) : List.of(new Op.MakeDirectory(directory(), "0750", owner()), file);
        }
        var ids = owner().split(":", 2);
        var argv = List.of(
                "setpriv",
                "--reuid=" + ids[0],
                "--regid=" + ids[1],
                "--init-groups",
                "sh",
                "-c",
                WRITE,
                "write-kubeconfig",
                directory(),
                owner());
        return List.of(new Op.Exec(argv, content, null, Duration.ofMinutes(1), Map.of()));
    }
}
