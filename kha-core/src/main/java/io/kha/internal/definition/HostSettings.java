package io.kha.internal.definition;

import static io.kha.internal.definition.Scalars.NUMBER;
import static io.kha.internal.definition.Scalars.TEXT;

import io.kha.Host;
import io.kha.internal.util.Ip;
import java.util.List;

/** The keys for a host. */
final class HostSettings {
    private static final Section<Host, Host> HOST = Section.<Host, String>by(
                    "",
                    "address",
                    "192.168.60.71",
                    "The IPv4 or IPv6 address of the host, or its DNS name. With a range, such as 10.0.0.[11:20] or w[01:20].example.org, it stands for several hosts.",
                    TEXT,
                    Host::address,
                    address -> Host.of(Ip.canonical(address)))
            .key(
                    "name",
                    "m1",
                    "The name of the node in the cluster. With a range of addresses, it needs a range of the same length. Default: the DNS name, or derived from the address, such as ip-192-168-60-71.",
                    TEXT,
                    Host::name,
                    (host, name) -> new Host(name, host.address(), host.port()))
            .key("port", "22", "The port of the SSH server. Default: 22.", NUMBER, Host::port, Host::port);

    static final Codec<List<Host>> HOSTS = new HostsCodec(new ListCodec<>(new SectionCodec<>(HOST, true)));

    private HostSettings() {}
}
