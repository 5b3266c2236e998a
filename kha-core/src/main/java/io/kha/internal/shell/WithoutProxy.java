package io.kha.internal.shell;

import io.kha.internal.util.Lists;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Keeps the proxy of a host's environment from the programs that ask the cluster. kubectl and etcdctl would send their requests there, and kubeadm
 * would also copy it, with its password, into manifests. Other commands keep it: users' steps may need it.
 */
final class WithoutProxy {
    /** The program, also with its folder or in a shell's text, but not at the end of a URL. */
    private static final Pattern PROGRAM =
            Pattern.compile("(?<![\\w.:/-])(/[\\w./-]*/)?(kubeadm|kubectl|etcdctl)(?![\\w./-])");

    private static final List<String> PREFIX = List.of(
            "/bin/sh",
            "-c",
            "unset http_proxy https_proxy ftp_proxy all_proxy no_proxy HTTP_PROXY HTTPS_PROXY FTP_PROXY ALL_PROXY NO_PROXY; exec \"$@\"",
            "sh");

    private WithoutProxy() {}

    /** The command that runs in the place of another. */
    static List<String> of(List<String> argv) {
        return argv.stream().anyMatch(PROGRAM.asPredicate()) ? Lists.concat(PREFIX, argv) : argv;
    }
}
