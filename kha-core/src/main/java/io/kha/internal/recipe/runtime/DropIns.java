package io.kha.internal.recipe.runtime;

import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.state.DefinedFiles;
import io.kha.internal.recipe.state.OriginalFiles;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.render.ContainerdRegistries;
import io.kha.internal.render.TomlText;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** containerd's drop-ins among the definition's files. */
final class DropIns {
    static final String FILES = ContainerdConfig.DROP_INS + "*.toml";
    private static final Pattern CRI = Pattern.compile("(?m)^\\s*\\[\\s*plugins\\s*\\.[^]]*\\bcri\\b");

    private DropIns() {}

    /** Their texts by their paths. */
    static Map<String, String> of(Cluster cluster) {
        var texts = new TreeMap<String, String>();
        files(cluster)
                .forEach((path, file) ->
                        texts.put(path, new String(file.content().inline(), StandardCharsets.UTF_8)));
        return texts;
    }

    static Map<String, ConfigFile> files(Cluster cluster) {
        var files = new TreeMap<>(cluster.system().files());
        files.keySet().removeIf(path -> !ContainerdConfig.isDropIn(path));
        return files;
    }

    /** The paths of all that kha may change of the configuration. */
    static List<String> withMainFile(Seen seen, Cluster cluster) {
        var paths = new TreeSet<>(DefinedFiles.noted(seen));
        paths.addAll(files(cluster).keySet());
        paths.removeIf(path -> !ContainerdConfig.isDropIn(path));
        return Lists.with(List.copyOf(paths), ContainerdConfig.PATH);
    }

    static boolean areImported(TomlText main) {
        return main.text().lines().anyMatch(line -> line.matches("[^#]*conf\\.d/\\*\\.toml.*"));
    }

    /** Removes those of earlier definitions that the host still has, and gives back those that it had before. */
    static List<Op> dropped(Seen seen, Fleet fleet) {
        return DefinedFiles.noted(seen).stream()
                .filter(path -> ContainerdConfig.isDropIn(path)
                        && !fleet.cluster().system().files().containsKey(path))
                .flatMap(path -> (OriginalFiles.listed(seen, fleet).contains(path)
                                ? OriginalFiles.restored(path, seen, fleet)
                                : NeededOps.removed(seen, path))
                        .stream())
                .toList();
    }

    /** Refuses drop-ins with which containerd would not start, or would lose settings of the main file. */
    static Optional<Decision> refusal(Seen seen, Cluster cluster, TomlText main) {
        if (areImported(main.givenBack())) {
            return Optional.empty(); // the host's own arrangement
        }
        int format = ContainerdRegistries.format(main.text());
        for (var each : of(cluster).entrySet()) {
            var path = each.getKey();
            if (ContainerdRegistries.format(each.getValue()) > format) {
                return refused(
                        seen,
                        path + " has a later format than " + ContainerdConfig.PATH
                                + ", so containerd would not start or would ignore settings",
                        format < 2
                                ? "write " + ContainerdConfig.PATH + " in the drop-in's format, with its `version`"
                                : "write the drop-in with version = " + format + " and that format's names of plugins");
            }
            if (new TomlText(each.getValue()).value("root").isPresent()) {
                return refused(
                        seen,
                        path + " sets containerd's root directory, and changing it would lose the node's pods",
                        "set the directory in system.containerd.root");
            }
            if (CRI.matcher(each.getValue()).find() && isVersion1(seen, cluster)) {
                return refused(
                        seen,
                        "containerd 1 would replace all its settings for Kubernetes by those in " + path,
                        "install containerd 2 on the host, or set runtimes in system.containerd and remove the file");
            }
        }
        return Optional.empty();
    }

    private static boolean isVersion1(Seen seen, Cluster cluster) {
        if (ContainerdNeed.isFromKha(seen, cluster)) {
            return RuntimeProject.CONTAINERD.wanted(cluster).major() < 2 && !RuntimeCheck.isVersion2(seen);
        }
        return RuntimeCheck.isAbsent(seen)
                ? !Distribution.of(seen).hasContainerd2()
                        && !Distribution.of(seen).isRedHat()
                : seen.get(RuntimeCheck.CONTAINERD).out().contains("io.containerd.grpc.v1.cri")
                        && !RuntimeCheck.isVersion2(seen);
    }

    private static Optional<Decision> refused(Seen seen, String what, String remedy) {
        return Optional.of(Decision.refused(seen.host().name(), what, remedy));
    }
}
