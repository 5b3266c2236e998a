package io.kha.internal.recipe.endpoint;

import io.kha.Cluster;
import io.kha.Vip;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.ModeChange;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.recipe.base.PackageUnit;
import io.kha.internal.recipe.base.Service;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.render.NginxConfig;
import io.kha.internal.render.ReadyApiservers;
import io.kha.internal.step.NamedStep;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.ContainerSpec;
import io.kha.transport.Content;
import io.kha.transport.Digests;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs nginx on every master as the load balancer for all apiservers. This instance is separate from any other nginx on the host. */
public final class NginxRuns extends NamedStep {
    private static final String CONFIG = NginxConfig.PATH;
    private static final String NAME = "kha-nginx";
    private static final String UNIT = NginxConfig.UNIT;
    private static final String LABEL = "io.kha.config";

    private static final PackageUnit PACKAGES = new PackageUnit("nginx.service");

    public NginxRuns() {
        super("endpoint/nginx", "the load balancer runs");
    }

    private static Service service(Cluster cluster, String module) {
        return new Service(
                UNIT,
                Map.of(CONFIG, NginxConfig.packaged(cluster, module), NginxConfig.UNIT_PATH, NginxConfig.unit()),
                List.of());
    }

    private static boolean container(Cluster cluster, Vip vip) {
        return vip.loadBalancer().containers(cluster.runtime());
    }

    /** The command that makes nginx reload its configuration. */
    static String reload(Cluster cluster, Vip vip) {
        return container(cluster, vip) ? "docker kill --signal HUP " + NAME : "systemctl reload " + UNIT;
    }

    /** The reads for {@link #runs}. */
    static List<Read<?>> states(Cluster cluster, Vip vip) {
        return container(cluster, vip) ? List.of(new Read.Container(NAME)) : units();
    }

    /** Whether a host's load balancer runs. */
    static boolean runs(Seen seen, Cluster cluster, Vip vip) {
        return container(cluster, vip) ? seen.get(new Read.Container(NAME)).running() : unit(seen);
    }

    private static List<Read<?>> units() {
        return Lists.with(PACKAGES.reads(), new Read.Unit(UNIT));
    }

    private static boolean unit(Seen seen) {
        return seen.unit(UNIT).isActive() || PACKAGES.runs(seen);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var cluster = scope.cluster();
        var vip = cluster.endpoint().vip();
        if (vip.isEmpty()) {
            return List.of();
        }
        return Lists.concat(
                states(cluster, vip.get()),
                container(cluster, vip.get())
                        ? List.of(Read.text(CONFIG))
                        : service(cluster, "").reads(),
                OsRelease.READS,
                List.of(Read.file(ReadyApiservers.LIST)),
                modeReads(cluster, vip.get()),
                KeepalivedRuns.keepingPeers().reads(scope));
    }

    /** The reads that show whether nginx runs as a container but should be a unit, or the reverse. Only Docker allows both. */
    private static List<Read<?>> modeReads(Cluster cluster, Vip vip) {
        if (cluster.runtime().engine() != Engine.DOCKER) {
            return List.of();
        }
        return container(cluster, vip) ? units() : List.of(new Read.Container(NAME));
    }

    /** Refuses when nginx runs as a unit but should be a container. Both would use the same ports. */
    private static Optional<Decision> modeChange(Seen seen, Cluster cluster, Vip vip) {
        return container(cluster, vip) && unit(seen)
                ? Optional.of(ModeChange.refused(
                        seen.host().name(),
                        "the load balancer",
                        "the package's nginx",
                        "a container",
                        ".nginx(n -> n.packaged())"))
                : Optional.empty();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var vip = cluster.endpoint().vip();
        if (vip.isEmpty()) {
            return Decision.satisfied();
        }
        return modeChange(seen, cluster, vip.get()).orElseGet(() -> {
            var ops = container(cluster, vip.get()) ? container(seen, cluster, vip.get()) : packaged(seen, cluster);
            var config = ops.stream()
                    .anyMatch(op -> op instanceof Op.WriteFile w && w.path().equals(CONFIG));
            if (config
                    || !seen.file(ReadyApiservers.LIST)
                            .exists()) { // nginx needs the list to start; later kha-apiservers updates it
                ops.add(0, NeededOps.written(ReadyApiservers.LIST, "0644", Content.of(ReadyApiservers.all(cluster))));
            }
            return Decision.of(
                    "the load balancer is missing or runs with another configuration",
                    interrupts(seen, cluster, vip.get(), ops) ? KeepalivedRuns.withoutVip(seen, fleet, ops) : ops);
        });
    }

    /** Whether operations end a load balancer that runs. */
    private static boolean interrupts(Seen seen, Cluster cluster, Vip vip, List<Op> ops) {
        boolean starts = ops.contains(new Op.Unit(UNIT, Op.Unit.Action.RESTART))
                || ops.stream().anyMatch(Op.RunContainer.class::isInstance);
        return starts && (runs(seen, cluster, vip) || ops.containsAll(NeededOps.containerRemoved(NAME)));
    }

    private static List<Op> packaged(Seen seen, Cluster cluster) {
        var module = Distribution.of(seen).isRedHat() ? NginxConfig.RPM_MODULE : NginxConfig.DEBIAN_MODULE;
        var ops = new ArrayList<>(service(cluster, module).ops(seen));
        if (!ops.isEmpty()
                && (cluster.runtime().engine() == Engine.DOCKER || Pending.moveToContainerd(seen, cluster))
                && seen.get(new Read.Container(NAME)).exists()) {
            ops.addAll(ops.size() - 1, NeededOps.containerRemoved(NAME)); // just before the unit starts
        }
        if (PACKAGES.usedByKha(seen)) {
            return PACKAGES.retire(seen, ops, List.of());
        }
        if (seen.text(NginxConfig.UNIT_PATH).isEmpty()
                && !seen.unit(PACKAGES.unit()).isActive()
                && !PACKAGES.isDisabled(seen)) {
            // The package was installed just now, and its own unit would serve a welcome page from the next boot on.
            ops.add(0, new Op.Unit(PACKAGES.unit(), Op.Unit.Action.DISABLE));
        }
        return ops;
    }

    private static List<Op> container(Seen seen, Cluster cluster, Vip vip) {
        var config = NginxConfig.container(cluster);
        var spec = new ContainerSpec(
                NAME,
                vip.loadBalancer().image(),
                List.of(),
                Map.of(CONFIG, "/etc/nginx/nginx.conf:ro", ReadyApiservers.FOLDER, ReadyApiservers.FOLDER + ":ro"),
                Map.of(
                        LABEL,
                        Digests.sha256((vip.loadBalancer().image() + config).getBytes(StandardCharsets.UTF_8))
                                .substring(0, 16)));
        var ops = new ArrayList<Op>(NeededOps.text(seen, CONFIG, config));
        var state = seen.get(new Read.Container(NAME));
        if (!state.running()
                || !spec.labels().equals(Map.of(LABEL, state.labels().getOrDefault(LABEL, "")))) {
            ops.add(new Op.RunContainer(spec));
        }
        return ops;
    }
}
