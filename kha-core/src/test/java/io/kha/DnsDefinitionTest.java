package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.util.Quantities;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Definitions with settings of the cluster's DNS. */
class DnsDefinitionTest {
    private static final Cluster PLAIN = Cluster.of(
            "one",
            c -> c.kubernetes("1.34.3")
                    .masters("10.0.0.1")
                    .network(Cni.bridge("10.244.0.0/16"))
                    .programs(Programs.present()));

    private static void refused(Consumer<Cluster.Builder> change, String... words) {
        var errors = assertThrows(InvalidClusterException.class, () -> PLAIN.with(change)).problems().stream()
                .filter(Diagnostic::isError)
                .toList();
        assertEquals(words.length, errors.size(), errors::toString);
        List.of(words).forEach(word -> assertTrue(errors.toString().contains(word), errors::toString));
    }

    @Test
    void isReadAndWritten() {
        var read = Definition.parse(Definition.toYaml(PLAIN) + """
                dns:
                  replicas: 3
                  requests: {cpu: 0.5}
                  limits: {cpu: 1, memory: 300Mi}
                  upstream: [10.0.0.2, "[FD00::2]:5353", "fd00::3"]
                  zones: {Corp.Example.: ["10.1.0.2:53"]}
                """);
        assertEquals(
                Dns.defaults()
                        .replicas(3)
                        .requests(Map.of("cpu", "0.5"))
                        .limits(Map.of("cpu", "1", "memory", "300Mi"))
                        .upstream("10.0.0.2", "[fd00::2]:5353", "fd00::3")
                        .zone("corp.example", "10.1.0.2:53"),
                read.dns());
        assertEquals(read, Definition.parse(Definition.toYaml(read)));
    }

    @Test
    void badValuesAreRefusedAllAtOnce() {
        refused(
                c -> c.dns(d -> d.replicas(0)
                        .requests(Map.of("cpu", "2", "memory", "300m", "gpu", "1"))
                        .limits(Map.of("cpu", "1500m", "memory", "1GB"))
                        .upstream("dns.example", "127.0.0.53", "10.96.0.10", "10.0.0.2:65536")
                        .zone("local", "10.0.0.2")
                        .zone("a b", "10.0.0.2")
                        .zone("empty.example")),
                "cannot have 0 pods",
                "needs more memory than 300m",
                "\"gpu\" is not a resource",
                "\"1GB\" is not an amount of memory",
                "the request 2 is above the limit 1500m",
                "\"dns.example\" is not the address",
                "127.0.0.53 leads back",
                "10.96.0.10 leads back",
                "\"10.0.0.2:65536\" is not the address",
                "the DNS servers of the zone local would be asked for the cluster's own names",
                "\"a b\" is not the name of a zone",
                "empty.example has no name server");
    }

    @Test
    void aClusterWithoutCoreDnsIsRefused() {
        refused(c -> c.kubernetes("1.10.13").dns(d -> d.replicas(3)), "has kube-dns instead");
        refused(c -> c.binaries(Binaries.units().withoutDns()).dns(d -> d.replicas(3)), "has no DNS");
    }

    @Test
    void anAmountIsTheSameInEveryUnit() {
        var random = new Random(1);
        for (int i = 0; i < 200; i++) {
            long n = 1L + random.nextInt(5000);
            assertEquals(
                    0,
                    BigDecimal.valueOf(n << 20)
                            .compareTo(Quantities.amount(n + "Mi").orElseThrow()));
            assertEquals(Quantities.amount(n + "Gi"), Quantities.amount(n * 1024 + "Mi"));
            assertEquals(Quantities.amount(n + "M"), Quantities.amount(n + "e6"));
            assertEquals(Quantities.amount(n + "k"), Quantities.amount(n + "000"));
            assertEquals(Quantities.amount(n + ".5"), Quantities.amount(n + "500m"));
        }
    }
}
