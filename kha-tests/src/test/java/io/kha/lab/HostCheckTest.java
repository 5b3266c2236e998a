package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Host;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The check of hosts on bare ones with three faults, then on good ones, then on the cluster that runs there. Needs three masters. */
@Tag("proof")
@Tag("bare")
class HostCheckTest extends OnTheLab {
    private static final String TABLE =
            "nft add table inet faults && nft add chain inet faults incoming '{ type filter hook input priority 0; }'";
    private static final String TRACES =
            "find /etc /usr/local /var/lib /run /tmp /dev/shm -name '*kha*' 2>/dev/null | sort;"
                    + " nft list ruleset; cat /proc/net/raw /proc/net/raw6 | wc -l; pgrep -af 'kha-chec[k]'; true";

    /** Only checked, because the lab may have no image of flannel. */
    private final Cluster flannel = cluster.with(c -> c.network(Cni.flannel("10.244.0.0/16")));

    @Test
    void faultsAreNamedAndGoodHostsPass() {
        var before = traces();
        var one = masters().get(0);
        var two = masters().get(1);
        var three = masters().get(2);
        drop(one, "udp dport 8472");
        drop(two, "meta l4proto 112");
        drop(three, "ip saddr " + cluster.host(one).address() + " ip length '>' 1400");
        assertEquals(
                List.of(
                        "packets for IP protocol 112 (VRRP) do not get from " + one + ", " + three + " to " + two
                                + "; the VIP's keepalived needs them",
                        "packets for UDP port 8472 do not get from " + othersThan(one) + " to " + one
                                + "; flannel's VXLAN needs them",
                        "packets of 1500 bytes, the sender's MTU, do not get from " + one + " to " + three
                                + "; the largest that arrived had 1400"),
                check(flannel));

        masters().subList(0, 3).forEach(master -> script.ssh(master, "nft delete table inet faults"));
        assertEquals(List.of(), check(flannel));
        assertEquals(before, traces());

        built();
        var logs = keepalivedLogs();
        assertEquals(List.of(), check(cluster));
        assertEquals(logs, keepalivedLogs(), "keepalived has noticed nothing");
        assertEquals(List.of(), kha.verify(cluster).findings());
    }

    private void drop(String host, String packets) {
        script.ssh(host, TABLE + " && nft add rule inet faults incoming " + packets + " drop");
    }

    private String othersThan(String host) {
        return String.join(
                ", ",
                Stream.concat(cluster.masters().stream(), cluster.workers().stream())
                        .map(Host::name)
                        .filter(name -> !name.equals(host))
                        .toList());
    }

    /** The findings, except that the lab's one disk is slow. */
    private List<String> check(Cluster defined) {
        var report = kha.checkHosts(defined);
        System.out.println(report);
        return report.findings().stream()
                .map(found -> found.what())
                .filter(what -> !what.startsWith("an fsync"))
                .sorted()
                .toList();
    }

    private List<String> traces() {
        return cluster.hosts().stream()
                .map(host -> script.ssh(host.name(), TRACES))
                .toList();
    }

    private List<String> keepalivedLogs() {
        return masters().stream()
                .map(master -> script.ssh(master, "journalctl -u kha-keepalived -o cat | grep -vi gratuitous"))
                .toList();
    }
}
