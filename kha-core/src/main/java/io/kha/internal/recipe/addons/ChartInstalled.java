package io.kha.internal.recipe.addons;

import io.kha.Chart;
import io.kha.Secret;
import io.kha.internal.adoption.FoundAddons;
import io.kha.internal.model.ChartValues;
import io.kha.internal.model.Charts;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.PasswordFiles;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code chart/NAME}: a release has the definition's chart and values. One master runs Helm. */
final class ChartInstalled extends NamedStep {
    private static final String ARCHIVE = Helm.FOLDER + "/chart.tgz";
    private static final String TAR = Helm.FOLDER + "/chart.tar";
    private static final String VALUES = Helm.FOLDER + "/values.json";
    private static final String SECRET_VALUES = Helm.FOLDER + "/secret-values.json";

    private final Chart chart;

    ChartInstalled(Chart chart) {
        super(StepId.CHART, chart.name(), "the chart " + chart.name());
        this.chart = chart;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(Read.file(Helm.PROGRAM), PasswordFiles.MACHINE);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!Helm.runsOn(seen.host(), fleet)) {
            return Decision.satisfied();
        }
        ChartPorts.wasDue(chart, fleet); // to have it noted
        var revisions = Revision.of(chart, fleet);
        var foreign = revisions.isEmpty() ? Revision.foreign(chart, fleet) : Optional.<Revision>empty();
        if (foreign.isPresent()) {
            return takenOver(foreign.get(), seen, fleet);
        }
        return ChartState.difference(chart, fleet)
                .map(reason -> change(reason, revisions, seen, fleet))
                .orElse(Decision.satisfied());
    }

    private Decision takenOver(Revision foreign, Seen seen, Fleet fleet) {
        var release = "the release " + chart.name() + " in the namespace " + chart.namespace();
        if (!chart.takesOver()) {
            return Decision.refused(
                    "addons",
                    release + " (" + foreign.chart() + ") was not installed by kha",
                    "give the chart another name; or give it all values that the release needs (`helm get values` shows them), and set"
                            + " takeOver");
        }
        if (!foreign.is("deployed") && !foreign.is("failed")) {
            return Decision.refused(
                    "addons",
                    release + " has the status " + foreign.status() + ", from a Helm that is not kha's",
                    "wait until that Helm has ended; if it was killed, run `kubectl -n " + chart.namespace()
                            + " delete secret sh.helm.release.v1." + chart.name() + ".v" + foreign.number() + "`");
        }
        var changes = String.join("; ", ChartState.changes(foreign, chart, fleet));
        return change("the release is taken over: " + changes, List.of(foreign), seen, fleet);
    }

    /** An upgrade deletes what the templates no longer give, unless the object itself is marked as kept. */
    private Decision change(String reason, List<Revision> revisions, Seen seen, Fleet fleet) {
        var last = Revision.last(revisions);
        var deployed = ChartState.deployed(revisions).or(() -> last);
        var unknown = Stream.concat(deployed.stream(), last.stream())
                .flatMap(one -> one.unreadable().stream())
                .findFirst()
                .map(why -> "; kha cannot keep Helm from deleting what it cannot read, and " + why);
        var hooks = last.filter(one -> !one.is("deployed")).stream().flatMap(Revision::blockingHooks);
        var data = deployed.stream().flatMap(Revision::objects).filter(ChartObject::holdsData);
        var prepared = Lists.concat(Helm.objects("delete", hooks), Helm.objects("keep", data));
        return Decision.change(reason + unknown.orElse(""), Lists.concat(prepared, installed(seen, fleet)));
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var restored = unknown.why() == UnknownRead.Why.UNSETTLED; // otherwise there is no cluster yet
        var prepared = restored ? List.<Op>of(Helm.anyObjects("delete"), Helm.anyObjects("keep")) : List.<Op>of();
        return Decision.change("decided during the apply", Lists.concat(prepared, installed(seen, fleet)));
    }

    private List<Op> installed(Seen seen, Fleet fleet) {
        var ops = new ArrayList<Op>(
                List.of(Helm.ended(chart.timeout()), new Op.MakeDirectory(Helm.FOLDER, "0700", NeededOps.ROOT)));
        var call = Helm.call("upgrade", chart.name(), chart.namespace(), chart.timeout())
                .with(source(ops, fleet))
                .with(List.of(
                        "--install", "--create-namespace", "--reset-values", "--labels=" + FoundAddons.OURS + "=true"))
                .with(List.of("--description=" + ChartState.description(chart, fleet), "--values=" + VALUES));
        ops.add(NeededOps.written(
                VALUES, "0600", Content.of(ChartValues.text(ChartValues.plain(chart, fleet.cluster())))));
        var secret = ChartValues.secret(chart, fleet.cluster());
        if (!secret.isEmpty()) {
            var text = "# " + PasswordFiles.salt(seen) + "\n" + ChartValues.json(secret) + "\n";
            ops.add(NeededOps.written(SECRET_VALUES, "0600", Content.of(Secret.of(text))));
            call = call.with(List.of("--values=" + SECRET_VALUES));
        }
        boolean nodesNeedIt = Charts.beforeNodes(fleet.cluster()).contains(chart);
        ops.add(call.detached(Helm.limit(chart.timeout()), nodesNeedIt ? ApiLists.DISTURBED : ApiLists.LEASES));
        return ops;
    }

    /** Sends the chart if it is on this machine, and returns the arguments by which Helm finds it. */
    private List<String> source(List<Op> ops, Fleet fleet) {
        if (chart.path().isEmpty() && ChartState.archive(chart, fleet).isEmpty()) {
            return Charts.remote(chart);
        }
        var archive = ChartState.archive(chart, fleet).orElseThrow();
        boolean folder = archive.path().toString().endsWith(Charts.PACKED_FOLDER);
        ops.add(NeededOps.written(folder ? TAR : ARCHIVE, "0600", archive));
        return List.of(folder ? Helm.FOLDER + "/chart" : ARCHIVE);
    }
}
