package io.kha.internal.recipe.runtime;

import io.kha.Cluster;
import io.kha.Kubeadm;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.PasswordFiles;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.LoginFiles;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The logins for Docker, which keeps none itself: the kubelet and the program docker send them with each pull. */
public record DockerLogins(Cluster cluster) {
    private static final Unfinished UNFINISHED = new Unfinished("docker-logins");

    private boolean isDocker() {
        return cluster.runtime().engine() == Engine.DOCKER;
    }

    private String kubelet() {
        var folder =
                cluster.kubeadm().extraArgs(Kubeadm.Component.KUBELET).getOrDefault("root-dir", "/var/lib/kubelet");
        return ("/" + folder + "/config.json").replaceAll("/+", "/");
    }

    public List<Read<?>> reads() {
        return isDocker() ? List.of(Read.file(LoginFiles.DOCKER), Read.file(kubelet()), UNFINISHED.read()) : List.of();
    }

    public Optional<Decision> refusal(Seen seen) {
        return isDocker()
                        && !cluster.images().logins().isEmpty()
                        && seen.file(kubelet()).exists()
                        && !seen.file(LoginFiles.DOCKER).exists()
                ? Optional.of(Decision.refused(
                        seen.host().name(),
                        kubelet()
                                + " was not written by kha, and the definition's registry credentials would replace it",
                        "add the file's registry credentials to the definition, and remove the file"))
                : Optional.empty();
    }

    public List<Op> ops(Seen seen) {
        if (!isDocker()) {
            return List.of();
        }
        var ops = new ArrayList<Op>();
        if (cluster.images().logins().isEmpty()) {
            ops.addAll(removed(seen));
        } else {
            var text = LoginFiles.docker(cluster.images().logins(), PasswordFiles.salt(seen));
            Stream.of(LoginFiles.DOCKER, kubelet())
                    .forEach(path -> ops.addAll(PasswordFiles.written(seen, path, text)));
        }
        if (!seen.get(Roles.KUBELET).exists()
                || (ops.isEmpty() && !seen.get(UNFINISHED.read()).exists())) {
            return List.copyOf(ops);
        }
        // a kubelet keeps what it has read for five minutes
        ops.add(HostScript.of("restart-running", Names.KUBELET).attached(Duration.ofMinutes(5), Map.of()));
        return UNFINISHED.around(ops);
    }

    public List<Op> removed(Seen seen) {
        return seen.file(LoginFiles.DOCKER).exists()
                ? NeededOps.removed(seen, kubelet(), LoginFiles.DOCKER)
                : List.of();
    }
}
