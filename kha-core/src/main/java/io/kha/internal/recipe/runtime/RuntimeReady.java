package io.kha.internal.recipe.runtime;

import io.kha.Cluster;
import io.kha.Kubeadm;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Content;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Installs and starts the container runtime. An existing runtime keeps its configuration. */
public final class RuntimeReady extends NamedStep {
    public static final Read.Command DOCKER_DRIVER = Read.command("docker", "info", "--format", "{{.CgroupDriver}}");
    /** A drop-in that makes Docker 29 and later accept the kubelet, which uses an older API. */
    private static final String OLD_CLIENTS = "/etc/systemd/system/docker.service.d/kha-old-clients.conf";

    private static final String OLDEST_API = "[Service]\nEnvironment=DOCKER_MIN_API_VERSION=1.24\n";

    /** The package of the program docker, on distributions where docker.io does not contain it. */
    private static final Read.Package CLIENT = new Read.Package("docker-cli");

    /** Nothing else shows that a running containerd has not read its first configuration. */
    private static final Unfinished RESTART = new Unfinished("runtime-restart");

    private static final Pattern DRIVER = Pattern.compile("(?m)^\\s*SystemdCgroup\\s*=\\s*(true|false)\\b");

    public RuntimeReady() {
        super(StepId.RUNTIME_READY, "the container runtime runs");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>(
                List.of(new Read.Unit(Runtimes.unit(scope.cluster().runtime())), driver(scope.cluster())));
        reads.add(Roles.KUBELET);
        reads.addAll(OsRelease.READS);
        Distribution.reads(needed(scope.cluster()).stream()).forEach(reads::add);
        reads.addAll(List.of(HostFiles.READ, RESTART.read()));
        reads.addAll(
                scope.cluster().runtime().engine() == Engine.DOCKER
                        ? List.of(RuntimeCheck.DOCKER_OLDEST, Read.text(OLD_CLIENTS), CLIENT)
                        : List.of(Read.text(ContainerdConfig.PATH)));
        reads.addAll(StoppedDocker.reads(scope.cluster()));
        return reads;
    }

    public static Read.Command driver(Cluster cluster) {
        return cluster.runtime().engine() == Engine.DOCKER ? DOCKER_DRIVER : RuntimeCheck.CONTAINERD;
    }

    /** The runtime's cgroup driver, {@code systemd} or {@code cgroupfs}, which the kubelet must share. */
    public static String cgroupDriver(Seen seen, Cluster cluster) {
        if (cluster.runtime().engine() == Engine.CONTAINERD) {
            var configured = ContainerdConfig.driver(seen.text(ContainerdConfig.PATH));
            if (configured.isPresent()) { // containerd reports the driver only after a restart
                return configured.get();
            }
        }
        var said = CommandOutput.of(seen, driver(cluster));
        if (!reportsDriver(seen, cluster)) {
            throw CommandOutput.unknown(seen, driver(cluster));
        }
        return cluster.runtime().engine() == Engine.DOCKER
                ? said.strip()
                : DRIVER.matcher(RuntimeCheck.configured(seen, DRIVER))
                                .results()
                                .anyMatch(driver -> driver.group(1).equals("true"))
                        ? "systemd"
                        : "cgroupfs";
    }

    /**
     * Whether the runtime reports its cgroup driver. From Docker 23 on, `docker info` succeeds without a daemon, but with an empty answer.
     */
    public static boolean reportsDriver(Seen seen, Cluster cluster) {
        var said = seen.get(driver(cluster));
        return said.ok()
                && !(cluster.runtime().engine() == Engine.DOCKER && said.out().isBlank());
    }

