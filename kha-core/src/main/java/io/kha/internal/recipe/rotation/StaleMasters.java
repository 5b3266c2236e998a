package io.kha.internal.recipe.rotation;

import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;

/** Masters that were removed during a rotation and have come back after its end. Only an outdated definition still names them. */
public final class StaleMasters {
    public static final String WHAT = "the master has missed the end of a rotation";
    public static final List<Read<?>> READS = Lists.concat(
            Lists.with(Roles.reads(), RotationNote.READ),
            RotationRecipe.ALL.stream().flatMap(RotatedKey::endReads).toList());

    private StaleMasters() {}

    public static List<String> names(Fleet fleet) {
        var masters = Apiservers.existing(fleet).stream().map(fleet::seen).toList();
        var ended = masters.stream().filter(it -> RotationNote.of(it).isEmpty()).toList();
        return masters.stream()
                .filter(master -> ended.stream().anyMatch(other -> isBehind(master, other)))
                .map(master -> master.host().name())
                .toList();
    }

    private static boolean isBehind(Seen master, Seen other) {
        return RotationNote.of(master).filter(note -> !note.isOver()).stream()
                .flatMap(note -> note.keys().stream())
                .anyMatch(key -> new RotatedKey(key).hasEnded(/* master= */ other, /* other= */ master));
    }

    public static String remedy(String names, Fleet fleet) {
        return "use the current definition, with " + names + " in " + Remedy.LEAVING.in(fleet) + ", and "
                + Remedy.APPLY.applied(fleet.cluster());
    }

    /** Such a master could sign with a CA that the cluster no longer trusts. */
    public static Optional<Decision> refusal(Fleet fleet) {
        var names = String.join(", ", names(fleet));
        return names.isEmpty() ? Optional.empty() : Optional.of(Decision.refused(names, WHAT, remedy(names, fleet)));
    }
}
