package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.internal.releases.Release;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The configuration for a containerd that kha installs. With the distributions' own, containerd does not find Kubernetes' CNI plugins. */
public final class ContainerdConfig {
    /** The path of the configuration on the host. */
    public static final String PATH = "/etc/containerd/config.toml";

    /** The folder of the files that containerd imports. */
    public static final String DROP_INS = "/etc/containerd/conf.d/";

    /** The versions of the image pause that kubeadm lists and pulls, by the first minor version of Kubernetes. */
    private static final NavigableMap<Integer, String> PAUSE = new TreeMap<>(Map.ofEntries(
            Map.entry(12, "3.1"),
            Map.entry(18, "3.2"),
            Map.entry(21, "3.4.1"),
            Map.entry(22, "3.5"),
            Map.entry(23, "3.6"),
            Map.entry(24, "3.7"),
            Map.entry(25, "3.8"),
            Map.entry(26, "3.9"),
            Map.entry(31, "3.10"),
            Map.entry(34, "3.10.1"),
            Map.entry(36, "3.10.2")));

    private static final Pattern PAUSE_IMAGE = Pattern.compile("[\\w.:/-]+/pause:[\\w.-]+");
    private static final String SECTION = "[plugins.\"io.containerd.grpc.v1.cri\"]\n  sandbox_image = ";
    private static final Pattern SANDBOX = Pattern.compile(Pattern.quote(SECTION) + ".*\n");

    /** What kha's file says in format 2, and the same in format 4. */
    private static final List<Map.Entry<String, String>> FORMAT_4 = List.of(
            Map.entry("\nversion = 2\n", "\nversion = 4\n"),
            Map.entry(SECTION, "[plugins.\"io.containerd.cri.v1.images\".pinned_images]\n  sandbox = "),
            Map.entry("grpc.v1.cri\".registry", "cri.v1.images\".registry"),
            Map.entry("grpc.v1.cri\".c", "cri.v1.runtime\".c"),
            Map.entry("bin_dir = \"/opt/cni/bin\"", "bin_dirs = [\"/opt/cni/bin\"]"));

    private ContainerdConfig() {}

    /** The configuration in format version 2, which containerd 1.3 to 2.x read. */
    public static String text(boolean systemdCgroup, Cluster cluster, String sandbox) {
        var common = text(systemdCgroup);
        return renewed(
                cluster.images().mirrors().isEmpty() ? common : ContainerdRegistries.named(common),
                Optional.of(sandbox),
                false);
    }

    /**
     * The image of the pods' sandbox that kubeadm pulls, or that an archive has: containerd ignores what kubeadm and the kubelet say about it.
     *
     * @param archived the images in the cluster's archives
     */
    public static String sandbox(Cluster cluster, List<String> archived) {
        var release = Release.of(cluster);
        return cluster.images()
                .repository()
                .map(repository -> repository + "/" + pause(release))
                .or(() ->
                        archived.stream().filter(PAUSE_IMAGE.asMatchPredicate()).findFirst())
                .orElseGet(() ->
                        (cluster.binaries().isPresent() || !release.pullsFromGcr() ? "registry.k8s.io/" : "k8s.gcr.io/")
                                + pause(release));
    }

    /** Returns a file that {@link #text} made with another sandbox, if one is given. A file of format 4 keeps that format. */
    public static String renewed(String text, Optional<String> sandbox, boolean format4) {
        var older = inFormat2(text);
        var renewed = sandbox.map(image -> SANDBOX.matcher(older)
                        .replaceFirst("")
                        .replace("version = 2\n", "version = 2\n" + SECTION + "\"" + image + "\"\n"))
                .orElse(older);
        if (format4 || !older.equals(text)) {
            for (var each : FORMAT_4) {
                renewed = renewed.replace(each.getKey(), each.getValue());
            }
        }
        return renewed;
    }

    private static String inFormat2(String text) {
        var older = text;
        for (var each : FORMAT_4) {
            older = older.replace(each.getValue(), each.getKey());
        }
        return older;
    }

    /** Whether containerd imports a file from {@link #DROP_INS}. */
    public static boolean isDropIn(String path) {
        return path.matches(Pattern.quote(DROP_INS) + "[^/]*\\.toml");
    }

    /** The name and tag of the image of the pods' sandbox. */
    public static String pause(Release release) {
        var tag = PAUSE.floorEntry(release.version().minor());
        return tag == null ? release.pause() : "pause:" + tag.getValue();
    }

    private static String text(boolean systemdCgroup) {
        var text = Templates.text("containerd.toml");
        return systemdCgroup ? text : text.replace("SystemdCgroup = true", "SystemdCgroup = false");
    }

    /** The cgroup driver in a file that {@link #text} made; empty for other files. */
    public static Optional<String> driver(String text) {
        var own = new TomlText(LoginFiles.without(text)).givenBack().text();
        var common = SANDBOX.matcher(ContainerdRegistries.unnamed(inFormat2(own)))
                .replaceFirst("")
                .replace(
                        "kha does not change this file again.",
                        "Later kha changes only mirrors and logins here."); // the first release's head
        return common.equals(text(true))
                ? Optional.of("systemd")
                : common.equals(text(false)) ? Optional.of("cgroupfs") : Optional.empty();
    }
}
