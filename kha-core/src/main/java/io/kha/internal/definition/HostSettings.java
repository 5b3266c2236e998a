package io.kha.internal.definition;

import static io.kha.internal.definition.Scalars.NUMBER;
import static io.kha.internal.definition.Scalars.TEXT;

import io.kha.Host;
import io.kha.SshLogin;
import io.kha.internal.util.Ip;
import java.util.List;

/** The keys for a host. */
final class HostSettings {
    /** A host as a document has it. In a cluster the login is apart from it, because hosts are in plans. */
    record Entry(Host host, SshLogin ssh) {}

    private static final Section<Entry, Entry> HOST = Section.<Entry, String>by(
                    "",
                    "address",
                    "192.168.60.71",
                    "The IPv4 or IPv6 address of the host, or its DNS name. With a range, such as 10.0.0.[11:20] or w[01:20].example.org, it stands for several hosts.",
                    TEXT,
                    it -> it.host.address(),
                    address -> new Entry(Host.of(Ip.canonical(address)), SshLogin.defaults()))
            .key(
                    "name",
                    "m1",
                    "The node name in the cluster. If the address is a range, the name must be a range of the same length. Default: the DNS name, or a name derived from the address, such as ip-192-168-60-71.",
                    TEXT,
                    it -> it.host.name(),
                    (it, name) -> new Entry(new Host(name, it.host.address(), it.host.port()), it.ssh))
            .key(
                    "port",
                    "22",
                    "The port of the SSH server. Default: 22.",
                    NUMBER,
                    it -> it.host.port(),
                    (it, port) -> new Entry(it.host.port(port), it.ssh))
            .key(
                    "ssh",
                    "{address: 203.0.113.71}",
                    "SSH settings for this host. They override the SSH settings of the pool and of the cluster.",
                    SshSettings.OF_HOST,
                    Entry::ssh,
                    (it, ssh) -> new Entry(it.host, ssh));

    static final Codec<List<Host>> HOSTS = new HostsCodec(new ListCodec<>(new SectionCodec<>(HOST, true)));

    private HostSettings() {}
}
