package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.Secret;
import io.kha.internal.model.ClusterParts;
import io.kha.internal.model.SafeDefault;
import io.kha.internal.util.Fingerprints;
import io.kha.internal.util.Lists;
import io.kha.internal.util.TextDigest;
import io.kha.transport.Content;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The names that follow from the content of the control plane's files: directories, the audit policy's file, and the annotation of
 * patched pods. Plans and pod specs show them, so private content enters them only as a {@linkplain Fingerprints fingerprint}. So does
 * every configuration, patch and policy, because a cluster does not always know whether such a text came from a private file.
 *
 * <p>Earlier releases used the plain SHA-256. Masters keep such a name until its content changes, because another name restarts the
 * component.
 */
public final class ContentNames {
    private static final String POLICY = AuditLog.POLICIES + "[0-9a-f]{8}\\.yaml";
    private static final Pattern NAME =
            Pattern.compile("(" + ControlPlaneFiles.DIRECTORY + "|" + POLICY + ")|" + Patches.NOTED.pattern());

    private static final List<Read.File> MANIFESTS = Patches.TARGETS.stream()
            .map(pod -> Read.text("/etc/kubernetes/manifests/" + pod + ".yaml"))
            .toList();

    /** While the manifest is missing, the note of changed flags or the document of kubeadm init still names the policy. */
    private static final List<Read.File> APISERVER_FLAGS = List.of(
            Read.text("/etc/kubernetes/manifests/kube-apiserver.yaml"),
            Read.text(UnitProgram.APISERVER.unitPath()),
            Read.text("/etc/kubernetes/kha-init.yaml"),
            Read.text("/var/lib/kha/settings/" + SettingGroup.APISERVER));

    private static final Read.File NOTE = Read.text(ControlPlaneFiles.NOTE);

    /** All files of a master that can hold a name. */
    public static final List<Read.File> SOURCES = Lists.concat(List.of(NOTE), MANIFESTS, APISERVER_FLAGS).stream()
            .distinct()
            .toList();

    private ContentNames() {}

    /** Those of the {@link #SOURCES} that can hold a name of this definition. */
    public static List<Read.File> reads(Cluster cluster) {
        return Lists.concat(
                List.of(NOTE),
                cluster.kubeadm().patches().isEmpty() ? List.of() : MANIFESTS,
                cluster.kubeadm().auditPolicy().isEmpty() ? List.of() : APISERVER_FLAGS);
    }

    /** The names in a text. */
    public static Stream<String> in(String text) {
        return NAME.matcher(text).results().map(it -> it.group(1) == null ? it.group(2) : it.group(1));
    }

    /** The names in the files of a backup, by their paths. */
    public static List<String> in(Map<String, Secret> files) {
        return files.entrySet().stream()
                .map(it -> it.getKey() + " "
                        + (it.getKey().endsWith(Patches.OWN) ? it.getValue().revealText() : ""))
                .flatMap(ContentNames::in)
                .toList();
    }

    /** The salted name, unless the masters have only one of the earlier names. */
    static String chosen(Cluster cluster, String salted, String... earlier) {
        var present = ClusterParts.builtWith(cluster).names();
        return present.contains(salted)
                ? salted
                : Stream.of(earlier).filter(present::contains).findFirst().orElse(salted);
    }

    /**
     * The name for a set of files.
     *
     * @param isDocument tells the user's configurations and patches by their names
     */
    static String of(String prefix, Map<String, ConfigFile> files, Predicate<String> isDocument, Cluster cluster) {
        return chosen(
                cluster,
                prefix
                        + digest(
                                files,
                                cluster,
                                it -> isDocument.test(it.getKey())
                                        || it.getValue().isPrivateCopy()),
                prefix + digest(files, cluster, it -> isDocument.test(it.getKey())), // while the copies were public
                plain(prefix, files, cluster));
    }

    /** The name that earlier releases gave a set of files. */
    static String plain(String prefix, Map<String, ConfigFile> files, Cluster cluster) {
        return prefix + digest(files, cluster, _ -> false);
    }

    /** Secrets are always salted. A copy without a mode counts as 0644, which it once had. */
    private static String digest(
            Map<String, ConfigFile> files, Cluster cluster, Predicate<Map.Entry<String, ConfigFile>> isSalted) {
        var lines = new StringBuilder();
        for (var entry : new TreeMap<>(files).entrySet()) {
            var file = entry.getValue();
            boolean secret = file.content() instanceof Content.Hidden && !file.isPrivateCopy();
            var sha256 = file.content().sha256();
            lines.append(entry.getKey() + " " + (file.hasAutomaticMode() ? "0644" : file.mode()) + " ")
                    .append(secret || isSalted.test(entry) ? Fingerprints.of(sha256, cluster.name()) : sha256)
                    .append("\n");
        }
        return TextDigest.of(lines.toString()).substring(0, 12);
    }

    /** The paths that the masters have in place of those which the definition alone gives, by the latter. */
    public static Map<String, String> kept(Cluster cluster) {
        var kept = new TreeMap<String, String>();
        if (!ClusterParts.builtWith(cluster).names().isEmpty()) {
            var paths =
                    new ArrayList<Function<Cluster, Optional<String>>>(List.of(Patches::folder, AuditLog::policyPath));
            ControlPlaneFiles.PROGRAMS.forEach(program -> paths.add(it -> ControlPlaneFiles.folder(it, program)));
            var alone = ClusterParts.asBuilt(cluster, SafeDefault.ALL);
            paths.forEach(path -> path.apply(alone)
                    .ifPresent(name -> kept.put(name, path.apply(cluster).orElse(name))));
            kept.entrySet().removeIf(it -> it.getKey().equals(it.getValue()));
        }
        return kept;
    }
}