    /**
     * Refuses a host whose cgroup driver differs from the cluster's. The kubelet would not start, because its configuration has the first
     * master's driver.
     */
    public static Optional<Decision> otherDriver(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var master = ControlPlane.existing(fleet)
                .filter(m -> !m.equals(seen.host())
                        && definedDriver(cluster).isEmpty()
                        && !kubeletAsksRuntime(seen, cluster)
                        && reportsDriver(fleet.seen(m), cluster)
                        && reportsDriver(seen, cluster)); // without an answer the host is checked again before it joins
        return master.filter(m -> !cgroupDriver(seen, cluster).equals(mastersDriver(fleet.seen(m), cluster)))
                .map(
                        m -> Decision.refused(
                                seen.host().name(),
                                "the container runtime has the cgroup driver " + cgroupDriver(seen, cluster) + ", but "
                                        + m + " has " + mastersDriver(fleet.seen(m), cluster)
                                        + ", so the kubelet would not start",
                                "use the same driver on both hosts: in Docker set \"exec-opts\": [\"native.cgroupdriver=systemd\"] in daemon.json, in"
                                        + " containerd set SystemdCgroup = true in its configuration, then restart the runtime"));
    }

    /** A master that has yet to leave Docker keeps Docker's driver, whatever its containerd has now. */
    private static String mastersDriver(Seen master, Cluster cluster) {
        return Known.orElse(() -> Pending.moveToContainerd(master, cluster), false)
                ? CommandOutput.of(master, DOCKER_DRIVER).strip()
                : cgroupDriver(master, cluster);
    }

    /** Whether the kubelet asks the runtime for the driver and ignores its own configuration (KEP-4033). */
    public static boolean kubeletAsksRuntime(Seen seen, Cluster cluster) {
        return cluster.runtime().engine() == Engine.CONTAINERD
                && cluster.kubernetes().atLeast(1, 31)
                && RuntimeCheck.isVersion2(seen)
                && !askingIsOff(cluster);
    }

    private static boolean askingIsOff(Cluster cluster) {
        var gates = cluster.kubeadm().kubelet().get("featureGates") + " "
                + cluster.kubeadm().extraArgs(Kubeadm.Component.KUBELET).get("feature-gates");
        return gates.contains("KubeletCgroupDriverFromCRI=false");
    }

    /** The cgroup driver that the definition gives the kubelet, by a flag or else by a field. */
    public static Optional<String> definedDriver(Cluster cluster) {
        return Optional.ofNullable(
                        cluster.kubeadm().extraArgs(Kubeadm.Component.KUBELET).get("cgroup-driver"))
                .or(() -> Optional.ofNullable(cluster.kubeadm().kubelet().get("cgroupDriver"))
                        .map(String::valueOf));
    }

    /**
     * Whether containerd has no configuration file and no kubelet uses it yet. This also happens when the file that kha wrote was lost.
     */
    public static boolean hasNoConfiguration(Seen seen, Cluster cluster) {
        return cluster.runtime().engine() == Engine.CONTAINERD
                && !seen.get(Read.text(ContainerdConfig.PATH)).exists()
                && !seen.get(Roles.KUBELET).exists();
    }

    static Op firstConfiguration(Seen seen, Fleet fleet) {
        var text = ContainerdFile.first(usesSystemdDriver(fleet), seen, fleet);
        return NeededOps.written(ContainerdConfig.PATH, "0644", Content.of(text));
    }

    /** Whether a new runtime gets the cgroup driver systemd: the definition's driver counts, else the cluster's, else Kubernetes' recommendation. */
    private static boolean usesSystemdDriver(Fleet fleet) {
        return definedDriver(fleet.cluster())
                .or(() -> ControlPlane.existing(fleet)
                        .filter(m -> reportsDriver(fleet.seen(m), fleet.cluster()))
                        .map(m -> mastersDriver(fleet.seen(m), fleet.cluster())))
                .map("systemd"::equals)
                .orElse(true);
    }

    /**
     * Packages that a runtime needs but its package only recommends: CA certificates to trust registries, and for Docker the loader of
     * AppArmor profiles.
     */
    private static List<String> needed(Cluster cluster) {
        return cluster.runtime().engine() == Engine.DOCKER
                ? List.of("ca-certificates", "apparmor")
                : List.of("ca-certificates");
    }

