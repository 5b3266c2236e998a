package io.kha.internal.checks;

import inet.ipaddr.IPAddress;
import io.kha.Dns;
import io.kha.internal.model.Draft;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.util.Ip;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.Quantities;
import io.kha.internal.util.Shown;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks the settings of the cluster's DNS. */
final class DnsCheck implements Check {
    private static final List<String> RESOURCES = List.of("cpu", "memory", "ephemeral-storage");
    private static final Pattern WITH_PORT = Pattern.compile("(?:\\[(.*:.*)]|([^:]*)):([1-9][0-9]{0,4})");
    private static final int MOST_SERVERS = 15; // CoreDNS does not start with more
    private static final int MOST_PODS = 1000;
    private static final BigDecimal LEAST_MEMORY = BigDecimal.valueOf(16 << 20);

    @Override
    public void check(Draft draft, Findings findings) {
        var dns = draft.dns();
        if (dns.equals(Dns.defaults())) {
            return;
        }
        var binaries = draft.binaries();
        if (!dns.isManaged() && binaries != null) {
            findings.error(
                    "dns.managed",
                    "this setting is for kubeadm's CoreDNS. A cluster without kubeadm has binaries.withoutDns",
                    KeyEdits.remove("the setting"));
        } else if (!dns.isManaged()) {
            if (!dns.managed(true).equals(Dns.defaults())) {
                findings.error(
                        "dns.managed",
                        "kha applies no settings to a DNS that it does not manage",
                        Remedies.either(
                                KeyEdits.remove("the setting"), Remedies.manual("remove the other keys of dns")));
            }
        } else if (binaries != null && !binaries.hasDns()) {
            findings.error(
                    "dns",
                    "the cluster has no DNS to apply these settings to",
                    Remedies.either(
                            KeyEdits.remove("`dns` from the definition"),
                            KeyEdits.remove(
                                    "`binaries.withoutDns` so that kha installs CoreDNS", "binaries.withoutDns")));
        } else if (VersionCheck.lacks(draft, Release::hasCoreDns)) {
            findings.error(
                    "dns",
                    "the settings are for the Deployment coredns, and Kubernetes before 1.11 has kube-dns instead",
                    Remedies.either("use Kubernetes 1.11 or later", KeyEdits.remove("dns")));
        }
        dns.replicas().ifPresent(pods -> replicas(pods, findings));
        quantities("dns.requests", dns.requests(), findings);
        quantities("dns.limits", dns.limits(), findings);
        dns.requests().forEach((name, request) -> {
            var limit = dns.limits().getOrDefault(name, "");
            if (Quantities.exceeds(request, limit)) {
                findings.error(
                        "dns.requests",
                        "the request " + request + " is above the limit " + limit,
                        "raise the limit, or lower the request");
            }
        });
        servers("dns.upstream", dns.upstream(), draft, findings);
        dns.zones().forEach((zone, servers) -> zone(zone, servers, draft, findings));
    }

    private static void replicas(int pods, Findings findings) {
        if (pods < 1 || pods > MOST_PODS) {
            findings.error(
                    "dns.replicas", "the DNS cannot have " + pods + " pods", "give a number from 1 to " + MOST_PODS);
        }
    }

    private static void quantities(String where, Map<String, String> quantities, Findings findings) {
        quantities.forEach((name, text) -> {
            var amount =
                    Quantities.amount(text).filter(a -> a.signum() > 0 && a.scale() <= 3); // the API rounds finer ones
            if (!RESOURCES.contains(name)) {
                findings.error(
                        where,
                        Shown.quoted(name) + " is not a resource that can be set for CoreDNS",
                        "use " + String.join(", ", RESOURCES));
            } else if (amount.isEmpty()) {
                findings.error(
                        where,
                        Shown.quoted(text) + " is not an amount of " + name,
                        name.equals("cpu") ? "write it as 200m or 0.2" : "write it as 200Mi or 1Gi");
            } else if (name.equals("memory") && amount.get().compareTo(LEAST_MEMORY) < 0) {
                findings.error(
                        where, "CoreDNS needs more memory than " + text, "give 16Mi or more, with the unit Mi or Gi");
            }
        });
    }

    private static void zone(String zone, List<String> servers, Draft draft, Findings findings) {
        var domain = draft.dnsDomain();
        if (!NameForms.dnsName(zone)) {
            findings.error("dns.zones", Shown.quoted(zone) + " is not the name of a zone", NameForms.DOMAIN_REMEDY);
        } else if (within("svc." + domain, zone) || within(zone, "svc." + domain)) {
            findings.error(
                    "dns.zones",
                    "the DNS servers of the zone " + zone + " would be asked for the cluster's own names in svc."
                            + domain,
                    "name zones that do not overlap with the cluster's domain, or make these DNS servers the upstream ones");
        } else if (servers.isEmpty()) {
            findings.error(
                    "dns.zones",
                    "the zone " + zone + " has no name server",
                    Remedies.either("give it the address of one", KeyEdits.remove("the zone", "dns.zones." + zone)));
        }
        servers("dns.zones", servers, draft, findings);
    }

    private static boolean within(String name, String zone) {
        return ("." + name).endsWith("." + zone);
    }

    private static void servers(String where, List<String> servers, Draft draft, Findings findings) {
        if (servers.size() > MOST_SERVERS) {
            findings.error(
                    where,
                    "CoreDNS accepts " + MOST_SERVERS + " servers at most, not " + servers.size(),
                    "remove some");
        }
        var own = Ip.network(draft.serviceSubnet()).map(_ -> draft.clusterDns());
        for (var server : servers) {
            var address = address(server);
            if (address.isEmpty()) {
                findings.error(
                        where,
                        Shown.quoted(server) + " is not the address of a name server",
                        "write it as 10.0.0.2, 10.0.0.2:5353 or [fd00::2]:5353 (CoreDNS does not accept host names here)");
            } else if (address.get().isLoopback() || own.equals(address.map(IPAddress::toCanonicalString))) {
                findings.error(
                        where,
                        "in a pod of CoreDNS, " + server + " leads back to CoreDNS",
                        "give the address of a name server that pods can reach");
            }
        }
    }

    private static Optional<IPAddress> address(String server) {
        var parts = WITH_PORT.matcher(server);
        var address = parts.matches() && Integer.parseInt(parts.group(3)) <= 65_535
                ? parts.group(parts.group(1) == null ? 2 : 1)
                : server;
        return Ip.trouble(address).isEmpty() ? Ip.address(address) : Optional.empty();
    }
}
