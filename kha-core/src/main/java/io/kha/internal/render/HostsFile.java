package io.kha.internal.render;

import io.kha.Host;
import io.kha.internal.util.Ip;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the cluster's hosts into {@code /etc/hosts}, between two marker lines. Other lines stay unless they contradict a name. */
public final class HostsFile {
    /** Ends the lines of names that are not the cluster's hosts. */
    private static final String FURTHER = " # system.hosts";

    private static final String WAS = "# kha, was: ";

    /** Loopback, link-local and multicast addresses, as distributions and clouds list them. */
    private static final String DEFAULTS = "(127|0|169\\.254)\\..*|::1?|f[ef]\\w\\w:.*";

    private HostsFile() {}

    /**
     * Replaces kha's block in the file's text, or adds the block at the end. A second merge changes nothing.
     */
    public static String merge(String existing, List<Host> hosts) {
        return merge(existing, hosts, Map.of());
    }

    /** The same with further names. Resolvers would also use another address of such a name, so its line is set aside. */
    public static String merge(String existing, List<Host> hosts, Map<String, String> names) {
        var lines = Stream.concat(
                hosts.stream().map(h -> h.address() + " " + h.name()),
                names.entrySet().stream().map(name -> name.getValue() + " " + name.getKey() + FURTHER));
        var block = KhaBlock.in(existing);
        block.others().replaceAll(line -> setAside(line.replaceFirst("^.*?" + WAS, ""), names));
        return block.with(lines.toList(), List::size);
    }

    private static String setAside(String line, Map<String, String> names) {
        var words = words(line);
        var kept = words.stream()
                .filter(word -> !names.containsKey(word)
                        || Ip.canonical(names.get(word)).equals(Ip.canonical(words.getFirst())))
                .toList();
        return kept.equals(words) ? line : (kept.size() > 1 ? String.join(" ", kept) + " " : "") + WAS + line;
    }

    private static List<String> words(String line) {
        return List.of(line.replaceFirst("#.*", "").strip().split("\\s+", -1));
    }

    /** The addresses that all lines of the file give a name. */
    public static List<String> resolve(String text, String name) {
        return text.lines()
                .map(HostsFile::words)
                .filter(words -> words.indexOf(name) > 0)
                .map(words -> Ip.canonical(words.getFirst()))
                .distinct()
                .toList();
    }

    /** The names outside of kha's block, except a distribution's defaults and the lines with the name or address of one of these hosts. */
    public static List<String> otherNames(String text, List<Host> hosts) {
        var own = hosts.stream().map(host -> firstLabel(host.name())).collect(Collectors.toSet());
        var addresses = hosts.stream().map(Host::address).collect(Collectors.toSet());
        return KhaBlock.in(text).others().stream()
                .map(HostsFile::words)
                .filter(words -> !words.getFirst().matches(DEFAULTS))
                .filter(words -> !addresses.contains(Ip.canonical(words.getFirst())))
                .map(words -> words.subList(1, words.size()))
                .filter(names -> names.stream().map(HostsFile::firstLabel).noneMatch(own::contains))
                .flatMap(List::stream)
                .toList();
    }

    private static String firstLabel(String name) {
        return name.replaceFirst("\\..*", "").toLowerCase(Locale.ROOT);
    }

    /** The addresses in kha's block. */
    public static List<String> addresses(String text) {
        return entries(text).map(words -> words.getFirst()).toList();
    }

    /** The addresses in kha's block by their hosts' names. */
    public static Map<String, String> byName(String text) {
        return entries(text)
                .filter(words -> words.size() > 1)
                .collect(Collectors.toMap(words -> words.get(1), words -> words.get(0), (first, _) -> first));
    }

    private static Stream<List<String>> entries(String text) {
        return KhaBlock.in(text).own().stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#") && !line.endsWith(FURTHER))
                .map(line -> List.of(line.strip().split("\\s+")));
    }
}
