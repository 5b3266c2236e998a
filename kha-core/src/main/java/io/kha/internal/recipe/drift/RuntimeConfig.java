package io.kha.internal.recipe.drift;

import io.kha.internal.recipe.runtime.ContainerdFile;
import io.kha.internal.recipe.runtime.RuntimeCheck;
import io.kha.internal.recipe.runtime.RuntimeReady;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Read;
import java.util.List;
import java.util.stream.IntStream;

/** Finds a configuration with which containerd would fail the kubelet after its next start. */
final class RuntimeConfig implements Comparison {
    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(new ConfigsRewritten().reads(scope), Pending.DOCUMENTS);
    }

    @Override
    public List<Drift> drift(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (cluster.runtime().engine() != Engine.CONTAINERD || Pending.moveToContainerd(seen, cluster)) {
            return List.of();
        }
        if (ConfigsRewritten.lacksContainerd(seen, cluster)) {
            return List.of(new Drift(ContainerdConfig.PATH, Drift.Kind.LOST, "is missing", LostFiles.APPLY));
        }
        var unfit = RuntimeCheck.ofNode(seen).or(() -> RuntimeCheck.pluginFolder(seen));
        if (unfit.isPresent()) {
            return broken(
                    "does not suit a node: " + unfit.get().what(), unfit.get().remedies());
        }
        if (ConfigsRewritten.podsUseSystemd(seen)
                && RuntimeReady.kubeletAsksRuntime(seen, cluster)
                && RuntimeReady.reportsDriver(seen, cluster)
                && !RuntimeReady.cgroupDriver(seen, cluster).equals("systemd")) {
            return broken(
                    "lacks SystemdCgroup = true, with which the node's pods run",
                    Remedies.of("put the earlier file back", LostFiles.orAnew(seen.host(), ContainerdConfig.PATH)));
        }
        var text = seen.text(ContainerdConfig.PATH);
        if (!text.startsWith("# Written by kha")
                || ContainerdConfig.driver(text).isPresent()) {
            return List.of();
        }
        var own = ContainerdFile.first(true, seen, fleet).lines().toList();
        var lines = text.lines().toList();
        return IntStream.range(0, lines.size())
                .filter(at -> !own.contains(lines.get(at)) && !lines.get(at).matches("\\s*(#.*|sandbox.*)?"))
                .limit(1)
                .mapToObj(at -> new Drift(
                        ContainerdConfig.PATH,
                        Drift.Kind.EDITED,
                        "was edited in line " + (at + 1) + ". kha keeps the edit, but does not copy it to new nodes",
                        Remedies.of("remove the file's first line to manage the file yourself")
                                .or("or move the edit into a file of " + ContainerdConfig.DROP_INS
                                        + " in system.files")))
                .toList();
    }

    private static List<Drift> broken(String what, Remedies remedy) {
        return List.of(new Drift(ContainerdConfig.PATH, Drift.Kind.BROKEN, what, remedy));
    }
}
