package io.kha.internal.util;

import java.util.regex.Pattern;

/** The error output of OpenSSH, for a line of progress. */
public final class SshErrors {
    /** Behind a bastion or a ProxyCommand, ssh knows no peer. It also prints the names of its functions. */
    private static final Pattern NOISE = Pattern.compile(" (to|by|from|with) UNKNOWN port 65535"
            + "|\\b(kex_exchange|ssh_exchange|ssh_dispatch|mux_client|client_loop|packet_write)\\w*: ");

    private SshErrors() {}

    public static String plain(String output) {
        return NOISE.matcher(output).replaceAll("").strip().replaceAll("\\s+", " ");
    }
}
