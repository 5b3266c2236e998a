package io.kha.internal.simulation.host;

import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A unit file with its drop-ins, as systemd reads them. Immutable. */
public final class UnitFile {
    private static final List<String> FOLDERS = List.of(
            Units.ETC,
            "/run/systemd/system/",
            "/usr/local/lib/systemd/system/",
            "/usr/lib/systemd/system/",
            "/lib/systemd/system/");
    private static final Pattern WORD = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*)\"|'([^']*)'|(\\S+)");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?([A-Za-z_][A-Za-z0-9_]*)}?");
    private final List<Map.Entry<String, String>> settings = new ArrayList<>();

    public UnitFile(String text) {
        var joined = text.replaceAll("\\\\\\R\\s*", " ");
        for (var line : joined.lines().map(String::strip).toList()) {
            int equals = line.indexOf('=');
            if (equals > 0 && !line.startsWith("#") && !line.startsWith(";")) {
                settings.add(Map.entry(
                        line.substring(0, equals).strip(),
                        line.substring(equals + 1).strip()));
            }
        }
    }

    /** The values of a setting; an empty one forgets those before. */
    List<String> all(String name) {
        var values = new ArrayList<String>();
        for (var setting : settings) {
            if (setting.getKey().equals(name)) {
                if (setting.getValue().isEmpty()) {
                    values.clear();
                } else {
                    values.add(setting.getValue());
                }
            }
        }
        return values;
    }

    /** The last value of a setting; empty when it is not set. */
    public String last(String name) {
        var values = all(name);
        return values.isEmpty() ? "" : values.getLast();
    }

    List<String> targets() {
        return all("WantedBy").stream().flatMap(line -> words(line).stream()).toList();
    }

    String shown(boolean started) {
        return "Type=" + last("Type") + "\nRemainAfterExit="
                + last("RemainAfterExit").replaceFirst("^(false|0|)$", "no") + "\nInactiveExitTimestampMonotonic="
                + (started ? 1 : 0) + "\n";
    }

    /** The variables it sets, with those of its environment files read by name. */
    Map<String, String> environment(Function<String, String> file) {
        var variables = new LinkedHashMap<String, String>();
        all("Environment").forEach(line -> words(line).forEach(word -> put(variables, word)));
        for (var path : all("EnvironmentFile")) {
            file.apply(path.replaceFirst("^-", ""))
                    .replace("\\\n", "")
                    .lines()
                    .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
                    .forEach(line -> put(variables, line.strip()));
        }
        all("UnsetEnvironment").forEach(line -> words(line).forEach(variables::remove));
        return variables;
    }

    /** Program and arguments of the main process; empty when there is none. */
    List<String> argv(Map<String, String> environment) {
        var argv = new ArrayList<String>();
        for (var word : words(last("ExecStart").replaceFirst("^[-@:+!]+", "").replace("%%", "%"))) {
            if (word.matches("\\$[A-Za-z_][A-Za-z0-9_]*")) {
                argv.addAll(words(environment.getOrDefault(word.substring(1), "")));
            } else {
                argv.add(VARIABLE.matcher(word)
                        .replaceAll(m ->
                                java.util.regex.Matcher.quoteReplacement(environment.getOrDefault(m.group(1), ""))));
            }
        }
        return argv;
    }

    private static void put(Map<String, String> variables, String word) {
        int equals = word.indexOf('=');
        if (equals > 0) {
            variables.put(word.substring(0, equals), word.substring(equals + 1).replaceFirst("^([\"'])(.*)\\1$", "$2"));
        }
    }

    public static List<String> words(String line) {
        var words = new ArrayList<String>();
        var matcher = WORD.matcher(line);
        while (matcher.find()) {
            words.add(
                    matcher.group(1) != null
                            ? matcher.group(1).replaceAll("\\\\(.)", "$1")
                            : matcher.group(2) != null ? matcher.group(2) : matcher.group(3));
        }
        return words;
    }

    /** The files that the unit deletes before each start. */
    List<String> removedBeforeStart() {
        return all("ExecStartPre").stream()
                .filter(command -> command.startsWith("/bin/rm -f "))
                .flatMap(command -> words(command).stream().skip(2))
                .toList();
    }

    /** Where systemd finds a unit; empty if nowhere. */
    static String path(String name, Files files) {
        return FOLDERS.stream()
                .map(f -> f + name)
                .filter(files::isFile)
                .findFirst()
                .orElse("");
    }

    /** The unit's file and its drop-ins. These go by name, and the first directory with a name wins. */
    static List<String> paths(String name, Files files) {
        var path = path(name, files);
        var dropIns = new TreeMap<String, String>();
        for (var folder : FOLDERS) {
            files.below(folder + name + ".d").stream()
                    .filter(p -> p.endsWith(".conf"))
                    .forEach(p -> dropIns.putIfAbsent(p.substring(folder.length()), p));
        }
        return path.isEmpty() ? List.of() : Lists.concat(List.of(path), List.copyOf(dropIns.values()));
    }

    /** With its drop-ins. */
    static @Nullable String read(String name, Files files) {
        var paths = paths(name, files);
        return paths.isEmpty() ? null : paths.stream().map(files::text).collect(Collectors.joining("\n"));
    }
}
