package io.kha.internal.recipe.drift;

import io.kha.internal.adoption.StaticPod;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.Patches;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Seen;
import java.util.ArrayList;
import java.util.List;

/** Finds the files from which no component should start. No plan overwrites them, because they may hold edits to keep. */
final class InvalidFiles {
    private InvalidFiles() {}

    /** Takes the call that writes a deleted file again. */
    static List<Drift> on(Seen seen, Fleet fleet, Remedies rewrite) {
        var all = new ArrayList<Drift>();
        var host = seen.host();
        var whole = NodeFile.areKnown(fleet.cluster()) ? LostFiles.listed(seen, "whole") : List.<String>of();
        for (var pod : fleet.cluster().masters().contains(host) ? Patches.TARGETS : List.<String>of()) {
            var path = Apiservers.manifest(pod).path();
            if (whole.contains(path) && !StaticPod.of(seen, pod).spec().has("containers")) {
                var anew = LostFiles.orAnew(host, path, rewrite).and(" without any edits by hand");
                var remedy =
                        Remedies.of("correct it", anew.when(!seen.text(path).contains(EncryptionConfig.FLAG)));
                all.add(new Drift(path, Drift.Kind.BROKEN, "is not a valid pod manifest", remedy));
            }
        }
        if (whole.contains(NodeFile.CONFIG)
                && YamlTrees.ifReadable(seen.text(NodeFile.CONFIG)).isEmpty()) {
            var remedy = Remedies.of("correct it", LostFiles.orAnew(host, NodeFile.CONFIG, rewrite));
            all.add(new Drift(NodeFile.CONFIG, Drift.Kind.BROKEN, "is not valid YAML", remedy));
        }
        return Lists.concat(all, new HarmfulFlags(seen, fleet).ofOtherMasters(rewrite));
    }
}
