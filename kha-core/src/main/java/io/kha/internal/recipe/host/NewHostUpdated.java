package io.kha.internal.recipe.host;

import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.NamedStep;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Updates all packages of a host once, before the host becomes part of the cluster. */
public final class NewHostUpdated extends NamedStep {
    private static final Read.Run RUN = new Read.Run("update");

    public NewHostUpdated() {
        super("host/updated", "the host's packages are up to date");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>();
        scope.cluster().maintenance().hostUpdate().ifPresent(name -> reads.add(Pending.LAST_UPDATE));
        if (scope.cluster().system().updated() || !reads.isEmpty()) {
            reads.addAll(OsRelease.READS);
            reads.addAll(List.of(RUN, Roles.KUBELET, Read.file(Notes.ETCD_FORMED)));
        }
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var wanted = fleet.cluster().system().updated() && !seen.get(RUN).succeeded()
                || Pending.hostUpdate(seen, fleet.cluster()).isPresent();
        if (!wanted
                || seen.get(Roles.KUBELET).exists()
                || seen.file(Notes.ETCD_FORMED).exists()) {
            return Decision.satisfied();
        }
        var ops = Lists.concat(List.of(update(seen)), Pending.hostUpdateDone(fleet.cluster()));
        return Decision.change("the definition asks for an update before anything else", ops);
    }

    public static Op update(Seen seen) {
        return HostScript.of(RUN.id(), Distribution.of(seen).isRedHat() ? "yum" : "apt")
                .detached(Duration.ofHours(1), Map.of());
    }
}
