package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.Kubeadm.Component;
import io.kha.Secret;
import io.kha.internal.model.SafeDefault;
import io.kha.internal.nodes.ControlPlanePaths;
import io.kha.internal.util.YamlTrees;
import io.kha.transport.Content;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The files that masters get for the control plane, and the flags that name kha's own among them.
 *
 * <p>A program's files are in one folder, which is named after their content. So other files are another setting, which is put in force
 * and taken back like a flag, and a program that restarts before its turn still finds the files that it had. A pod sees that folder at a
 * path that never changes. A unit has no mounts, so there the path is replaced in flags and files.
 */
public final class ControlPlaneFiles {
    public static final String FOLDER = ControlPlanePaths.FILES;
    /** Begins the names of the files that kha makes from settings. */
    public static final String OWN = "kha-";

    public static final List<Component> PROGRAMS =
            List.of(Component.APISERVER, Component.CONTROLLER_MANAGER, Component.SCHEDULER);

    /** The host's note of the files and directories that a definition has given it. */
    public static final String NOTE = "/var/lib/kha/settings/files";

    /** Matches the path of a directory that is named after its content. */
    public static final String DIRECTORY = FOLDER + "[a-z-]+-[0-9a-f]{12}";

    /** A {@code runAsUser} other than 0, as a field or in the path of a JSON patch. */
    private static final Pattern USER =
            Pattern.compile("(?m)^[^#\\n]*\\brunAsUser\\b(?!\"?(?:,?\\s*\"?value\"?)?\\s*:\\s*0\\b)");

    private ControlPlaneFiles() {}

    /** Whether a patch or a manifest makes a pod run as another user than root. */
    public static boolean setsUser(String text) {
        return USER.matcher(text).find();
    }

    /** The folder in which flags and files name the files of a program. */
    public static String seenAt(Component program) {
        return ControlPlanePaths.files(program.name());
    }

    /** All files of a master, by their paths there. */
    public static Map<String, ConfigFile> all(Cluster cluster) {
        var all = new TreeMap<>(Patches.files(cluster));
        AuditLog.policyPath(cluster).ifPresent(path -> all.put(path, AuditLog.file(cluster)));
        for (var program : PROGRAMS) {
            folder(cluster, program)
                    .ifPresent(folder -> named(cluster, program)
                            .forEach((name, file) -> all.put(folder + "/" + name, resolved(file, cluster, program))));
        }
        return all;
    }

    /** The same files with the content that one master gets. */
    public static Map<String, ConfigFile> on(Host master, Cluster cluster) {
        var all = all(cluster);
        Patches.folder(cluster)
                .ifPresent(folder -> OwnUrls.patches(cluster)
                        .forEach((name, text) -> all.put(
                                folder + "/" + name,
                                ConfigFile.text(OwnUrls.on(master, text)).mode("0600"))));
        return all;
    }

    /** Whether a path is among {@link #all} of some definition. */
    public static boolean isOne(String path) {
        return path.startsWith(FOLDER) || path.startsWith(AuditLog.POLICIES);
    }

    /** The texts that a program is given by a flag, by that flag. */
    private static Map<String, String> configurations(Cluster cluster, Component program) {
        var kubeadm = cluster.kubeadm();
        var texts = new TreeMap<String, String>();
        if (program == Component.APISERVER) {
            texts.put("admission-control-config-file", kubeadm.admissionConfig());
            texts.put("authentication-config", kubeadm.authenticationConfig());
        } else if (program == Component.SCHEDULER) {
            texts.put("config", scheduler(cluster));
        }
        texts.values().removeIf(String::isEmpty);
        texts.replaceAll((_, text) -> withoutBraces(text));
        return texts;
    }

    /** Kubernetes takes a text for JSON if it begins with a brace, as YAML may too. */
    static String withoutBraces(String text) {
        return text.stripLeading().startsWith("{") ? Yaml.write(Yaml.tree(document(text))) : text;
    }

