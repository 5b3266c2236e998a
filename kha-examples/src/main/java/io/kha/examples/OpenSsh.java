package io.kha.examples;

import io.kha.transport.CommandTransport;
import java.nio.file.Path;
import java.util.List;

/** A transport around OpenSSH's own client. */
public final class OpenSsh {
    private OpenSsh() {}

    // tag::openssh[]
    public static CommandTransport transport(Path config) {
        return CommandTransport.ofLine(host -> List.of(
                "ssh",
                "-F" + config, // users, keys, jump hosts
                "-T", // no terminal
                "-oBatchMode=yes", // no prompts
                "-oStrictHostKeyChecking=yes",
                "-oServerAliveInterval=5", // ends when the host is gone
                "-p" + host.port(),
                "--",
                host.address()));
    }
    // end::openssh[]
}
