package io.kha.k8s.internal.cluster;

import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Unmet;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.k8s.internal.client.Wait;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;

/** A step that waits until objects have the condition Ready, for ten minutes. */
abstract class AwaitReady extends ApiStep {
    private final String path;

    AwaitReady(StepId id, String title, String path) {
        super(id, title, new Read.Api(path));
        this.path = path;
    }

    /** The names of the objects. */
    abstract List<String> names(Fleet fleet);

    /** A count with its noun: "4 nodes". */
    abstract String objects(int count);

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var await = await(fleet);
        var lacking = Wait.lacking(await, Doc.list(seen, path));
        return lacking.isEmpty() ? Decision.satisfied() : Decision.change(Unmet.join("; ", lacking), await);
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.change(OPEN, await(fleet));
    }

    final Op.AwaitCondition await(Fleet fleet) {
        var names = names(fleet);
        var what = objects(names.size()) + (names.size() == 1 ? " is Ready" : " are Ready");
        return Wait.ready(what, path, names, 0);
    }
}
