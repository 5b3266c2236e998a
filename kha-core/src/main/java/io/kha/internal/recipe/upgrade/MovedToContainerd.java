package io.kha.internal.recipe.upgrade;

import io.kha.ContainerRuntime;
import io.kha.Secret;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.etcdmember.QuorumWait;
import io.kha.internal.recipe.runtime.ContainerdFile;
import io.kha.internal.recipe.runtime.DockerLogins;
import io.kha.internal.recipe.runtime.RuntimeAccess;
import io.kha.internal.recipe.runtime.RuntimeReady;
import io.kha.internal.recipe.state.OriginalFiles;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.render.ProxyFiles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Moves drained nodes from Docker to containerd, with the cgroup driver that they have. Docker stays installed. */
public final class MovedToContainerd extends DrainingStep {
    public MovedToContainerd() {
        super(StepId.UPGRADE_RUNTIME, "the node runs its pods with containerd", "runtime");
    }

    @Override
    Optional<String> reason(Seen seen, Fleet fleet) {
        return Pending.moveToContainerd(seen, fleet.cluster()) ? Optional.of("the node uses Docker") : Optional.empty();
    }

    @Override
    List<Op> work(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (cluster.runtime().engine() != Engine.CONTAINERD) {
            return List.of(); // the definition went back after a failed drain
        }
        var systemd = CommandOutput.of(seen, RuntimeReady.DOCKER_DRIVER).strip().equals("systemd");
        var configuration = ContainerdFile.first(systemd, seen, fleet);
        var access = RuntimeAccess.of(cluster);
        var ops = new ArrayList<Op>();
        var own = seen.get(Read.text(ContainerdConfig.PATH));
        var ownText = seen.text(ContainerdConfig.PATH);
        if (own.isFile() && ContainerdConfig.driver(ownText).isEmpty()) {
            // No reset gives it back: with Docker's own file, the host could not join again.
            ops.add(OriginalFiles.written(ContainerdConfig.PATH + ".before-kha", own, Secret.of(ownText), fleet));
        }
        ops.addAll(access.configuration(seen, configuration));
        ops.addAll(access.proxyFiles(seen));
        ops.addAll(NeededOps.removed(seen, ProxyFiles.dropInPath(ContainerRuntime.docker())));
        ops.addAll(new DockerLogins(cluster).removed(seen));
        var socket = Runtimes.criSocket(cluster.runtime(), cluster.kubernetes());
        var script = HostScript.of(
                "leave-docker", seen.host().name(), cluster.endpoint().hostPort(), socket);
        ops.add(QuorumWait.in(script, seen.host(), cluster)
                .detached(Duration.ofMinutes(10), access.foretold(configuration)));
        for (var file : Pending.documents(seen)) {
            var text = seen.text(file.path());
            if (text.contains("/dockershim.sock")) {
                ops.add(NeededOps.rewritten(seen, file.path(), text.replaceAll("[^\"]*/dockershim\\.sock", socket)));
            }
        }
        return List.copyOf(ops);
    }

    /** A document that this plan writes is for a new node. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Pending.DOCUMENTS.contains(unknown.read()) && unknown.why() == UnknownRead.Why.UNSETTLED
                ? Decision.satisfied()
                : super.bound(seen, fleet, unknown);
    }
}
