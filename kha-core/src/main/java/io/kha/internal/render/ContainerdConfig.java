package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.internal.releases.Release;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The configuration for a containerd that kha installs. With the distributions' own, containerd does not find Kubernetes' CNI plugins. */
public final class ContainerdConfig {
    /** The path of the configuration on the host. */
    public static final String PATH = "/etc/containerd/config.toml";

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

    private ContainerdConfig() {}

    /**
     * The configuration in format version 2, which containerd 1.3 to 2.x read. The image of the pods' sandbox comes from the cluster's own
     * repository or else from an archive, if there is one: containerd ignores what kubeadm and the kubelet say about this image.
     *
     * @param archived the images in the cluster's archives
     */
    public static String text(boolean systemdCgroup, Cluster cluster, Stream<String> archived) {
        var common = text(systemdCgroup);
        var text = cluster.images().mirrors().isEmpty() ? common : ContainerdRegistries.named(common);
        return cluster.images()
                .repository()
                .map(repository -> repository + "/" + pause(Release.of(cluster)))
                .or(() -> archived.filter(PAUSE_IMAGE.asMatchPredicate()).findFirst())
                .map(image -> text.replace("version = 2\n", "version = 2\n" + SECTION + "\"" + image + "\"\n"))
                .orElse(text);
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
        var common = SANDBOX.matcher(ContainerdRegistries.unnamed(LoginFiles.without(text)))
                .replaceFirst("")
                .replace(
                        "kha does not change this file again.",
                        "Later kha changes only mirrors and logins here."); // the first release's head
        return common.equals(text(true))
                ? Optional.of("systemd")
                : common.equals(text(false)) ? Optional.of("cgroupfs") : Optional.empty();
    }
}
