package io.kha.internal.recipe.node;

import io.kha.Diagnostic;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;

/** Reports images of the archives that a host has lost. The host's note names them, so that no archive has to be read. */
public final class ImagesCheck extends NamedCheck {
    public ImagesCheck() {
        super(StepId.IMAGES_LOADED.id(), Where::runtimes);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(Read.text(Notes.PINNED_IMAGES), ArrivingImages.NOTE, ArrivingImages.images(scope.cluster()));
    }

    @Override
    public List<Diagnostic> findings(Fleet fleet) {
        // Other checks report a runtime that does not answer.
        return fleet.answering(hosts(fleet.cluster())).stream()
                .flatMap(host -> Known.orEmpty(() -> finding(fleet.seen(host), fleet)).stream())
                .toList();
    }

    private Optional<Diagnostic> finding(Seen seen, Fleet fleet) {
        var whole = ArrivingImages.whole(seen, fleet.cluster());
        var missing = seen.text(Notes.PINNED_IMAGES)
                .lines()
                .filter(name -> !whole.contains(name))
                .toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(warning(
                        fleet,
                        seen.host().name(),
                        "container images that kha loaded from image archives are missing on this host, so their pods start only if a registry has them: "
                                + String.join(", ", missing),
                        Remedy.APPLY.as("apply a plan, which loads them again")));
    }
}
