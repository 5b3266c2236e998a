package io.kha.internal.definition;

import io.kha.Dns;
import java.util.List;
import java.util.Map;

/** The keys for the cluster's DNS. */
final class DnsSettings {
    private static final Codec<Map<String, String>> QUANTITIES =
            new MapCodec<>(Scalars.TEXT, name -> name + (name.equals("cpu") ? ": 200m" : ": 200Mi"));
    private static final Codec<List<String>> SERVERS = new ListCodec<>(Scalars.TEXT);

    static final Section<Dns, Dns> DNS = Section.of(Dns::defaults)
            .key(
                    "managed",
                    "false",
                    "Whether kha checks CoreDNS and recreates its missing objects. Set it to false if you have removed or replaced kubeadm's CoreDNS. Default: true.",
                    Scalars.SWITCH,
                    Dns::isManaged,
                    Dns::managed)
            .optional(
                    "replicas",
                    "3",
                    "The number of CoreDNS pods. Default: 2.",
                    Scalars.NUMBER,
                    Dns::replicas,
                    Dns::replicas)
            .key(
                    "requests",
                    "{cpu: 200m, memory: 100Mi}",
                    "The resource requests of each CoreDNS pod: cpu, memory or ephemeral-storage. Default: 100m of cpu and 70Mi of memory.",
                    QUANTITIES,
                    Dns::requests,
                    Dns::requests)
            .key(
                    "limits",
                    "{memory: 300Mi}",
                    "The resource limits of each CoreDNS pod. Default: 170Mi of memory.",
                    QUANTITIES,
                    Dns::limits,
                    Dns::limits)
            .key(
                    "upstream",
                    "[192.168.60.2, 192.168.60.3]",
                    "The upstream DNS servers for names outside the cluster, each as address or address:port. Default: the nodes' DNS servers.",
                    SERVERS,
                    dns -> dns.upstream(),
                    (dns, servers) -> dns.upstream(servers.toArray(String[]::new)))
            .key(
                    "zones",
                    "{corp.example: [192.168.70.2]}",
                    "Additional DNS zones (stub domains), each with the DNS servers that CoreDNS forwards it to.",
                    new MapCodec<>(SERVERS, name -> name + ": [192.168.70.2]"),
                    Dns::zones,
                    DnsSettings::withZones);

    private DnsSettings() {}

    private static Dns withZones(Dns dns, Map<String, List<String>> zones) {
        for (var zone : zones.entrySet()) {
            dns = dns.zone(zone.getKey(), zone.getValue().toArray(String[]::new));
        }
        return dns;
    }
}