    private static ObjectNode document(String text) {
        return (ObjectNode) YamlTrees.read(text).stream()
                .filter(JsonNode::isObject)
                .findFirst()
                .orElseThrow();
    }

    /** With a configuration, the scheduler ignores the flag that names its kubeconfig. */
    private static String scheduler(Cluster cluster) {
        var text = cluster.kubeadm().schedulerConfig();
        if (text.isEmpty()) {
            return text;
        }
        var document = document(text);
        var connection = document.get("clientConnection") instanceof ObjectNode given
                ? given
                : document.putObject("clientConnection");
        if (!connection.path("kubeconfig").asString("").isEmpty()) {
            return text;
        }
        connection.put(
                "kubeconfig",
                cluster.binaries().isPresent() ? UnitProgram.SCHEDULER.kubeconfig() : "/etc/kubernetes/scheduler.conf");
        return Yaml.write(Yaml.tree(document));
    }

    private static Map<String, ConfigFile> named(Cluster cluster, Component program) {
        var files = new TreeMap<>(cluster.kubeadm().files(program));
        configurations(cluster, program)
                .forEach((flag, text) ->
                        files.put(OWN + flag, ConfigFile.text(text).mode("0600")));
        TokenIssuer.of(cluster).stream()
                .filter(issuer -> program == Component.APISERVER && !issuer.ca().isEmpty())
                .forEach(issuer -> files.put(issuer.caFile(), ConfigFile.text(issuer.ca())));
        return files;
    }

    /** The flags of an issuer, and those that name the files which kha makes from settings. */
    public static Map<String, String> flags(Cluster cluster, Component program) {
        var flags = new TreeMap<String, String>();
        configurations(cluster, program).keySet().forEach(flag -> flags.put(flag, Kubeadm.path(program, OWN + flag)));
        if (program == Component.APISERVER) {
            cluster.kubeadm().oidc().map(TokenIssuer::flags).ifPresent(flags::putAll);
            if (SafeDefault.OIDC_GROUPS_PREFIX.isOn(cluster)) {
                flags.put("oidc-groups-prefix", SafeDefault.GROUPS_PREFIX);
            }
        }
        return flags;
    }

    /** Whether a path in a program's flag is that of a file which the definition gives it. */
    public static boolean has(Cluster cluster, Component program, String path) {
        return cluster.kubeadm().files(program).keySet().stream()
                .anyMatch(name -> Kubeadm.path(program, name).equals(path));
    }

    /** Where masters have the files of a program; empty if it has none. */
    public static Optional<String> folder(Cluster cluster, Component program) {
        return Optional.of(named(cluster, program))
                .filter(files -> !files.isEmpty())
                .map(files ->
                        ContentNames.of(seenAt(program) + "-", files, ControlPlaneFiles::isConfiguration, cluster));
    }

    /** Of kha's own files, only an issuer's CA does not come from a configuration. */
    private static boolean isConfiguration(String name) {
        return name.startsWith(OWN) && !name.endsWith(".crt");
    }

    /** A text that names files of a program, as the program has to get it. */
    public static String resolved(String text, Cluster cluster, Component program) {
        var stable = seenAt(program) + "/";
        return cluster.binaries().isPresent() && text.contains(stable)
                ? text.replace(
                        stable,
                        folder(cluster, program).map(folder -> folder + "/").orElse(stable))
                : text;
    }

    private static ConfigFile resolved(ConfigFile file, Cluster cluster, Component program) {
        if (file.content() instanceof Content.Text text) {
            return ConfigFile.text(resolved(text.text(), cluster, program)).mode(file.mode());
        }
        var bytes = new String(file.content().inline(), StandardCharsets.ISO_8859_1); // keeps every byte
        var content = Secret.of(resolved(bytes, cluster, program).getBytes(StandardCharsets.ISO_8859_1));
        var same = file.isPrivateCopy() ? ConfigFile.copy(content) : ConfigFile.secret(content);
        return file.hasAutomaticMode() ? same : same.mode(file.mode());
    }
}
