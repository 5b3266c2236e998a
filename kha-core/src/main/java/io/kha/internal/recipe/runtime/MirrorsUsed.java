package io.kha.internal.recipe.runtime;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.DockerSettings;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes a running container runtime use the mirrors that {@link ImageMirrors} has written, one host at a time. containerd is restarted if
 * its own configuration has changed; pods go on running. Docker reads its mirrors again without a restart, except old versions.
 */
public final class MirrorsUsed extends NamedStep {
    /** Prints Docker's version and the mirrors it uses. */
    static final Read.Command DOCKER =
            Read.command("docker", "info", "--format", "{{.ServerVersion}} {{json .RegistryConfig.Mirrors}}");

    public MirrorsUsed() {
        super(StepId.IMAGES_MIRRORS_USED, "the container runtime uses the registry mirrors");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        if (scope.cluster().images().mirrors().isEmpty()) {
            return List.of();
        }
        return scope.cluster().runtime().engine() == Engine.DOCKER
                ? List.of(DOCKER, Roles.KUBELET, Read.file(Notes.ETCD_FORMED))
                : List.of(Read.text(Notes.CONTAINERD_UNREAD));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (cluster.images().mirrors().isEmpty()) {
            return Decision.satisfied();
        }
        if (cluster.runtime().engine() == Engine.DOCKER) {
            return docker(seen, fleet, ImageMirrors.ofDockerHub(cluster));
        }
        return seen.get(Read.text(Notes.CONTAINERD_UNREAD)).exists()
                ? Decision.change(
                        "containerd runs with its earlier configuration",
                        new Op.Unit(Runtimes.unit(cluster.runtime()), Op.Unit.Action.RESTART),
                        new Op.Remove(Notes.CONTAINERD_UNREAD))
                : Decision.satisfied();
    }

    /** The mirrors that Docker uses; empty if Docker does not run. */
    static Optional<List<String>> usedByDocker(Seen seen) {
        var said = seen.get(DOCKER);
        var words = said.out().strip().split(" ", 2);
        return said.ok() && words.length == 2 ? Optional.of(DockerSettings.mirrors(words[1])) : Optional.empty();
    }

    private static Decision docker(Seen seen, Fleet fleet, List<String> wanted) {
        var used = usedByDocker(seen);
        if (used.isEmpty() || used.get().equals(wanted)) {
            return Decision.satisfied(); // a Docker that does not run reads the file when it starts
        }
        var version = seen.get(DOCKER).out().split(" ")[0];
        var old = version.startsWith("1.") || version.startsWith("17.");
        if (old
                && (seen.get(Roles.KUBELET).exists()
                        || seen.file(Notes.ETCD_FORMED).exists())) {
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    "Docker " + version
                            + " reads its mirrors only when it starts, and a restart stops the host's containers",
                    Remedies.manual("drain the node, write \"registry-mirrors\": " + DockerSettings.json(wanted)
                                    + " into " + DockerSettings.PATH)
                            .and(
                                    ", run ",
                                    Remedies.command(seen.host(), "systemctl restart docker"),
                                    ", and ",
                                    Remedy.RETRY));
        }
        var answer = new CommandAnswer(0, version + " " + DockerSettings.json(wanted) + "\n", "");
        return Decision.change(
                "Docker uses other mirrors",
                NeededOps.command(
                        List.of("systemctl", old ? "restart" : "reload", "docker.service"),
                        Duration.ofMinutes(2),
                        Map.of(DOCKER, answer)));
    }

    /** The hosts whose runtimes have mirrors. Without mirrors, hosts need not wait for each other. */
    public static List<Host> hosts(Cluster cluster) {
        return cluster.images().mirrors().isEmpty() ? List.of() : Where.runtimes(cluster);
    }
}
