package io.kha.internal.definition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Host;
import io.kha.InvalidClusterException;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HostRangeTest {
    private static Cluster workers(String... lines) {
        return Definition.parse("name: prod\nkubernetes: 1.34.2\nmasters: [10.0.0.1]\nnetwork: {bridge: 10.128.0.0/9}\n"
                + "programs: present\nworkers:\n" + String.join("\n", lines));
    }

    private static List<String> problems(String... lines) {
        return assertThrows(InvalidClusterException.class, () -> workers(lines)).problems().stream()
                .map(problem -> problem.where() + ": " + problem.what())
                .toList();
    }

    @Test
    void aRangeStandsForItsHosts() {
        var cluster = workers(
                "- 10.0.0.[9:10]",
                "- W[09:10].example.org",
                "- {name: 'gpu[1:2]', address: '10.0.[1:2].5', port: 2222}");
        assertEquals(
                List.of(
                        Host.of("ip-10-0-0-9", "10.0.0.9"),
                        Host.of("ip-10-0-0-10", "10.0.0.10"),
                        Host.of("w09.example.org", "w09.example.org"),
                        Host.of("w10.example.org", "w10.example.org"),
                        new Host("gpu1", "10.0.1.5", 2222),
                        new Host("gpu2", "10.0.2.5", 2222)),
                cluster.workers());
        assertEquals(cluster, Definition.parse(Definition.toYaml(cluster)));
    }

    @Test
    void eachWrongRangeIsReportedOnce() {
        assertEquals(
                List.of(
                        "line 7, column 3, workers[0]: \"w[3:1]\" has a range that ends before it begins",
                        "line 8, column 3, workers[1]: \"w[1-3]\" does not have exactly one range of the form [first:last]",
                        "line 9, column 3, workers[2]: \"r[1:2]w[1:2]\" does not have exactly one range of the form [first:last]",
                        "line 10, column 3, workers[3]: \"w[1:010]\" has leading zeros, but numbers of different lengths",
                        "line 11, column 3, workers[4]: the range includes \"10.0.0.256\", which is neither an address nor a DNS name",
                        "line 12, column 3, workers[5]: \"w[0:5000]\" stands for more than 5000 hosts",
                        "line 13, column 3, workers[6]: the number of addresses is 3, but the number of names is 1",
                        "line 14, column 24, workers[7]: unknown key \"prot\""),
                problems(
                        "- w[3:1]",
                        "- w[1-3]",
                        "- r[1:2]w[1:2]",
                        "- w[1:010]",
                        "- 10.0.0.[2:300]",
                        "- w[0:5000]",
                        "- {name: w, address: 'w[1:3]'}",
                        "- {address: 'w[1:30]', prot: 22}"));
        assertEquals(
                List.of("line 8, column 3, workers[1]: the list has more than 5000 hosts"),
                problems("- a[1:2]", "- b[1:4999]"));
        assertEquals(
                List.of("line 7, column 11: a range inside [ ] or { } is not in quotes"), problems("  [10.0.0.[2:5]]"));
    }

    @Test
    void aMistakeAfterARangeHasItsOwnLine() {
        assertEquals(
                List.of("line 8, column 24, workers[3].port: 0 is not a port"),
                problems("- 10.0.0.[2:4]", "- {address: 10.0.0.50, port: 0}"));
    }

    @Test
    void aRangeHasEachNumberOnceAndInOrder() {
        var random = new Random(1);
        for (int i = 0; i < 500; i++) {
            int first = random.nextInt(1200);
            int last = first + random.nextInt(30);
            var form = "%0" + (1 + random.nextInt(6)) + "d";
            var text = String.format(Locale.ROOT, "r1-w[" + form + ":" + form + "].example.org", first, last);
            assertEquals(
                    IntStream.rangeClosed(first, last)
                            .mapToObj(n -> String.format(Locale.ROOT, "r1-w" + form + ".example.org", n))
                            .toList(),
                    HostRange.expand(text),
                    text);
        }
    }

    @Test
    void anyTextIsKeptOrExpandedOrRefusedInWords() {
        var random = new Random(2);
        var pieces = List.of("[", "]", ":", "[1:", "[0", "3]", "9999999999", "0", "12", "w", ".", "-", "\n", "\u0663");
        int ranges = 0;
        for (int i = 0; i < 20_000; i++) {
            var text = random.ints(random.nextInt(7), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            List<String> texts;
            try {
                texts = HostRange.expand(text);
            } catch (IllegalArgumentException e) {
                assertEquals(IllegalArgumentException.class, e.getClass(), text); // not that of a number's parser
                continue;
            }
            if (!texts.equals(List.of(text))) {
                ranges++;
                assertTrue(texts.size() <= HostRange.MOST && Set.copyOf(texts).size() == texts.size(), text);
                assertTrue(texts.stream().noneMatch(each -> each.contains("[") || each.contains("]")), text);
            }
        }
        assertTrue(ranges > 20, "only " + ranges + " ranges were tried");
    }
}
