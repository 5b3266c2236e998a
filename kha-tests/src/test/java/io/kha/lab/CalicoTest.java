package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.RunFailedException;
import io.kha.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Real Calico with VXLAN, on a master and a worker. Each test goes on from the one before it, also in a later run on the same lab. */
@Tag("proof")
@Tag("kept")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CalicoTest extends NetworkAgentOnHosts {
    private static final String OLDER = "3.31.7";
    private static final String NEWER = "3.32.1";
    private static final List<String> HOSTS = List.of("master-1", "worker-1");

    /** kha's default would use no tunnel within the lab's one subnet. */
    private static final String VALUES = """
            installation:
              flexVolumePath: None
              calicoNetwork: {bgp: Disabled, ipPools: [{cidr: 10.244.0.0/16, encapsulation: VXLAN, natOutgoing: Enabled}]}
            apiServer: {enabled: false}
            goldmane: {enabled: false}
            whisker: {enabled: false}
            defaultFelixConfiguration: {enabled: true, usageReportingEnabled: false}
            """;

    private static final String CHARTS = """
            for version; do
              release=$site/github.com/projectcalico/calico/releases/download/v$version
              mkdir -p "$release" && cp ./*-v"$version".tgz "$release" && sha256sum -- *-v"$version".tgz >"$release/SHA256SUMS"
            done
            """;

    @BeforeAll
    void prepare() throws IOException {
        publish(CHARTS, OLDER, NEWER);
    }

    @Test
    @Order(1)
    void isBuiltByName() {
        build(beforeTheUpgrade(OLDER));
    }

    @Test
    @Order(2)
    void calicoIsUpgraded() {
        var next = beforeTheUpgrade(NEWER);
        // The older operator has written a field that the newer CRD lacks, so the apply stops once.
        assertThrows(RunFailedException.class, () -> apply(kha.plan(next)));
        var losses = kha.plan(next).destroys().toString();
        assertTrue(losses.contains("specVersion"), losses);
        apply(kha.plan(next));
        assertEquals(
                List.of("quay.io/calico/node:v" + NEWER, "quay.io/calico/node:v" + NEWER),
                items("-n calico-system pods -l k8s-app=calico-node").stream()
                        .map(pod ->
                                pod.at("spec", "containers").items().getFirst().text("image"))
                        .toList());
        enforcesPolicies(next);
    }

    @Test
    @Order(3)
    void kubernetesIsUpgraded() {
        apply(kha.plan(named(NEWER)));
        enforcesPolicies(named(NEWER));
    }

    @Test
    @Order(4)
    void isBackedUpAndRebooted() {
        kha.backup(named(NEWER), backup());
        var before = address("server");
        script.reboot(HOSTS.toArray(String[]::new));
        enforcesPolicies(named(NEWER));
        assertNotEquals(before, address("server"), "the restore has to meet addresses that the backup lacks");
    }

    @Test
    @Order(5)
    void isRestored() {
        apply(kha.planRestore(named(NEWER), backup()));
        enforcesPolicies(named(NEWER));
    }

    @Test
    @Order(6)
    void flannelWorksAfterAReset() {
        reset(named(NEWER));
        apply(kha.plan(init));
        isWell(init);
        reset(init);
    }

    @Test
    @Order(7)
    void isBuiltFromItsManifest() throws IOException {
        var manifest = Files.readString(Path.of(lab.get("KHA_LAB_NETWORK"), "calico-vxlan.yaml"))
                .replace("value: \"CrossSubnet\"", "value: \"Always\"")
                .replaceFirst(
                        "( +)- name: FELIX_HEALTHENABLED",
                        "$1- {name: FELIX_USAGEREPORTINGENABLED, value: 'false'}\n$0");
        build(init.with(c -> c.network(Cni.manifest(PODS, manifest))));
    }

    private Cluster named(String version) {
        return init.with(c -> c.network(
                Cni.calico(PODS, version).chart(chart -> chart.values(VALUES).timeout(PATIENCE))));
    }

    private Cluster beforeTheUpgrade(String version) {
        return named(version).with(c -> c.kubernetes(lab.get("LAB_VERSION")));
    }

    private Backup backup() {
        return Backup.at(Path.of(lab.get("LAB_STATE"), "calico.backup"))
                .encrypted(Secret.of("a passphrase for one test"));
    }

    private void reset(Cluster running) {
        apply(kha.planReset(running));
        for (var host : HOSTS) {
            isBare(host);
            assertEquals("", script.ssh(host, """
                    { ip -o link; ip route show table all; iptables-save; iptables-legacy-save; nft list ruleset; ipset list -n;
                      ls /var/lib /run; findmnt -rno TARGET; ps -eo comm; } 2>/dev/null | grep cali; true
                    """).strip(), host);
        }
    }

    @Override
    void enforcesPolicies(Cluster wanted) {
        eventually("Calico's IPAM has the pods' addresses", PATIENCE, this::unknownAddresses);
        super.enforcesPolicies(wanted);
        var route = script.ssh("master-1", "ip route get " + address("server"));
        assertTrue(route.contains("dev vxlan.calico"), route);
    }

    private String unknownAddresses() {
        var pods = List.of("server", "friend", "stranger").stream()
                .map(pod -> pod + " " + address(pod))
                .toList();
        if (!pods.stream().allMatch(pod -> pod.matches("\\w+ [\\d.]+"))) {
            return pods.toString();
        }
        var known = new ArrayList<String>();
        for (var block : items("ipamblocks.crd.projectcalico.org")) {
            var octets = block.text("spec", "cidr").split("[./]", -1);
            int last = Integer.parseInt(octets[3]);
            for (var slot : block.at("spec", "allocations").items()) {
                if (slot.text().matches("\\d+")) {
                    var owner = block.at("spec", "attributes").items().get(Integer.parseInt(slot.text()));
                    known.add(owner.text("secondary", "pod").replaceFirst("-\\w+$", "") + " 10.244." + octets[2] + "."
                            + last);
                }
                last++;
            }
        }
        return known.containsAll(pods) ? "" : "the pods have " + pods + ", and it has " + known;
    }
}
