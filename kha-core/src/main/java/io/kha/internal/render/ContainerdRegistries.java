package io.kha.internal.render;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The folder with the settings for registries, which containerd's configuration names ({@code config_path}). */
public final class ContainerdRegistries {
    /** The folder that kha uses if the configuration names none. */
    public static final String FOLDER = "/etc/containerd/certs.d";

    private static final String PLUGIN =
            "\\s*\\[\\s*plugins\\s*\\.\\s*[\"']?(?:io\\.containerd\\.(?:cri\\.v1\\.images|grpc\\.v1\\.cri)|cri)[\"']?\\s*\\.\\s*registry\\s*";
    private static final Pattern SECTION = Pattern.compile(PLUGIN + "].*");
    private static final Pattern OTHER_WAY =
            Pattern.compile(PLUGIN + "\\.\\s*(mirrors\\s*\\.|configs\\s*\\..*\\.\\s*tls\\s*]).*");
    private static final Pattern TABLE = Pattern.compile("\\s*\\[[^]=]*].*");
    private static final Pattern NAMED = Pattern.compile("\\s*config_path\\s*=\\s*[\"']([^\"']*)[\"'].*");
    private static final Pattern LIST = Pattern.compile("(?m)^[ \\t]*endpoint\\s*=\\s*\\[[^]]*]");
    private static final Pattern VERSION = Pattern.compile("(?m)^\\s*version\\s*=\\s*(\\d{1,3})");
    private static final String SETTING = "  config_path = \"" + FOLDER + "\"";
    private static final String NOTE = "# Added by kha for the mirrors of registries.";

    public static final String IMAGES = "\"io.containerd.cri.v1.images\"";
    private static final Pattern OF_LATER_FORMATS =
            Pattern.compile("(?m)^[ \\t]*(imports\\s*=|\\[.*io\\.containerd\\.(grpc\\.v1\\.cri|cri\\.v1\\.runtime))");

    private ContainerdRegistries() {}

    /** The folder that a configuration names; the first one if there are several. */
    public static Optional<String> folder(String configuration) {
        var lines = configuration.lines().toList();
        var at = setting(lines);
        return Optional.of(at < 0 ? "" : NAMED.matcher(lines.get(at)).replaceFirst("$1"))
                .map(folders -> folders.split(":", -1)[0].strip().replaceFirst("/+$", ""))
                .filter(folder -> !folder.isEmpty());
    }

    /** The table of a configuration that names mirrors or certificates in the older way. With it, containerd refuses a folder. */
    public static Optional<String> otherWay(String configuration) {
        return configuration
                .lines()
                .filter(line -> OTHER_WAY.matcher(line).matches())
                .map(String::strip)
                .findFirst();
    }

    /** The mirrors that a configuration names in the older way, by registry. */
    public static Map<String, List<String>> mirrors(String configuration) {
        var all = new TreeMap<String, List<String>>();
        var inOneLine = LIST.matcher(configuration)
                .replaceAll(list -> Matcher.quoteReplacement(list.group().replaceAll("#.*|\\R", " ")));
        new TomlText(inOneLine).values().forEach((path, value) -> {
            if (path.size() == 6 && path.get(3).equals("mirrors") && path.get(5).equals("endpoint")) {
                all.put(
                        path.get(4),
                        TomlText.strings(value).stream()
                                .map(address -> address.replaceFirst("/+$", ""))
                                .toList());
            }
        });
        return all;
    }

    /** Returns the configuration with {@link #FOLDER}. All other lines stay. */
    public static String named(String configuration) {
        var lines = new ArrayList<>(
                configuration.isBlank()
                        ? List.of("version = 2")
                        : configuration.lines().toList());
        var section = section(lines);
        var setting = setting(lines);
        if (setting >= 0) {
            lines.set(setting, lines.get(setting).replaceFirst("\\S.*", "") + SETTING.strip());
        } else if (section >= 0) {
            lines.add(section + 1, SETTING);
        } else {
            lines.addAll(List.of(NOTE, "[plugins." + plugins(configuration).getFirst() + ".registry]", SETTING));
        }
        return String.join("\n", lines) + "\n";
    }

    /** Returns the configuration without the lines that {@link #named} adds at its end. */
    static String unnamed(String configuration) {
        var at = configuration.indexOf(NOTE);
        return at < 0 || !configuration.endsWith(SETTING + "\n") ? configuration : configuration.substring(0, at);
    }

    /** The version of a configuration's format. */
    public static int format(String configuration) {
        var version = VERSION.matcher(configuration);
        return version.find() ? Integer.parseInt(version.group(1)) : configuration.isBlank() ? 2 : 1;
    }

    /**
     * The names of the plugin for images in a configuration. Format 1 needs two: containerd 1 reads only the short one there, and 2.0 to 2.2
     * only the other, because they skip the plugins' migration for that format.
     */
    public static List<String> plugins(String configuration) {
        int format = format(configuration);
        return format < 2 ? List.of("cri", IMAGES) : List.of(format == 2 ? "\"io.containerd.grpc.v1.cri\"" : IMAGES);
    }

    /**
     * Whether a file has format 1, and the plugin's short name may do harm in it. containerd 1 refuses that name if an import has format 2,
     * and containerd 2 replaces a table with a long name by it.
     */
    public static boolean needsVersion(String configuration) {
        return format(configuration) < 2
                && OF_LATER_FORMATS
                        .matcher(new TomlText(configuration).givenBack().text())
                        .find();
    }

    /** Returns a file of format 1 with its folder under both {@link #plugins}, and other files as they are. */
    public static String underBothNames(String configuration) {
        var file = new TomlText(configuration);
        var table = "plugins." + IMAGES + ".registry";
        return file.value("plugins.cri.registry.config_path")
                .filter(folder -> !folder.equals("\"\"")
                        && file.value(table + ".config_path").isEmpty())
                .flatMap(folder -> file.keeping(table, "config_path", folder))
                .map(TomlText::text)
                .orElse(configuration);
    }

    private static int section(List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            if (SECTION.matcher(lines.get(i)).matches()) {
                return i;
            }
        }
        return -1;
    }

    private static int setting(List<String> lines) {
        var section = section(lines);
        for (int i = section + 1; section >= 0 && i < lines.size(); i++) {
            if (TABLE.matcher(lines.get(i)).matches()) {
                return -1;
            }
            if (NAMED.matcher(lines.get(i)).matches()) {
                return i;
            }
        }
        return -1;
    }
}
