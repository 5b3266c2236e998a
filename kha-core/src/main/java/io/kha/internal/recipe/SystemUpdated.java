package io.kha.internal.recipe;

import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Updates all packages of a host once, before the host becomes part of the cluster. */
final class SystemUpdated implements Step {
    private static final Read.Run RUN = new Read.Run("update");

    @Override
    public String id() {
        return "host/updated";
    }

    @Override
    public String title() {
        return "the host's packages are up to date";
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>();
        scope.cluster().maintenance().hostUpdate().ifPresent(name -> reads.add(HostUpdated.DONE));
        if (scope.cluster().system().updated() || !reads.isEmpty()) {
            reads.addAll(OsRelease.READS);
            reads.addAll(List.of(RUN, KubeadmRun.KUBELET, Read.file(EtcdFormed.MARK)));
        }
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var wanted = fleet.cluster().system().updated() && !seen.get(RUN).succeeded()
                || HostUpdated.missing(seen, fleet.cluster()).isPresent();
        if (!wanted
                || seen.get(KubeadmRun.KUBELET).exists()
                || seen.file(EtcdFormed.MARK).exists()) {
            return Decision.satisfied();
        }
        var ops = new ArrayList<>(List.of(update(seen)));
        ops.addAll(HostUpdated.noted(fleet.cluster()));
        return Decision.change("the definition asks for an update before anything else", ops);
    }

    static Op update(Seen seen) {
        return HostScript.of(RUN.id(), Distribution.of(seen).isRedHat() ? "yum" : "apt")
                .detached(Duration.ofHours(1), Map.of());
    }
}
