package io.kha.internal.recipe.drift;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.step.Recipe;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reports the files of nodes that are missing, edited by hand, or not in force. */
public final class DriftCheck extends NamedCheck implements ClassifyingCheck {
    private final OwnFiles own;
    private final boolean withEdits;

    public DriftCheck(Recipe recipe) {
        this(new OwnFiles(recipe), true);
    }

    private DriftCheck(OwnFiles own, boolean withEdits) {
        super("node/drift", DriftCheck::checked);
        this.own = own;
        this.withEdits = withEdits;
    }

    /** The same check without the edits that {@link EditsImport} takes or names. */
    public DriftCheck withoutEdits() {
        return new DriftCheck(own, false);
    }

    static List<Host> checked(Cluster cluster) {
        return Stream.concat(Where.nodes(cluster).stream(), cluster.etcdMembers().stream())
                .distinct()
                .toList();
    }

    private List<Comparison> comparisons(Host host, Cluster cluster) {
        return Where.isNode(cluster, host)
                ? List.of(
                        new LostFiles(),
                        new LostUnits(),
                        new LostBinaries(),
                        new RuntimeConfig(),
                        new Credentials(),
                        new RunningFlags(),
                        new DangerousFlags(),
                        own,
                        new EditsByHand(),
                        new KubeletOverrides())
                : List.of(new LostUnits(), new DangerousFlags(), own);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(Roles.reads());
        comparisons(scope.host(), scope.cluster()).forEach(comparison -> reads.addAll(comparison.reads(scope)));
        return reads;
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        var found = new ArrayList<Finding>();
        for (var host : fleet.answering(hosts(fleet.cluster()))) {
            var seen = fleet.seen(host);
            if (!Where.isNode(fleet.cluster(), host)
                    || Roles.isNode(seen)
                    || ConfigsRewritten.lacksKubeconfig(seen, fleet.cluster())) {
                comparisons(host, fleet.cluster()).stream()
                        .flatMap(each -> each.drift(seen, fleet).stream().filter(drift -> reports(each, drift)))
                        .forEach(drift -> found.add(classified(fleet, host.name(), drift)));
            }
        }
        return found;
    }

    private boolean reports(Comparison comparison, Drift drift) {
        return withEdits || !(comparison instanceof EditsByHand) || drift.kind() != Drift.Kind.EDITED;
    }

    private Finding classified(Fleet fleet, String host, Drift drift) {
        var kind = drift.kind() == Drift.Kind.LOST ? Finding.Kind.LOST_FILE : Finding.Kind.NONE;
        return drift.kind() == Drift.Kind.BROKEN || drift.kind() == Drift.Kind.LOST
                ? new Finding(error(fleet, host, drift.sentence(), drift.remedy()), kind).root(Finding.Rank.SETTING)
                : new Finding(warning(fleet, host, drift.sentence(), drift.remedy()), Finding.Kind.DIFFERS);
    }
}
