package io.kha.internal.recipe.host;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Computes which settings systemd-sysctl makes from the files in sysctl.d. Among files of the same name the one in the first folder
 * counts. Files are read in the order of their names, and the last value of a key wins. A key with wildcards applies only to settings
 * that no other line has. Immutable.
 */
public final class SysctlFiles {
    private static final List<String> FOLDERS =
            List.of("/etc/sysctl.d/", "/run/sysctl.d/", "/usr/local/lib/sysctl.d/", "/usr/lib/sysctl.d/");

    /**
     * A line that takes effect.
     *
     * @param key the key with slashes, as below /proc/sys
     * @param value the value; empty for a key that wildcards must not change
     * @param file the file with the line
     */
    record Line(String key, Optional<String> value, String file) {
        boolean wild() {
            return key.matches(".*[*?\\[].*");
        }

        /** Whether the line's key is a setting, or a pattern that matches it. */
        boolean names(String setting) {
            return key.equals(setting)
                    || wild()
                            && Pattern.matches(
                                    ("\\Q" + key + "\\E")
                                            .replace("*", "\\E[^/]*\\Q")
                                            .replace("?", "\\E[^/]\\Q"),
                                    setting);
        }
    }

    private final List<Line> lines;

    /** Reads the files, given as path to text, and ignores those outside of sysctl's folders. */
    public SysctlFiles(Map<String, String> files) {
        var byName = new TreeMap<String, String>();
        for (var folder : FOLDERS) {
            files.keySet().stream()
                    .filter(path -> path.startsWith(folder) && path.endsWith(".conf"))
                    .forEach(path -> byName.putIfAbsent(path.substring(folder.length()), path));
        }
        var last = new LinkedHashMap<String, Line>();
        byName.values()
                .forEach(path -> files.getOrDefault(path, "")
                        .lines()
                        .forEach(text -> line(text, path).ifPresent(line -> {
                            var before = last.get(line.key());
                            if (before == null
                                    || !before.value().equals(line.value())) { // a repeated value keeps its place
                                last.remove(line.key());
                                last.put(line.key(), line);
                            }
                        })));
        lines = List.copyOf(last.values());
    }

    private static Optional<Line> line(String text, String file) {
        var line = text.strip();
        int equals = line.indexOf('=');
        if (line.isEmpty() || line.startsWith("#") || line.startsWith(";") || equals < 0 && !line.startsWith("-")) {
            return Optional.empty();
        }
        var key = (equals < 0 ? line : line.substring(0, equals)).strip();
        return Optional.of(new Line(
                path(key.startsWith("-") ? key.substring(1).strip() : key),
                equals < 0
                        ? Optional.empty()
                        : Optional.of(line.substring(equals + 1).strip()),
                file));
    }

    /** Turns a key into a path. If the first separator is a dot, dots and slashes are swapped. */
    public static String path(String key) {
        int dot = key.indexOf('.');
        int slash = key.indexOf('/');
        if (dot < 0 || slash >= 0 && slash < dot) {
            return key;
        }
        return swapped(key);
    }

    /** Turns a path into a key with dots. */
    static String key(String path) {
        return swapped(path);
    }

    private static String swapped(String text) {
        return text.replace('.', '\0').replace('/', '.').replace('\0', '/');
    }

    /** The lines that set a value, in the order in which they apply. */
    List<Line> lines() {
        return lines.stream().filter(line -> line.value().isPresent()).toList();
    }

    /**
     * Applies the lines to settings, given as path to value.
     *
     * @param settings all settings of the kernel; other keys are ignored
     */
    public void apply(Map<String, String> settings) {
        for (var line : lines()) {
            for (var setting : List.copyOf(settings.keySet())) {
                if (line.names(setting)
                        && (!line.wild()
                                || lines.stream().noneMatch(l -> l.key().equals(setting)))) {
                    set(settings, setting, line.value().orElseThrow());
                }
            }
        }
    }

    /** Sets a value as the kernel does: a change of forwarding for the host also changes it for every interface, present and future. */
    public static void set(Map<String, String> settings, String setting, String value) {
        var family = setting.startsWith("net/ipv6/") ? "net/ipv6/" : "net/ipv4/";
        boolean host = setting.equals("net/ipv4/ip_forward") || setting.equals(family + "conf/all/forwarding");
        if (host && !value.equals(settings.get(setting))) {
            settings.keySet().stream()
                    .filter(key -> key.equals("net/ipv4/ip_forward") && family.equals("net/ipv4/")
                            || key.startsWith(family + "conf/") && key.endsWith("/forwarding"))
                    .toList()
                    .forEach(key -> settings.put(key, value));
        }
        settings.put(setting, value);
    }
}
