package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.internal.model.ClusterParts;
import io.kha.internal.util.FlagValues;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * kubeadm's patches of static pods. kubeadm does not remember them, so each of its commands that writes a manifest is given their folder.
 * A last patch of kha's own annotates each patched pod, so a manifest tells which patches it was written with.
 */
public final class Patches {
    /** The static pods, by the names of their manifests. */
    public static final List<String> TARGETS =
            List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler");

    /** Ends the name of a strategic patch of kha's own. */
    static final String OWN = "~kha.yaml";

    private static final String ANNOTATION = "io.kha/patches";
    private static final String DIGEST = "sha256-";
    private static final String FOLDER = ControlPlaneFiles.FOLDER + "patches-";

    /** Matches the annotation, with its value as the group. */
    static final Pattern NOTED = Pattern.compile(Pattern.quote(ANNOTATION) + "\"?: *\"?(" + DIGEST + "[0-9a-f]+)");

    private Patches() {}

    /** Whether a patch is kha's own. A definition's names cannot have a tilde. */
    public static boolean isOwn(String name) {
        return name.contains("~");
    }

    /** The patches of a static pod, by their names. */
    private static Map<String, ConfigFile> of(Cluster cluster, String target) {
        var patches = new TreeMap<String, ConfigFile>();
        cluster.kubeadm()
                .patches()
                .forEach((name, text) -> patches.put(name, ConfigFile.text(text).mode("0600")));
        ApiserverProxy.patch(cluster)
                .ifPresent(text ->
                        patches.put(ApiserverProxy.PATCH, ConfigFile.text(text).mode("0600")));
        patches.keySet().removeIf(name -> !name.startsWith(target));
        return patches;
    }

    /** The texts of a static pod's patches. */
    public static List<String> texts(Cluster cluster, String target) {
        return of(cluster, target).values().stream()
                .map(file -> new String(file.content().inline(), StandardCharsets.UTF_8))
                .toList();
    }

    /** Whether a manifest was written with patches that the definition no longer tells. */
    public static boolean areUnknown(String manifest, Cluster cluster, String target) {
        return NOTED.matcher(manifest).find() && differ(manifest, cluster, target);
    }

    /** The value of a pod's annotation; empty without patches. Its directory tells an earlier value while the manifest is missing. */
    private static String annotation(Cluster cluster, String target) {
        var patches = of(cluster, target);
        if (patches.isEmpty()) {
            return "";
        }
        Function<String, String> plain = pod -> ContentNames.plain(DIGEST, of(cluster, pod), cluster);
        var folder = ContentNames.plain(FOLDER, named(cluster, plain), cluster);
        var value = ContentNames.of(DIGEST, patches, name -> !isOwn(name), cluster);
        var present = ClusterParts.builtWith(cluster).names();
        return present.contains(folder) && !present.contains(value) ? plain.apply(target) : value;
    }

    /** Whether a manifest was written with other patches than the definition's. One that is missing was not. */
    public static boolean differ(String manifest, Cluster cluster, String target) {
        var noted = NOTED.matcher(manifest);
        return !manifest.isEmpty() && !(noted.find() ? noted.group(1) : "").equals(annotation(cluster, target));
    }

    private static Map<String, ConfigFile> named(Cluster cluster) {
        return named(cluster, target -> annotation(cluster, target));
    }

    private static Map<String, ConfigFile> named(Cluster cluster, Function<String, String> annotation) {
        var all = new TreeMap<String, ConfigFile>();
        for (var target : TARGETS) {
            var patches = of(cluster, target);
            if (!patches.isEmpty()) {
                all.putAll(patches);
                var note = Map.of("annotations", Map.of(ANNOTATION, annotation.apply(target)));
                // kubeadm takes the files in the order of their names.
                all.put(
                        target + OWN,
                        ConfigFile.text(Yaml.write(Map.of("metadata", note))).mode("0600"));
            }
        }
        // Not in the annotation: the flags themselves tell whether a manifest has them.
        for (var own : List.of(OwnUrls.patches(cluster), RepeatedFlags.patches(cluster))) {
            own.forEach((name, text) -> all.put(name, ConfigFile.text(text).mode("0600")));
        }
        return all;
    }

    /** Where masters have the patches; empty if there are none. */
    public static Optional<String> folder(Cluster cluster) {
        return Optional.of(named(cluster))
                .filter(files -> !files.isEmpty())
                .map(files -> ContentNames.of(FOLDER, files, name -> !isOwn(name), cluster));
    }

    /** The cluster for kubeadm's phases of add-ons. Given a folder of patches, they print no valid YAML. */
    public static Cluster without(Cluster cluster) {
        return folder(cluster).isEmpty()
                ? cluster
                : ClusterParts.asBuilt(cluster, ClusterParts.builtWith(cluster).withIssuers(List.of()))
                        .with(c -> c.kubeadm(k -> {
                                    for (var component : ControlPlaneFiles.PROGRAMS) {
                                        var flags = OwnUrls.common(k.extraArgs(component));
                                        flags.replaceAll((_, joined) ->
                                                FlagValues.split(joined).getFirst());
                                        k = k.extraArgs(component, flags);
                                    }
                                    return k.withoutPatches(k.patches().keySet())
                                            .apiserverProxy(false);
                                })
                                .etcd(cluster.etcd().extraArgs(OwnUrls.common(cluster))));
    }

    public static Map<String, ConfigFile> files(Cluster cluster) {
        var files = new TreeMap<String, ConfigFile>();
        folder(cluster)
                .ifPresent(folder -> named(cluster).forEach((name, file) -> files.put(folder + "/" + name, file)));
        return files;
    }
}
