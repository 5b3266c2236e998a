package io.kha.internal.recipe.foreign;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.identity.IdentityCheck;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NeedsControlPlane;
import java.util.LinkedHashSet;
import java.util.List;

/** Checks that every master can read from every member of an existing etcd, and that the data is the cluster's. */
public final class ExistingEtcdReached extends NamedCheck implements NeedsControlPlane {
    public ExistingEtcdReached() {
        super("etcd/existing", Where.existingEtcd(Cluster::masters), scope -> new EtcdDataOurs().reads(scope));
    }

    @Override
    public List<Diagnostic> findings(Fleet fleet) {
        var cluster = fleet.cluster();
        var findings = new LinkedHashSet<Diagnostic>();
        for (var master : fleet.answering(List.copyOf(hosts(cluster)))) {
            var answer = CommandOutput.inTime(fleet.seen(master), EtcdAnswers.read(cluster));
            var answers = EtcdAnswers.of(
                    answer, cluster.etcd().existing().orElseThrow().endpoints());
            if (!answers.silent().isEmpty()) {
                findings.add(error(
                        master.name(), "these etcd members do not answer: " + answers.failures(), EtcdDataOurs.REACH));
            }
            if (!answers.data().isEmpty()) {
                EtcdDataOurs.refusal(answers, fleet)
                        .ifPresent(why -> findings.add(IdentityCheck.finding(id(), why, fleet)));
            }
        }
        return List.copyOf(findings);
    }
}
