package io.kha.internal.recipe.foreign;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Leader;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.HealthPart;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StatusValues;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;

/** Reads which members of an existing etcd answer the masters. */
public final class ExistingEtcdPart implements HealthPart {
    @Override
    public List<Host> hosts(Cluster cluster) {
        return Where.existingEtcd(Cluster::masters).apply(cluster);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(EtcdAnswers.read(scope.cluster()));
    }

    @Override
    public List<Read<?>> doubted(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        return EtcdAnswers.of(seen, cluster).silent().isEmpty() ? List.of() : List.of(EtcdAnswers.read(cluster));
    }

    @Override
    public void add(Seen seen, Fleet fleet, StatusValues status) {
        if (CommandOutput.whyUnanswered(seen.get(EtcdAnswers.read(fleet.cluster())))
                .isEmpty()) {
            var answers = EtcdAnswers.of(seen, fleet.cluster());
            answers.data().keySet().forEach(url -> status.instance(Leader.ETCD, url, true));
            answers.silent().keySet().forEach(url -> status.instance(Leader.ETCD, url, false));
        }
    }
}
