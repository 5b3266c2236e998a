package io.kha.testing;

import static org.junit.jupiter.api.Assertions.*;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Programs;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.simulation.etcd.EtcdClusters;
import io.kha.internal.simulation.faults.Observer;
import io.kha.internal.simulation.host.HostParts;
import io.kha.transport.Digests;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A cluster that is there, and a definition that says something else; and one that takes long to be made. */
class ChangedDefinitionTest {
    private static final Pattern CLIENT = Pattern.compile("client-certificate-data: \"?([A-Za-z0-9+/=]+)");

    private static String problems(Lab lab, Cluster to) {
        try (var kha = lab.kha()) {
            return kha.plan(to).problems().stream()
                    .map(Diagnostic::what)
                    .distinct()
                    .collect(Collectors.joining("\n"));
        }
    }

    @Test
    void anEarlierMinorVersionIsOneProblemForAllHosts() {
        var lab = Lab.built();
        try (var kha = lab.kha()) {
            var plan = kha.plan(lab.cluster.with(c -> c.kubernetes("1.35.1")));
            var lines = plan.diff()
                    .lines()
                    .filter(line -> line.matches("(error|warning)\\[.*"))
                    .toList();
            assertEquals(1, lines.size(), plan.diff());
            assertTrue(
                    lines.getFirst()
                            .matches(
                                    "error.*: the node has Kubernetes 1.36.2, not 1.35.1, and kha cannot downgrade it"),
                    lines.getFirst());
            assertTrue(plan.diff().contains("--> ip-10-0-0-1, ip-10-0-0-2, ip-10-0-0-3, ip-10-0-0-11\n"), plan::diff);
        }
    }

    @Test
    void anotherEndpointIsNoticedWithoutTheFoundersDocument() {
        var lab = Lab.built();
        var other = lab.cluster.with(c -> c.endpoint(Endpoint.vip("10.0.0.81").on("eth0")));

        assertEquals("", problems(lab, lab.cluster));
        lab.fleet.host("ip-10-0-0-1").delete("/etc/kubernetes/kha-init.yaml");
        assertEquals("clients and nodes outside of the definition keep the former endpoint", problems(lab, other));
        assertEquals("", problems(lab, lab.cluster));
    }

