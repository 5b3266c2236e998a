package io.kha.internal.render;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
    private static final Pattern VERSION = Pattern.compile("(?m)^\\s*version\\s*=\\s*(\\d{1,3})");
    private static final String SETTING = "  config_path = \"" + FOLDER + "\"";
    private static final String NOTE = "# Added by kha for the mirrors of registries.";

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
            lines.addAll(List.of(NOTE, "[plugins." + plugin(configuration) + ".registry]", SETTING));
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

    /** The name of the plugin for images, which depends on the format of the configuration. */
    public static String plugin(String configuration) {
        int format = format(configuration);
        return format >= 3 ? "\"io.containerd.cri.v1.images\"" : format == 2 ? "\"io.containerd.grpc.v1.cri\"" : "cri";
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
