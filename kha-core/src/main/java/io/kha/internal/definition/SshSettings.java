package io.kha.internal.definition;

import io.kha.SshLogin;

/** The keys for logins. */
final class SshSettings {
    private static final Section<SshLogin, SshLogin> LOGIN = Section.of(SshLogin::defaults)
            .optional(
                    "user",
                    "ops",
                    "The SSH user. A user other than root needs sudo. Default: root.",
                    Scalars.TEXT,
                    SshLogin::user,
                    SshLogin::user)
            .optional(
                    "key",
                    "~/.ssh/id_ed25519",
                    "The path of the SSH private key file. The key itself must not be written here.",
                    Scalars.PATH,
                    SshLogin::key,
                    SshLogin::key)
            .optional("port", "2222", "The SSH port. Default: 22.", Scalars.NUMBER, SshLogin::port, SshLogin::port)
            .optional(
                    "jump",
                    "ops@203.0.113.5:2222",
                    "A bastion (jump host) as [USER@]HOST[:PORT]. Separate several hops with commas, or write none to connect directly.",
                    Scalars.TEXT,
                    SshLogin::jump,
                    SshLogin::jump)
            .optional(
                    "knownHosts",
                    "known_hosts",
                    "The known_hosts file with the SSH host keys. Default: OpenSSH's known_hosts files.",
                    Scalars.PATH,
                    SshLogin::knownHosts,
                    SshLogin::knownHosts);

    static final Codec<SshLogin> OF_POOL = new SectionCodec<>(LOGIN);

    static final Codec<SshLogin> OF_HOST = new SectionCodec<>(LOGIN.optional(
            "address",
            "203.0.113.71",
            "The address or DNS name that SSH connects to, such as a public IP. Default: the host's address in the cluster.",
            Scalars.TEXT,
            SshLogin::address,
            SshLogin::address));

    static final Codec<SshLogin> OF_CLUSTER = new SectionCodec<>(LOGIN.optional(
                    "inventory",
                    "hosts.ini",
                    "An Ansible inventory. It supplies the SSH users, keys, ports and addresses that the definition does not set.",
                    Scalars.PATH,
                    SshLogin::inventory,
                    SshLogin::inventory)
            .optional(
                    "config",
                    "~/.ssh/config",
                    "An OpenSSH configuration file, such as ~/.ssh/config. It supplies the SSH settings that are set nowhere else.",
                    Scalars.PATH,
                    SshLogin::config,
                    SshLogin::config));

    private SshSettings() {}
}
