package io.kha.internal.recipe.renewal;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.BatchedStep;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.Expiry;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.binaries.HostUnit;
import io.kha.internal.recipe.binaries.KubeconfigsWritten;
import io.kha.internal.recipe.binaries.UnitHealth;
import io.kha.internal.recipe.certificates.NodeBack;
import io.kha.internal.recipe.certificates.ServingCertificateRead;
import io.kha.internal.recipe.certificates.Unrepaired;
import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.components.ServingCertificate;
import io.kha.internal.recipe.drift.FilesFirst;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Restarts the units whose certificates {@link LeavesRenewed} has renewed, with the binaries and settings that they have. */
public final class RenewalRead extends NamedStep implements BatchedStep, Disruptive, Unrepaired.Skipping {
    /** From the renewal on a node from binaries until its last unit has restarted. */
    public static final Unfinished UNITS = new Unfinished("renewed-units");

    static final RenewalRead CONTROL_PLANE = new RenewalRead(StepId.RENEW_CONTROL_PLANE, "the control plane");
    static final RenewalRead NODE = new RenewalRead(StepId.RENEW_NODE, "the node");

    private final boolean node;

    private RenewalRead(StepId id, String who) {
        super(id, who + " uses its renewed certificates");
        node = id == StepId.RENEW_NODE;
    }

    @Override
    public List<Group> groups(List<Host> hosts, Cluster cluster) {
        return node ? BatchedStep.super.groups(hosts, cluster) : List.of(new Group(hosts, 1));
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        return node ? Set.of() : Set.of(Outage.APISERVER_RESTART);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var programs = RenewalRecipe.programs(scope.host(), scope.cluster());
        return Lists.concat(
                HostUnit.reads(programs, scope),
                KubeconfigsWritten.reads(programs, scope),
                List.of(UNITS.read(), ServingCertificate.UNREAD.read()));
    }

    @Override
    public Step inRenewal(Unrepaired skipped) {
        return skipped.equals(Unrepaired.NONE) ? new ServingCertificateRead() : this;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var marker = (fleet.cluster().binaries().isPresent() ? UNITS : ServingCertificate.UNREAD).read();
        if (!seen.get(marker).exists() || !Roles.isNode(seen) || FilesFirst.FOR_RENEWAL.stops(seen.host(), fleet)) {
            return Decision.satisfied();
        }
        var ops = fleet.cluster().binaries().isPresent()
                ? units(seen, fleet)
                : List.of(new Op.Unit(Names.KUBELET, Op.Unit.Action.RESTART), NodeBack.reports(seen.host()));
        return Decision.of("certificates were renewed", node ? Lists.with(ops, new Op.Remove(marker.path())) : ops);
    }

    private List<Op> units(Seen seen, Fleet fleet) {
        var programs = RenewalRecipe.programs(seen.host(), fleet.cluster()).stream()
                .filter(program -> UnitProgram.CONTROL_PLANE.contains(program) != node)
                .filter(program -> seen.unit(program.unit()).exists())
                .toList();
        var restarts = HostUnit.of(programs, seen.host(), fleet).stream()
                .flatMap(unit -> unit.restartAsItIs(seen).stream())
                .toList();
        // An apiserver whose certificates have expired is down until its turn, which renews its kubeconfig.
        Predicate<Host> down =
                master -> Expiry.passed(Stream.of(new Read.Certificates(Roles.ADMIN.path())), fleet.seen(master), fleet)
                                .isPresent()
                        || (master.equals(seen.host())
                                && !new UnitHealth(UnitProgram.APISERVER, master, fleet.cluster()).isWell(seen));
        return Lists.concat(
                KubeconfigsWritten.outdated(programs, seen, fleet.cluster()),
                node || restarts.isEmpty() ? List.of() : Components.awaitOthers(seen, fleet, down),
                restarts);
    }
}
