package io.kha.internal.recipe.endpoint;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.model.Balancer;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.ModeChange;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.recipe.base.PackageUnit;
import io.kha.internal.recipe.base.Service;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.NginxConfig;
import io.kha.internal.render.ReadyApiservers;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.internal.util.TextDigest;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.ContainerSpec;
import io.kha.transport.Content;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import io.kha.transport.UnitState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs nginx as the load balancer for all apiservers. This instance is separate from any other nginx on the host. */
public final class NginxRuns extends NamedStep {
    private static final String CONFIG = NginxConfig.PATH;
    static final String NAME = "kha-nginx";
    private static final String UNIT = NginxConfig.UNIT;
    private static final String LABEL = "io.kha.config";

    static final PackageUnit PACKAGES = new PackageUnit("nginx.service");
    static final Unfinished RELOAD = new Unfinished("nginx-reload");

    private NginxRuns(StepId id, String title) {
        super(id, title);
    }

    /** The step for the masters of a cluster with a VIP. */
    public static NginxRuns behindVip() {
        return new NginxRuns(StepId.ENDPOINT_NGINX, "the load balancer runs");
    }

    /** The step for the nodes of a cluster with a proxy on every node. */
    public static NginxRuns asProxy() {
        return new NginxRuns(StepId.ENDPOINT_PROXY, "the node proxy for the API runs");
    }

    private static Service service(String config) {
        return new Service(UNIT, Map.of(CONFIG, config, NginxConfig.UNIT_PATH, NginxConfig.unit()), List.of());
    }

    /** The command that makes nginx reload its configuration. */
    static String reload(Balancer balancer) {
        return balancer.inContainer() ? "docker kill --signal HUP " + NAME : "systemctl reload " + UNIT;
    }

    /** The reads for {@link #runs}. */
    static List<Read<?>> states(Balancer balancer) {
        return balancer.inContainer() ? List.of(new Read.Container(NAME)) : units();
    }

    /** Whether a host's load balancer runs. */
    static boolean runs(Seen seen, Balancer balancer) {
        return balancer.inContainer() ? seen.get(new Read.Container(NAME)).running() : unit(seen);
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
        return Balancer.of(cluster)
                .map(balancer -> Lists.<Read<?>>concat(
                        states(balancer),
                        balancer.inContainer()
                                ? List.of(Read.text(CONFIG))
                                : service("").reads(),
                        OsRelease.READS,
                        List.of(Read.file(ReadyApiservers.LIST), RELOAD.read()),
                        modeReads(cluster, balancer),
                        Balancer.onEveryNode(cluster)
                                ? Lists.with(Roles.reads(), Read.text(NginxConfig.ALL))
                                : KeepalivedRuns.keepingPeers().reads(scope)))
                .orElse(List.of());
    }

    /** The reads that show whether nginx runs as a container but should be a unit, or the reverse. Only Docker allows both. */
    private static List<Read<?>> modeReads(Cluster cluster, Balancer balancer) {
        if (cluster.runtime().engine() != Engine.DOCKER) {
            return List.of();
        }
        return balancer.inContainer() ? units() : List.of(new Read.Container(NAME));
    }

    /** Refuses when nginx runs as a unit but should be a container. Both would use the same ports. */
    private static Optional<Decision> modeChange(Seen seen, Balancer balancer, Fleet fleet) {
        return balancer.inContainer() && unit(seen)
                ? Optional.of(ModeChange.refused(
                        fleet,
                        seen.host().name(),
                        "the load balancer",
                        "the package's nginx",
                        "a container",
                        Remedy.NGINX_PACKAGED.of()))
                : Optional.empty();
    }

    private static Optional<Decision> portClash(Seen seen, Cluster cluster) {
        return NginxConfig.clash(cluster, seen.text(CONFIG))
                .map(port -> Decision.refused(
                        "endpoint",
                        "the former and the new endpoint both run during the move, and one has the port " + port
                                + " for the API, the other for its health check",
                        "give the new endpoint another port"));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return Balancer.of(fleet.cluster())
                .map(balancer -> modeChange(seen, balancer, fleet)
                        .or(() -> portClash(seen, fleet.cluster()))
                        .orElseGet(() -> decide(seen, fleet, balancer, seen.text(CONFIG))))
                .orElse(Decision.satisfied());
    }

