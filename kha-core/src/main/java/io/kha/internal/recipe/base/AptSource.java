package io.kha.internal.recipe.base;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An entry of a host's apt sources, see {@code sources.list(5)}. If two entries of a repository name different keys, apt reads no
 * sources at all. Before apt 3, that includes an entry without a key after one with a key; kha avoids that on every host.
 *
 * @param file the file with the entry
 * @param suite {@code /} for a flat repository
 * @param packages whether the entry is for packages, not only for source code
 * @param signedBy the file, fingerprints or text of the key; empty if every key of the host is accepted
 */
public record AptSource(String file, String uri, String suite, boolean packages, String signedBy) {
    private static final Pattern LINE = Pattern.compile(
            "\\s*(deb|deb-src)\\s+(?:\\[([^]]*)]\\s+)?(\"[^\"]*\"|[^\\s\"#]+)\\s+(\"[^\"]*\"|[^\\s\"#]+).*");
    private static final Pattern OPTION = Pattern.compile("([^\\s=]+)=(\"[^\"]*\"|\\S*)");
    private static final Pattern HOST = Pattern.compile("^[^/]*//[^/]*");
    private static final Pattern OFF = Pattern.compile("no|false|without|off|disable|0");

    /** Reads the apt sources from files, given as path to text. */
    public static List<AptSource> in(Map<String, String> files) {
        var sources = new ArrayList<AptSource>();
        files.forEach((path, text) -> {
            if (path.startsWith("/etc/apt/") && path.endsWith(".list")) {
                text.lines().forEach(line -> line(path, line, sources));
            } else if (path.startsWith("/etc/apt/") && path.endsWith(".sources")) {
                stanzas(text).forEach(fields -> stanza(path, fields, sources));
            }
        });
        return sources;
    }

    private static void line(String file, String line, List<AptSource> sources) {
        var matcher = LINE.matcher(line);
        if (matcher.matches()) {
            var options = matcher.group(2) == null ? "" : matcher.group(2);
            var key = OPTION.matcher(options)
                    .results()
                    .filter(o -> o.group(1).equals("signed-by"))
                    .map((MatchResult o) -> bare(o.group(2)))
                    .findFirst()
                    .orElse("");
            var packages = matcher.group(1).equals("deb");
            sources.add(new AptSource(file, bare(matcher.group(3)), bare(matcher.group(4)), packages, key));
        }
    }

    private static String bare(String word) {
        return word.replace("\"", "");
    }

    /** The stanzas of a file in the format of control files, field to value, the fields' names in lower case. */
    private static List<Map<String, String>> stanzas(String text) {
        var stanzas = new ArrayList<Map<String, String>>();
        Map<String, String> fields = new HashMap<>();
        stanzas.add(fields);
        var field = "";
        for (var line : text.lines().toList()) {
            int colon = line.indexOf(':');
            if (line.isBlank()) {
                fields = new HashMap<>();
                stanzas.add(fields);
            } else if (Character.isWhitespace(line.charAt(0))) {
                fields.merge(field, line.strip(), (a, b) -> a + "\n" + b);
            } else if (colon > 0 && !line.startsWith("#")) {
                field = line.substring(0, colon).strip().toLowerCase(Locale.ROOT);
                fields.put(field, line.substring(colon + 1).strip());
            }
        }
        return stanzas;
    }

    private static void stanza(String file, Map<String, String> fields, List<AptSource> sources) {
        if (OFF.matcher(fields.getOrDefault("enabled", "yes").toLowerCase(Locale.ROOT))
                .matches()) {
            return;
        }
        var packages = words(fields, "types").anyMatch("deb"::equals);
        words(fields, "uris")
                .forEach(uri -> words(fields, "suites")
                        .forEach(suite -> sources.add(new AptSource(
                                file,
                                uri,
                                suite,
                                packages,
                                fields.getOrDefault("signed-by", "").strip()))));
    }

    private static Stream<String> words(Map<String, String> fields, String name) {
        return Stream.of(fields.getOrDefault(name, "").split("\\s+")).filter(word -> !word.isEmpty());
    }

    /** apt's error message if these files contradict each other; empty if apt accepts them. */
    public static Optional<String> conflict(SortedMap<String, String> files) {
        var keys = new HashMap<String, String>();
        for (var source : in(files)) {
            var before = keys.getOrDefault(source.place(), "");
            if (!before.isEmpty() && !before.equals(source.signedBy())) {
                return Optional.of("Conflicting values set for option Signed-By regarding source " + source.uri() + " "
                        + source.suite() + ": " + before + " != " + source.signedBy());
            }
            keys.put(source.place(), before.isEmpty() ? source.signedBy() : before);
        }
        return Optional.empty();
    }

    /** Whether apt refuses its sources because of a file with this text. */
    public static boolean refuses(SortedMap<String, String> files, String file, String text) {
        var without = new TreeMap<>(files);
        without.remove(file);
        var with = new TreeMap<>(without);
        with.put(file, text);
        return conflict(with).isPresent() && conflict(without).isEmpty();
    }

    /** Whether the entry is a flat repository at an address. */
    public boolean isAt(String address) {
        return (suite.equals("/") || suite.equals("./")) && place(uri).equals(place(address));
    }

    /** The repository's identity: apt ignores slashes at the end, and upper and lower case in host names. */
    private String place() {
        return place(uri) + " " + suite;
    }

    private static String place(String uri) {
        return HOST.matcher(uri.replaceFirst("/+$", ""))
                .replaceFirst(host -> host.group()
                        .toLowerCase(Locale.ROOT)
                        .replace("\\", "\\\\")
                        .replace("$", "\\$"));
    }
}
