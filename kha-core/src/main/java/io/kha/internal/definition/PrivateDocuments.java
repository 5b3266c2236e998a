package io.kha.internal.definition;

import io.kha.Cluster;
import io.kha.internal.model.ClusterParts;
import io.kha.internal.render.AuditLog;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.userfiles.ContentOrigin;
import io.kha.internal.util.Lists;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The configurations, patches and repositories that a definition takes from files. A cluster has only their text, so its {@link Sources}
 * tell which are private: all but those with {@code public: true}.
 */
public final class PrivateDocuments {
    private static final String KEY = "public";

    /** The names of the files on masters that hold a setting's document. */
    private static final Map<String, String> NAMES = Map.of(
            "kubeadm.admissionConfig", ControlPlaneFiles.OWN + "admission-control-config-file",
            "kubeadm.authenticationConfig", ControlPlaneFiles.OWN + "authentication-config",
            "kubeadm.schedulerConfig", ControlPlaneFiles.OWN + "config");

    private static final String POLICY = "kubeadm.auditPolicy";

    /** The settings whose keys are the names of their files on hosts. */
    private static final Pattern NAMED = Pattern.compile("(?:kubeadm\\.patches|system\\.repositories)\\.(.+)");

    private PrivateDocuments() {}

    /** Reads the key {@code public} beside {@code file}, and returns the reference without it. */
    static Value withoutKey(Value value, ReadContext context) {
        if (!(value instanceof Value.Fields given && given.fields().containsKey("file"))) {
            return value;
        }
        var rest = new LinkedHashMap<>(given.fields());
        var declared = rest.remove(KEY);
        if (declared != null
                && Scalars.SWITCH.read(declared, KEY + ": true", context).orElse(false)) {
            context.named(declared, KEY);
        }
        return new Value.Fields(given.where(), given.position(), rest);
    }

    /** The schema of a reference with that key. */
    static Map<String, Object> schema() {
        var keys = Schema.of(
                "file",
                Schema.of("type", "string", "description", "A file on the machine that runs kha."),
                KEY,
                Schema.of("type", "boolean", "description", "Whether plans show the file's text. Default: false."));
        return Schema.of(
                "type", "object", "additionalProperties", false, "required", List.of("file"), "properties", keys);
    }

    /** The sources of a cluster that was read from its hosts: the documents among these settings are private, and have no file yet. */
    public static Sources among(Collection<String> settings) {
        return Sources.NONE.adding(settings.stream()
                .filter(PrivateDocuments::takesDocument)
                .map(setting -> new ContentOrigin(setting, "", Map.of()))
                .toList());
    }

    private static boolean takesDocument(String setting) {
        return setting.equals(POLICY)
                || NAMES.containsKey(setting)
                || NAMED.matcher(setting).matches();
    }

    /** The texts of all documents, private or not, in a fixed order. */
    static List<String> texts(Cluster cluster) {
        var kubeadm = cluster.kubeadm();
        return Lists.concat(
                        List.of(
                                kubeadm.auditPolicy(),
                                kubeadm.admissionConfig(),
                                kubeadm.authenticationConfig(),
                                kubeadm.schedulerConfig()),
                        new TreeMap<>(kubeadm.patches()).values(),
                        new TreeMap<>(cluster.system().repositories()).values())
                .stream()
                .filter(text -> !text.isEmpty())
                .toList();
    }

    /** Whether a setting has a private document. */
    static boolean has(Sources sources, String setting) {
        return takesDocument(setting)
                && sources.origins().stream().anyMatch(origin -> origin.where().equals(setting))
                && !sources.names().containsKey(Value.beneath(setting, KEY));
    }

    /** Whether kha writes a private document to this path of a host. */
    public static boolean isAt(String path, Cluster cluster) {
        var sources = ClusterSources.of(cluster);
        return sources.origins().stream()
                .map(ContentOrigin::where)
                .anyMatch(setting -> has(sources, setting) && isFileOf(setting, path));
    }

    private static boolean isFileOf(String setting, String path) {
        var named = NAMED.matcher(setting);
        return setting.equals(POLICY)
                ? path.startsWith(AuditLog.POLICIES)
                : path.endsWith("/" + (named.matches() ? named.group(1) : NAMES.get(setting)));
    }

    /** Returns a cluster as YAML for other people, with the name of its setting in place of each secret and private document. */
    public static String yamlWithoutThem(Cluster cluster) {
        var sources = ClusterSources.of(cluster);
        return DefinitionText.yaml(ClusterParts.draft(cluster), new SecretReferences() {
            @Override
            public Map<String, String> of(String where, Object secret) {
                return Map.of("file", where);
            }

            @Override
            public Object document(String where, String text) {
                return has(sources, where) ? of(where, text) : text;
            }
        });
    }
}
