package io.kha.k8s.internal.cluster;

import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/** {@code addons/noted}: the record has all objects of the add-ons' manifests before any is made, so none is missed when it is dropped. */
final class ManifestsNoted extends ApiStep {
    static final String NOTE = "note which objects the add-ons have";
    private final AddonObjects.Cache cache;

    ManifestsNoted(AddonObjects.Cache cache) {
        super(StepId.ADDONS_NOTED, "the objects of manifests are noted");
        this.cache = cache;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Stream.concat(Stream.of(Records.ALL.path()), cache.of(scope.cluster()).discovery().stream())
                .<Read<?>>map(Read.Api::new)
                .toList();
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var noted = Installed.in(seen);
        var all = new LinkedHashMap<>(noted);
        all.putAll(cache.of(fleet.cluster()).wanted(seen));
        return all.equals(noted)
                ? Decision.satisfied()
                : Decision.change(
                        "the add-ons have objects that kha has not noted",
                        Records.write(NOTE, Installed.RECORD, Installed.lines(all.values()), true, fleet.cluster()));
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.change(OPEN, Records.writeLater(NOTE, Installed.RECORD, true, fleet.cluster()));
    }
}
