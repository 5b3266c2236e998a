package io.kha.internal.render;

import io.kha.Host;
import java.util.List;
import java.util.Set;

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
        var others = Set.copyOf(KhaBlock.in(text).others());
        return text.lines()
                .filter(line -> !others.contains(line)
                        && !others.contains(line + "\r")
                        && !line.isBlank()
                        && !line.startsWith("#"))
                .map(line -> line.strip().replaceFirst("\\s.*", ""))
                .toList();
    }
}
