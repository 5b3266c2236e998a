package io.kha.internal.recipe.node;

import io.kha.Cluster;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.runtime.RuntimeCheck;
import io.kha.internal.recipe.runtime.RuntimeReady;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Gives the kubelet of a node the cgroup driver that Docker has. After a change in Docker's settings the kubelet would not start. Docker
 * itself stays as it is, because a restart would stop the host's containers.
 *
 * <p>With containerd a kubelet of another driver starts, but new pods do not, or not for long. So the step refuses a definition that would
 * bring that about, and an upgrade, which replaces the pods.
 */
public final class KubeletDriver extends NamedStep {
    /** The files with the kubelet's driver. The first that names one counts: kubeadm adds a flag up to 1.20, besides the setting. */
    private static final List<Read.File> FILES =
            List.of(Read.text("/var/lib/kubelet/kubeadm-flags.env"), Read.text("/var/lib/kubelet/config.yaml"));

    private static final Pattern DRIVER =
            Pattern.compile("(?m)(?:--cgroup-driver=|^cgroupDriver:[ \\t]*[\"']?)(cgroupfs|systemd)\\b");

    public KubeletDriver() {
        super(StepId.KUBELET_DRIVER, "the kubelet has the cgroup driver of the container runtime");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(Pending.versionReads(), Pending.DOCUMENTS, reads(scope.cluster()));
    }

    /** The reads for {@link #other}. */
    static List<Read<?>> reads(Cluster cluster) {
        return Lists.concat(
                FILES,
                cluster.runtime().engine() == Engine.DOCKER
                        ? List.of(RuntimeReady.DOCKER_DRIVER)
                        : List.of(RuntimeCheck.CONTAINERD, Read.text(ContainerdConfig.PATH)));
    }

    /** The kubelet's own driver, if it differs from the runtime's; empty if one of them is unknown. */
    static Optional<String> other(Seen seen, Cluster cluster) {
        return own(seen).filter(own -> differs(own, seen, cluster));
    }

    private static Optional<String> own(Seen seen) {
        return FILES.stream()
                .flatMap(file -> DRIVER.matcher(seen.text(file.path())).results())
                .map(found -> found.group(1))
                .findFirst();
    }

    private static boolean differs(String driver, Seen seen, Cluster cluster) {
        return !RuntimeReady.kubeletAsksRuntime(seen, cluster)
                && RuntimeReady.reportsDriver(seen, cluster)
                && !driver.equals(RuntimeReady.cgroupDriver(seen, cluster));
    }

    /** How the runtime gets a driver. */
    static Remedies remedy(String driver, Cluster cluster) {
        return cluster.runtime().engine() == Engine.DOCKER
                ? Remedies.manual("set \"exec-opts\": [\"native.cgroupdriver=" + driver
                        + "\"] in /etc/docker/daemon.json and restart Docker")
                : Remedies.manual("set SystemdCgroup = " + driver.equals("systemd") + " in " + ContainerdConfig.PATH)
                        .and(", and run ", Remedies.command(List.of(), "systemctl restart containerd kubelet"));
    }

    private static Optional<Decision> refusal(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var docker = cluster.runtime().engine() == Engine.DOCKER;
        var defined = RuntimeReady.definedDriver(cluster);
        var anew = defined.isPresent()
                && (docker || !Roles.isNode(seen) || !own(seen).equals(defined));
        var upgraded = !docker && Roles.isNode(seen) && Pending.upgrade(fleet);
        if (!(anew || upgraded) || Pending.moveToContainerd(seen, cluster)) {
            return Optional.empty();
        }
        return defined.or(() -> own(seen))
                .filter(driver -> differs(driver, seen, cluster))
                .map(driver -> Reported.refused(
                        fleet,
                        seen.host().name(),
                        (defined.isPresent() ? "the definition gives the kubelet" : "the kubelet has")
                                + " the cgroup driver " + driver + ", but " + (docker ? "Docker" : "containerd")
                                + " has "
                                + RuntimeReady.cgroupDriver(seen, cluster) + ", so "
                                + (docker ? "the kubelet would not start" : "new pods would fail"),
                        remedy(driver, cluster)
                                .on(seen.host())
                                .or(Remedies.of(
                                                "or remove the driver from the definition",
                                                Remedies.remove("kubeadm.kubelet.cgroupDriver"),
                                                Remedies.remove("kubeadm.extraArgs.kubelet.cgroup-driver"))
                                        .when(defined.isPresent()))));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var refusal = refusal(seen, fleet);
        if (refusal.isPresent() || cluster.runtime().engine() != Engine.DOCKER || !Roles.isNode(seen)) {
            return refusal.orElseGet(Decision::satisfied);
        }
        var own = other(seen, cluster);
        if (own.isEmpty()) {
            return Decision.satisfied();
        }
        var docker = RuntimeReady.cgroupDriver(seen, cluster);
        var what = "the kubelet has the cgroup driver " + own.get() + ", but Docker has " + docker
                + ", so the kubelet does not start";
        var ops = new ArrayList<Op>();
        for (var file : FILES) {
            var found = DRIVER.matcher(seen.text(file.path()));
            if (found.find() && !found.group(1).equals(docker)) {
                var text = new StringBuilder(seen.text(file.path())).replace(found.start(1), found.end(1), docker);
                ops.add(NeededOps.rewritten(seen, file.path(), text.toString()));
            }
        }
        ops.add(new Op.Unit(Names.KUBELET, Op.Unit.Action.RESTART_NO_WAIT));
        return Decision.change(what, ops);
    }
}
