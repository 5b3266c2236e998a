package io.kha.internal.recipe.rotation;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Masters that were removed before or during a rotation and have come back after its end. Only an outdated definition still names them. */
public final class StaleMasters {
    public static final String WHAT = "the master has missed the end of a rotation";
    public static final List<Read<?>> READS = Lists.concat(
            Lists.with(Roles.reads(), RotationNote.READ),
            History.READS,
            RotationRecipe.ALL.stream().flatMap(RotatedKey::endReads).toList());

    private StaleMasters() {}

    public static List<String> names(Fleet planned) {
        var fleet = planned.advisory();
        var masters = History.keepers(fleet).stream()
                .map(fleet::seen)
                .filter(Roles::isMaster)
                .toList();
        var ended = masters.stream().filter(it -> RotationNote.of(it).isEmpty()).toList();
        var outdated = RotationRecipe.ALL.stream()
                .filter(key -> !key.files(fleet.cluster()).isEmpty())
                .flatMap(key -> trustingDropped(key, masters))
                .toList();
        return masters.stream()
                .filter(master ->
                        outdated.contains(master.host()) || ended.stream().anyMatch(other -> isBehind(master, other)))
                .map(master -> master.host().name())
                .toList();
    }

    private static boolean isBehind(Seen master, Seen other) {
        return RotationNote.of(master).filter(note -> !note.isOver()).stream()
                .flatMap(note -> note.keys().stream())
                .anyMatch(key -> new RotatedKey(key).hasEnded(/* master= */ other, /* other= */ master));
    }

    /**
     * Neither keys nor a majority tell which side is outdated. But a rotation needs all masters, so an apply has removed this one, and
     * only the others have that apply in their history.
     */
    private static Stream<Host> trustingDropped(RotatedKey key, List<Seen> masters) {
        record Trust(Seen master, List<String> blocks) {}
        var all = masters.stream()
                .map(master -> new Trust(master, key.knownTo(master)))
                .filter(it -> !it.blocks().isEmpty())
                .toList();
        Predicate<String> dropped = block -> all.stream()
                .filter(other -> !other.blocks().contains(block))
                .anyMatch(other -> all.stream()
                        .filter(holder -> holder.blocks().contains(block))
                        .allMatch(holder -> revision(holder.master()) < revision(other.master())));
        return masters.stream()
                .filter(master -> RotatedKey.blocks(master.text(key.trusted())).anyMatch(dropped))
                .map(Seen::host);
    }

    private static int revision(Seen master) {
        return History.on(master).newest().map(History.Entry::number).orElse(0);
    }

    public static Remedies remedy(List<String> names) {
        return Remedies.of(
                "use the current definition, with ",
                String.join(", ", names),
                " in ",
                Remedy.LEAVING.on(names),
                ", and ",
                Remedy.APPLY.run());
    }

    /** A stale master's note tells nothing of the cluster's rotation. A restore deals with such a master itself. */
    static List<Diagnostic> review(Reviewer.Draft plan) {
        var names = Known.orElse(() -> names(plan.fleet()), List.<String>of());
        return names.isEmpty() || Trait.ENDS_RESTORE.isIn(plan.recipe())
                ? RotationNote.review(plan)
                : List.of(Reported.error(plan.fleet(), String.join(", ", names), WHAT, remedy(names)));
    }

    /** Such a master could sign with a CA that the cluster no longer trusts. */
    public static Optional<Decision> refusal(Fleet fleet) {
        var names = names(fleet);
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(Reported.refused(fleet, String.join(", ", names), WHAT, remedy(names)));
    }
}
