package io.kha.internal.definition;

import io.kha.SshLogin;

/** The keys for logins. */
final class SshSettings {
    private static final Section<SshLogin, SshLogin> LOGIN = Section.of(SshLogin::defaults)
            .optional(
                    "user",
                    "ops",
                    "The user on the hosts. Any other than root needs sudo. Default: root.",
                    Scalars.TEXT,
                    SshLogin::user,
                    SshLogin::user)
            .optional(
                    "key",
                    "~/.ssh/id_ed25519",
                    "The file of a private key, never the key itself.",
                    Scalars.PATH,
                    SshLogin::key,
                    SshLogin::key)
            .optional(
                    "port",
                    "2222",
                    "The port to connect to. Default: 22.",
                    Scalars.NUMBER,
                    SshLogin::port,
                    SshLogin::port)
            .optional(
                    "jump",
                    "ops@203.0.113.5:2222",
                    "A jump host as [USER@]HOST[:PORT], several with commas between them, or none.",
                    Scalars.TEXT,
                    SshLogin::jump,
                    SshLogin::jump)
            .optional(
                    "knownHosts",
                    "known_hosts",
                    "The file with the hosts' keys. Default: OpenSSH's files.",
                    Scalars.PATH,
                    SshLogin::knownHosts,
                    SshLogin::knownHosts);

    static final Codec<SshLogin> OF_POOL = new SectionCodec<>(LOGIN);

    static final Codec<SshLogin> OF_HOST = new SectionCodec<>(LOGIN.optional(
            "address",
            "203.0.113.71",
            "The address or DNS name to connect to. Default: the host's address in the cluster.",
            Scalars.TEXT,
            SshLogin::address,
            SshLogin::address));

    static final Codec<SshLogin> OF_CLUSTER = new SectionCodec<>(LOGIN.optional(
                    "inventory",
                    "hosts.ini",
                    "An inventory of Ansible, for the users, keys, ports and addresses that the definition does not set.",
                    Scalars.PATH,
                    SshLogin::inventory,
                    SshLogin::inventory)
            .optional(
                    "config",
                    "~/.ssh/config",
                    "A configuration of OpenSSH, for what is set nowhere else.",
                    Scalars.PATH,
                    SshLogin::config,
                    SshLogin::config));

    private SshSettings() {}
}
