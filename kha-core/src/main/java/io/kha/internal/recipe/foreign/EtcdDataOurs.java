package io.kha.internal.recipe.foreign;

import io.kha.Diagnostic;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.shell.Words;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import io.kha.transport.RunState;
import java.util.List;
import java.util.Optional;

/** Refuses an existing etcd that a master cannot use, that has another cluster's data, or that lacks the data of a cluster which exists. */
public final class EtcdDataOurs extends NamedStep {
    static final String REACH =
            "check that etcd runs with a quorum, that the master reaches its port, and that the credentials are for this etcd";

    private static final Read.Run INIT = new Read.Run(Names.INIT_RUN);
    private static final String WHERE = "etcd.existing";

    public EtcdDataOurs() {
        super(StepId.EXISTING_ETCD_DATA, "etcd answers, and holds no data of another cluster");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.with(Ownership.READS, INIT, EtcdAnswers.read(scope.cluster()));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var now = fleet.advisory();
        var unasked = seen.get(EtcdAnswers.read(cluster)).exit() == CommandAnswer.NO_PROGRAM
                || EtcdFilesPlaced.paths(cluster).stream()
                        .anyMatch(path ->
                                !seen.file(path).equals(now.seen(seen.host()).file(path)));
        if (unasked) {
            return later(fleet);
        }
        var answers = EtcdAnswers.of(seen, cluster);
        if (answers.data().isEmpty()) {
            return Decision.refused(seen.host().name(), "no etcd member answers: " + answers.failures(), REACH);
        }
        return refusal(answers, now).map(Decision.class::cast).orElseGet(Decision::satisfied);
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return unknown.why() == UnknownRead.Why.UNSETTLED ? later(fleet) : super.bound(seen, fleet, unknown);
    }

    private static Decision later(Fleet fleet) {
        return Decision.change(
                "the master cannot query etcd until curl and the etcd credentials are installed",
                EtcdAnswers.await("an etcd member answers", fleet.cluster(), ""));
    }

    /** Judges the answers of at least one member. */
    static Optional<Decision.Refused> refusal(EtcdAnswers answers, Fleet fleet) {
        var cluster = fleet.cluster();
        if (answers.data().values().stream()
                        .map(EtcdAnswers.Data::etcd)
                        .distinct()
                        .count()
                > 1) {
            return refused(
                    "the endpoints " + String.join(", ", answers.data().keySet())
                            + " are members of different etcd clusters",
                    "name only the members of the etcd that has the cluster's data");
        }
        var data = answers.data().values().iterator().next();
        var masters =
                fleet.answering(cluster.masters()).stream().map(fleet::seen).toList();
        var ours = ClusterIdentity.of("", masters.stream().map(master -> master.text(CaFiles.CLUSTER.certificate())));
        var prefix = EtcdAnswers.prefix(cluster);
        var exists = fleet.answering(Where.nodes(cluster)).stream().anyMatch(node -> Roles.isNode(fleet.seen(node)))
                || masters.stream().anyMatch(master -> master.get(Roles.KUBELET).exists() && !isBegun(master));
        if (data.keys() == 0) {
            return exists
                    ? refused(
                            "the cluster exists, but etcd has no keys in " + prefix + ", so the cluster would be empty",
                            "name the etcd that has the cluster's data, or restore etcd from its backup")
                    : Optional.empty();
        }
        var other = data.owner().trustsOthers(ours);
        // Only this cluster has an authority that kha made. A given one may serve several.
        var proven = !data.owner().authorities().isEmpty()
                && !ours.authorities().isEmpty()
                && cluster.pki().clusterCa().isEmpty();
        if (!other && (exists || proven || masters.stream().anyMatch(EtcdDataOurs::isBegun))) {
            return Optional.empty();
        }
        return refused(
                "etcd has " + data.keys() + " keys of another cluster in " + prefix,
                exists
                        ? "name the etcd that has this cluster's data"
                        : "name another etcd, or give the apiserver the flag etcd-prefix with an unused path; or, if nobody needs that cluster any more, run `etcdctl del --prefix "
                                + Words.quote(prefix) + "`");
    }

    private static boolean isBegun(Seen master) {
        return master.get(INIT).status() != RunState.Status.ABSENT;
    }

    private static Optional<Decision.Refused> refused(String what, String remedy) {
        return Optional.of(new Decision.Refused(Diagnostic.error(WHERE, what, remedy)));
    }
}