    /** Prepares a Docker that kha did not install for an update, after which it would refuse the kubelet. Restarts nothing. */
    public static List<Op> keepOldClients(Seen seen) {
        var unit = "docker.service";
        var ops = seen.unit(unit).exists() ? NeededOps.text(seen, OLD_CLIENTS, OLDEST_API) : List.<Op>of();
        return ops.isEmpty() ? ops : Lists.with(ops, new Op.Unit(unit, Op.Unit.Action.RELOAD));
    }

    /** The packages that are missing, as Debian calls them. */
    private static Set<String> packages(Seen seen, Cluster cluster) {
        var docker = cluster.runtime().engine() == Engine.DOCKER;
        var there = seen.unit(Runtimes.unit(cluster.runtime())).exists();
        var names = new TreeSet<String>();
        if (docker
                && RuntimeCheck.dockerIsSeparate(seen)
                && !seen.get(CLIENT).installed()
                && (!there || seen.get(DOCKER_DRIVER).exit() == CommandAnswer.NO_PROGRAM)) {
            names.add(CLIENT.name());
        }
        if (!there) {
            names.add(docker ? "docker.io" : "containerd");
            var distribution = Distribution.of(seen);
            needed(cluster).stream().filter(p -> !distribution.has(seen, p)).forEach(names::add);
        }
        return names;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var runtime = fleet.cluster().runtime();
        var unit = seen.unit(Runtimes.unit(runtime));
        var refusal = StoppedDocker.refusal(seen, fleet)
                .or(() -> RuntimeCheck.refusal(seen, fleet).map(it -> it.refusal(seen, fleet)));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var unconfigured = hasNoConfiguration(seen, fleet.cluster());
        var restart =
                unconfigured && unit.isActive() || seen.get(RESTART.read()).exists();
        var packages = packages(seen, fleet.cluster());
        if (packages.isEmpty() && unit.isActive() && unit.enabled().equals("enabled") && !unconfigured && !restart) {
            return Decision.satisfied();
        }
        var ops = new ArrayList<Op>();
        if (unconfigured) {
            ops.add(firstConfiguration(seen, fleet));
        }
        if (!unit.exists() && runtime.engine() == Engine.DOCKER) {
            ops.addAll(NeededOps.text(seen, OLD_CLIENTS, OLDEST_API));
        }
        if (!packages.isEmpty()) {
            var distribution = Distribution.of(seen);
            var repository = distribution.containerRepository(
                    HostFiles.of(seen).keySet(),
                    fleet.cluster().system().repositories().keySet());
            var tooNew = packages.contains("containerd")
                    ? RuntimeCheck.tooNewToInstall(seen, fleet.cluster(), !repository.isEmpty())
                    : Optional.<RuntimeCheck.Unfit>empty();
            if (tooNew.isPresent()) {
                return tooNew.get().refusal(seen, fleet);
            }
            ops.addAll(repository);
            ops.add(distribution.install(packages));
        }
        ops.addAll(NeededOps.unmasked(seen, Runtimes.unit(runtime)));
        ops.add(new Op.Unit(Runtimes.unit(runtime), Op.Unit.Action.ENABLE));
        ops.add(new Op.Unit(Runtimes.unit(runtime), restart ? Op.Unit.Action.RESTART : Op.Unit.Action.START));
        return Decision.change(reason(seen, fleet.cluster(), packages), restart ? RESTART.around(seen, ops) : ops);
    }

    private static String reason(Seen seen, Cluster cluster, Set<String> packages) {
        if (!seen.unit(Runtimes.unit(cluster.runtime())).exists()) {
            return "the runtime is not installed";
        }
        if (!packages.isEmpty()) {
            return "missing: " + String.join(", ", packages);
        }
        if (hasNoConfiguration(seen, cluster)) {
            return "the runtime has no configuration";
        }
        return RESTART.or(seen, Optional.empty()).orElse("the runtime does not run, or does not start at boot");
    }
}
