package io.kha.internal.recipe.drift;

import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.shell.Words;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import java.util.List;
import java.util.Map;

/** Advises how to take an edit by hand out of a node's file. */
record PutBack(String path, Seen seen, Fleet fleet) {
    /** Has the file written anew if that loses nothing else and the cluster can spare the component, and leaves it to a person otherwise. */
    Remedies remedies(String byHand) {
        var manual = Remedies.manual(byHand).on(seen.host());
        return Known.orElse(() -> isOnlyEdit() && isSpared() && isWritable(), false)
                ? anew(LostFiles.APPLY).or(Remedies.of("or ", manual))
                : manual;
    }

    /** For a file with which its component does not work anyway. */
    Remedies ofBroken(String byHand, Remedies rewrite) {
        var manual = Remedies.manual(byHand).on(seen.host());
        return Known.orElse(this::isWritable, false)
                ? anew(rewrite).and(" without any edits by hand").or(Remedies.of("or ", manual))
                : manual;
    }

    private Remedies anew(Remedies rewrite) {
        return Remedies.command(seen.host(), "rm " + Words.quote(path))
                .as("delete the file and ")
                .and(rewrite);
    }

    /** Whether the plan that follows the deletion would write the file. */
    private boolean isWritable() {
        var now = fleet.advisory();
        var node = now.seen(seen.host());
        return NodeFile.of(node, now.cluster()).stream()
                .filter(file -> file.path().equals(path))
                .anyMatch(file -> FilesRewritten.refusal(file, false, node, now).isEmpty());
    }

    /** With the same advice for several masters, a user would delete their manifests together. */
    private boolean isOnlyEdit() {
        return Known.orElse(() -> EditsByHand.byHost(path, fleet), Map.<String, List<Edit>>of()).entrySet().stream()
                        .filter(it ->
                                isManifest() || it.getKey().equals(seen.host().name()))
                        .mapToInt(it -> it.getValue().size())
                        .sum()
                == 1;
    }

    private boolean isManifest() {
        return !path.equals(NodeFile.CONFIG) && !path.equals(NodeFile.FLAGS);
    }

    /** A static pod stops with its manifest, and stays away until the apply. */
    private boolean isSpared() {
        var cluster = fleet.cluster();
        var others = cluster.masters().stream()
                .filter(master -> !master.equals(seen.host()))
                .toList();
        return !isManifest()
                || (others.size() >= 2
                        && others.stream().allMatch(it -> fleet.answers(it) && Apiservers.runs(it, fleet))
                        && (!cluster.etcd().isStacked()
                                || EtcdMember.healthyAmong(others, fleet.advisory())
                                        .equals(others)));
    }
}
