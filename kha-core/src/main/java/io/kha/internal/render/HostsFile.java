package io.kha.internal.render;

import io.kha.Host;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the cluster's hosts into {@code /etc/hosts}, between two marker lines. All other lines stay unchanged. */
public final class HostsFile {
    private HostsFile() {}

    /**
     * Replaces kha's block in the file's text, or adds the block at the end. A second merge changes nothing.
     */
    public static String merge(String existing, List<Host> hosts) {
        return KhaBlock.in(existing)
                .with(hosts.stream().map(h -> h.address() + " " + h.name()).toList(), List::size);
    }

    /** The addresses in kha's block. */
    public static List<String> addresses(String text) {
        return entries(text).map(words -> words.get(0)).toList();
    }

    /** The addresses in kha's block by their hosts' names. */
    public static Map<String, String> byName(String text) {
        return entries(text)
                .filter(words -> words.size() > 1)
                .collect(Collectors.toMap(words -> words.get(1), words -> words.get(0), (first, later) -> first));
    }

    private static Stream<List<String>> entries(String text) {
        return KhaBlock.in(text).own().stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> List.of(line.strip().split("\\s+")));
    }
}