    /** Keeps the listeners of a former endpoint that the configuration {@code kept} has. */
    static Decision decide(Seen seen, Fleet fleet, Balancer balancer, String kept) {
        var cluster = fleet.cluster();
        var masters = MasterOrder.of(seen, fleet);
        var ops = balancer.inContainer()
                ? container(seen, balancer.nginx().image(), NginxConfig.container(cluster, masters, kept))
                : packaged(seen, cluster, masters, kept);
        var config = ops.stream()
                .anyMatch(op -> op instanceof Op.WriteFile w && w.path().equals(CONFIG));
        // nginx needs the lists to start; later they are kept with kha-apiservers.
        if ((config && starts(ops)) || !seen.file(ReadyApiservers.LIST).exists()) {
            ops.addFirst(
                    NeededOps.written(ReadyApiservers.LIST, "0644", Content.of(ReadyApiservers.all(cluster, masters))));
        }
        if (Balancer.onEveryNode(cluster)
                && (!ops.isEmpty() || seen.text(NginxConfig.ALL).isEmpty())) {
            ops.addAll(0, NeededOps.text(seen, NginxConfig.ALL, NginxConfig.all(masters, cluster)));
        }
        return Decision.of(
                "the load balancer is missing or runs with another configuration",
                !Balancer.onEveryNode(cluster) && interrupts(seen, balancer, ops)
                        ? KeepalivedRuns.withoutVip(seen, fleet, ops)
                        : ops);
    }

    /** Whether operations end a load balancer that runs. */
    private static boolean interrupts(Seen seen, Balancer balancer, List<Op> ops) {
        return starts(ops) && (runs(seen, balancer) || ops.containsAll(NeededOps.containerRemoved(NAME)));
    }

    private static boolean starts(List<Op> ops) {
        return ops.contains(new Op.Unit(UNIT, Op.Unit.Action.RESTART))
                || ops.stream().anyMatch(Op.RunContainer.class::isInstance);
    }

    /** While the endpoint moves, nginx reads its configuration without a restart, which would end all requests. */
    private static List<Op> reloading(Seen seen, Cluster cluster, Service service) {
        var ops = new ArrayList<>(service.ops(seen));
        var begun = seen.get(RELOAD.read()).exists();
        if (!begun
                && (ops.isEmpty()
                        || NginxConfig.former(cluster, seen.text(CONFIG)).isEmpty())) {
            return ops;
        }
        if (seen.unit(UNIT).isActive() && seen.text(NginxConfig.UNIT_PATH).equals(NginxConfig.unit())) {
            var state = new UnitState(true, "enabled", "active", service.digest(), false);
            ops.remove(new Op.Unit(UNIT, Op.Unit.Action.RESTART));
            ops.add(HostScript.of("reload-nginx", service.digest())
                    .attached(Duration.ofMinutes(1), Map.of(new Read.Unit(UNIT), state)));
            return RELOAD.around(seen, ops);
        }
        return begun ? RELOAD.around(seen, ops) : ops;
    }

    private static List<Op> packaged(Seen seen, Cluster cluster, List<Host> masters, String kept) {
        var module = Distribution.of(seen).isRedHat() ? NginxConfig.RPM_MODULE : NginxConfig.DEBIAN_MODULE;
        var ops = new ArrayList<>(
                reloading(seen, cluster, service(NginxConfig.packaged(cluster, masters, module, kept))));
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
            ops.addFirst(new Op.Unit(PACKAGES.unit(), Op.Unit.Action.DISABLE));
        }
        return ops;
    }

    private static List<Op> container(Seen seen, String image, String config) {
        var spec = new ContainerSpec(
                NAME,
                image,
                List.of(),
                Map.of(CONFIG, "/etc/nginx/nginx.conf:ro", ReadyApiservers.FOLDER, ReadyApiservers.FOLDER + ":ro"),
                Map.of(LABEL, TextDigest.of(image + config).substring(0, 16)));
        var ops = new ArrayList<Op>(NeededOps.text(seen, CONFIG, config));
        var state = seen.get(new Read.Container(NAME));
        if (!state.running()
                || !spec.labels().equals(Map.of(LABEL, state.labels().getOrDefault(LABEL, "")))) {
            ops.add(new Op.RunContainer(spec));
        }
        return ops;
    }
}
