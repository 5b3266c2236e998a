package io.kha.internal.recipe.runtime;

import io.kha.Cluster;
import io.kha.ContainerdSettings;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.render.ContainerdRegistries;
import io.kha.internal.render.TomlText;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What containerd's configuration on a host has to be: the file that kha or the host has brought, with kha's and the definition's settings. */
public final class ContainerdFile {
    private static final String PUBLIC = "registry.k8s.io";

    private record Setting(String table, String key, String value) {}

    /** All that the file depends on of a host. Most hosts have the same, and several decisions on each need the file. */
    private record Source(String text, boolean isNode, ContainerdSettings settings, boolean format4) {}

    private ContainerdFile() {}

    /** The file for a host that gets kha's. */
    public static String first(boolean systemdCgroup, Seen seen, Fleet fleet) {
        var text = ContainerdConfig.text(
                systemdCgroup, fleet.cluster(), ContainerdConfig.sandbox(fleet.cluster(), archived(fleet)));
        return wanted(text, seen, fleet, takesFormat4(seen, fleet.cluster()))
                .orElseThrow()
                .text();
    }

    /** The names of the images in the definition's archives. */
    public static List<String> archived(Fleet fleet) {
        return fleet.inventory().archives().stream()
                .flatMap(archive -> archive.images().stream())
                .toList();
    }

    static ContainerdSettings settings(Seen seen, Cluster cluster) {
        return cluster.node(seen.host()).system().containerd();
    }

    /** Whether the host has containerd 2.3 or later from kha, which does not start with a drop-in of a later format than the main file's. */
    static boolean takesFormat4(Seen seen, Cluster cluster) {
        return ContainerdNeed.isFromKha(seen, cluster)
                && SentPrograms.of(seen)
                        .differing(RuntimeProject.CONTAINERD, seen)
                        .isEmpty()
                && SentPrograms.of(seen).hasFormat4();
    }

    /** Empty if the file is written in a way that kha cannot edit. */
    static Optional<TomlText> wanted(String text, Seen seen, Fleet fleet, boolean format4) {
        var source = new Source(text, seen.get(Roles.KUBELET).exists(), settings(seen, fleet.cluster()), format4);
        return fleet.cachedForRun(source, () -> wanted(source, fleet));
    }

    private static Optional<TomlText> wanted(Source source, Fleet fleet) {
        var base = base(source, fleet);
        var file = Optional.of(base).filter(_ -> !ContainerdRegistries.needsVersion(base.text()));
        // Files that lie unread on a node, or beside the host's own configuration, stay so.
        boolean imports = !DropIns.of(fleet.cluster()).isEmpty()
                || (base.text().startsWith("# Written by kha")
                        && (!source.isNode() || DropIns.areImported(new TomlText(source.text()))));
        for (var plugin : ContainerdRegistries.plugins(base.text())) {
            for (var each : changes(base, "plugins." + plugin, imports, source.settings())) {
                file = file.flatMap(before -> before.with(each.table(), each.key(), each.value()));
            }
        }
        return file;
    }

    /** A node keeps the image of its sandboxes: it has that one, and may reach no other. */
    private static TomlText base(Source source, Fleet fleet) {
        var cluster = fleet.cluster();
        var file = new TomlText(source.text().isBlank() ? "version = 2\n" : source.text()).givenBack();
        var sandbox =
                Optional.of(ContainerdConfig.sandbox(cluster, archived(fleet))).filter(_ -> !source.isNode());
        if (ContainerdConfig.driver(file.text()).isPresent()) {
            return new TomlText(ContainerdConfig.renewed(file.text(), sandbox, source.format4()));
        }
        // A mirror that was filled from kubeadm's list lacks containerd's own default.
        var mirrored = sandbox.filter(_ -> cluster.images().mirrors().containsKey(PUBLIC));
        for (var plugin : ContainerdRegistries.plugins(file.text())) {
            file = withSandbox(file, plugin, mirrored);
        }
        return file;
    }

    private static TomlText withSandbox(TomlText file, String plugin, Optional<String> sandbox) {
        boolean pinned = plugin.equals(ContainerdRegistries.IMAGES);
        var table = "plugins." + plugin + (pinned ? ".pinned_images" : "");
        var key = pinned ? "sandbox" : "sandbox_image";
        return sandbox.filter(_ -> file.value(table + "." + key)
                        .map(own -> own.startsWith("\"" + PUBLIC + "/pause:"))
                        .orElse(true))
                .flatMap(image -> file.keeping(table, key, quoted(image)))
                .orElse(file);
    }

    private static List<Setting> changes(TomlText base, String images, boolean imports, ContainerdSettings settings) {
        var all = new ArrayList<>(List.of(new Setting(images, "image_pull_with_sync_fs", "true")));
        if (imports && !DropIns.areImported(base)) {
            var others = base.value("imports").orElse("[]").replaceFirst("^\\[\\s*", "");
            all.add(new Setting(
                    "", "imports", "[" + quoted(DropIns.FILES) + (others.equals("]") ? "" : ", ") + others));
        }
        settings.root().ifPresent(folder -> all.add(new Setting("", "root", quoted(folder))));
        var table = images.replace("cri.v1.images", "cri.v1.runtime") + ".containerd";
        settings.defaultRuntime().ifPresent(name -> all.add(new Setting(table, "default_runtime_name", quoted(name))));
        var runc = table + ".runtimes.runc";
        var shim = quoted("io.containerd.runc.v2");
        if (!settings.runtimes().isEmpty() && base.value(runc + ".runtime_type").isEmpty()) {
            all.add(new Setting(
                    runc, "runtime_type", shim)); // containerd 1 forgets its default once a runtime is named
        }
        settings.runtimes().forEach((name, what) -> {
            var runtime = table + ".runtimes." + name;
            all.add(new Setting(runtime, "runtime_type", what.startsWith("/") ? shim : quoted(what)));
            if (what.startsWith("/")) {
                var systemd = base.value(runc + ".options.SystemdCgroup").orElse("false");
                all.add(new Setting(runtime + ".options", "BinaryName", quoted(what)));
                all.add(new Setting(runtime + ".options", "SystemdCgroup", systemd));
            }
        });
        return all;
    }

    /** The definition's checks allow no character that needs an escape. */
    private static String quoted(String word) {
        return "\"" + word + "\"";
    }

    /** The folder of images and containers. */
    static String root(TomlText file) {
        return file.value("root")
                .map(folder -> folder.replace("\"", "").replaceFirst("/+$", ""))
                .filter(folder -> !folder.isEmpty())
                .orElse("/var/lib/containerd");
    }
}