    private static Cluster etcdOf(List<String> members, Map<String, String> arguments) {
        return Cluster.of(
                "prod",
                c -> c.kubernetes("1.36.2")
                        .masters("10.0.0.1")
                        .etcd(Etcd.external()
                                .members(members.toArray(String[]::new))
                                .extraArgs(arguments))
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    }

    /** Three of five are asked to restart one by one while the other two are off: with one of the three away there is no quorum. */
    @Test
    void membersThatTheDefinitionDoesNotNameCountForTheQuorum() {
        var five = List.of("10.0.1.1", "10.0.1.2", "10.0.1.3", "10.0.1.4", "10.0.1.5");
        var lab = new Lab(etcdOf(five, Map.of()));
        lab.apply().orThrow();
        lab.fleet.host("ip-10-0-1-4").stop("kha-etcd.service");
        lab.fleet.host("ip-10-0-1-5").stop("kha-etcd.service");
        var three = etcdOf(five.subList(0, 3), Map.of("quota-backend-bytes", "4294967296"));
        assertEquals(
                "etcd has members that are not in the definition: [ip-10-0-1-4, ip-10-0-1-5]. They count for the quorum, which this change could break",
                problems(lab, three));
        try (var kha = lab.kha()) {
            var found = kha.verify(three).findings().toString();
            assertTrue(found.contains("but count for the quorum: [ip-10-0-1-4, ip-10-0-1-5]"), found);
        }
        var etcd = EtcdClusters.in(lab.fleet);
        var members = etcd.running().getFirst().cluster().members;
        members.values().removeIf(m -> m.name.matches("ip-10-0-1-[45]"));
        lab.fleet.advance(Duration.ZERO);
        assertEquals("", problems(lab, three));
        try (var kha = lab.kha()) {
            kha.apply(kha.plan(three)).orThrow();
        }
    }

    private static String digestOf(String unit) {
        var flags = unit.lines()
                .filter(line -> line.startsWith("    --"))
                .map(line -> line.strip().replace(" \\", ""))
                .collect(Collectors.joining("\n"));
        return Digests.sha256(flags.getBytes(StandardCharsets.UTF_8)).substring(0, 16);
    }

    /** The first release kept the order of the definition's map, which is another in each JVM where the map is Map.of's. */
    @Test
    void anEtcdWhoseFurtherFlagsAreInAnotherOrderIsNotRestarted() {
        var flags = new LinkedHashMap<String, String>();
        flags.put("quota-backend-bytes", "4294967296");
        flags.put("snapshot-count", "20000");
        flags.put("auto-compaction-retention", "8");
        var lab = new Lab(etcdOf(List.of("10.0.0.1"), flags));
        lab.apply().orThrow();
        var host = lab.fleet.host("ip-10-0-0-1");
        var unit = host.text(EtcdUnit.PATH);
        var sorted =
                "--auto-compaction-retention=8 \\\n    --quota-backend-bytes=4294967296 \\\n    --snapshot-count=20000";
        var turned =
                "--snapshot-count=20000 \\\n    --quota-backend-bytes=4294967296 \\\n    --auto-compaction-retention=8";
        assertTrue(unit.contains(sorted) && unit.contains(digestOf(unit)), unit);
        var then = unit.replace(sorted, turned);
        host.write(EtcdUnit.PATH, then.replace(digestOf(unit), digestOf(then)));
        lab.fleet.changing(() -> {
            host.parts().units.reload();
            host.parts().units.restart(EtcdUnit.NAME, false);
        });
        lab.isDone();
    }

    /** It is the one that the member was started with: nothing else comes under its data. */
    @Test
    void anEtcdThatIsGoneFromAMemberIsPutBack() {
        var lab = Lab.built();
        HostParts.of(lab.fleet.host("ip-10-0-0-2")).packages.remove("etcd-server");
        assertEquals("", problems(lab, lab.cluster));
        assertEquals(
                List.of("etcd/program@ip-10-0-0-2"),
                lab.plan().steps().stream().map(s -> s.id() + "@" + s.host()).toList());
        lab.apply().orThrow();
        lab.isDone();
    }

    @Test
    void whoJoinsHoursLaterGetsACertificateThatLasts() {
        var lab = new Lab();
        var left = new ArrayList<Duration>();
        lab.fleet.parts().observe(new Observer() {
            @Override
            public void before(SimulatedHost host, Op op, long epoch) {
                if (op instanceof Op.WriteFile w && w.path().equals("/etc/kubernetes/kha-discovery.conf")) {
                    var text = new String(w.content().inline(), StandardCharsets.UTF_8);
                    left.add(Duration.between(lab.fleet.clock().instant(), end(text)));
                }
            }

            @Override
            public void after(SimulatedHost host, Op op, OpResult result) {
                if (op instanceof Op.Exec e && "kubeadm-join".equals(e.run())) {
                    lab.fleet.advance(Duration.ofHours(2));
                }
            }
        });
        lab.apply();
        assertEquals(3, left.size());
        assertTrue(left.stream().allMatch(l -> l.compareTo(Duration.ofMinutes(30)) >= 0), left::toString);
    }

    private static Instant end(String kubeconfig) {
        var found = CLIENT.matcher(kubeconfig);
        assertTrue(found.find());
        try {
            var bytes = new ByteArrayInputStream(Base64.getDecoder().decode(found.group(1)));
            var certificate = CertificateFactory.getInstance("X.509").generateCertificate(bytes);
            return ((X509Certificate) certificate).getNotAfter().toInstant();
        } catch (CertificateException e) {
            throw new IllegalStateException(e);
        }
    }
}
