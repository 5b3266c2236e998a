package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.internal.objects.Installed;
import io.kha.internal.step.AllAddons;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.k8s.internal.objects.Desired;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * {@code addons/noted}: the records have all objects of the add-ons' manifests before any is made, so none is missed when it is dropped, and
 * a copy of each that is there already.
 */
final class ManifestsNoted extends ApiStep implements Reviewer {
    static final String NOTE = "record which objects the add-ons have";
    private final AddonObjects.Cache cache;
    private final List<Manifest> others;

    /** @param others the steps of the manifests that are no add-ons */
    ManifestsNoted(AddonObjects.Cache cache, List<Manifest> others) {
        super(StepId.ADDONS_NOTED, "kha has recorded which objects belong to add-ons");
        this.cache = cache;
        this.others = others;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Stream.concat(
                        Stream.of(Records.ALL.path(), FoundObjects.READ.path()),
                        cache.of(scope.cluster()).discovery().stream())
                .<Read<?>>map(Read.Api::new)
                .toList();
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var reasons = new ArrayList<String>();
        var ops = new ArrayList<Op>();
        // First, because a Job that the record has and that has none of its own counts as having run.
        for (var job : jobs(cluster)) {
            if (JobRuns.of(job.path(), seen).isEmpty()) {
                var runs = JobRuns.runs(job, seen);
                ops.add(JobRuns.write(job.path(), runs, false, cluster));
                if (runs.contains(job.digest())) {
                    reasons.add(job.name() + " is from an earlier version of kha, and counts as having run");
                }
            }
        }
        var wanted = cache.of(cluster).wanted(seen);
        var found = FoundObjects.with(wanted.values(), seen);
        if (!found.equals(FoundObjects.stored(seen))) {
            ops.add(FoundObjects.write(found, fleet));
        }
        var noted = Records.installed(seen);
        var all = new LinkedHashMap<>(noted);
        all.putAll(wanted);
        if (!all.equals(noted)) {
            ops.add(Records.write(NOTE, Installed.RECORD, Installed.lines(all.values()), true, cluster));
        }
        reasons.addFirst("the add-ons have objects that kha has not recorded");
        return Decision.of(String.join("; ", reasons), ops);
    }

    /** The steps that apply manifests bring no reviews, so this one speaks for them. */
    @Override
    public Review review() {
        return new Review(Topic.ADDONS, plan -> {
            var warnings = new ArrayList<Diagnostic>();
            others.forEach(step -> step.warning(plan).ifPresent(warnings::add));
            for (var addon : AllAddons.manifests(plan.fleet().cluster())) {
                new ManifestsApplied(addon, cache).warning(plan).ifPresent(warnings::add);
                new ManifestsDrift(addon, cache).warnings(plan.fleet()).forEach(warnings::add);
            }
            return warnings;
        });
    }

    /** The Jobs that delete themselves. */
    private List<Desired> jobs(Cluster cluster) {
        return cache.of(cluster)
                .all()
                .map(AddonObjects.Item::assumed)
                .filter(Desired::passing)
                .distinct()
                .toList();
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var ops = new ArrayList<Op>();
        jobs(fleet.cluster()).forEach(job -> ops.add(JobRuns.writeLater(job.path(), fleet.cluster())));
        ops.add(FoundObjects.writeLater());
        ops.add(Records.writeLater(NOTE, Installed.RECORD, true, fleet.cluster()));
        return Decision.change(OPEN, ops);
    }
}
