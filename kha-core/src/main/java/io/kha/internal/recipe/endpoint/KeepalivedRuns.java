package io.kha.internal.recipe.endpoint;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Vip;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.recipe.base.HostAddresses;
import io.kha.internal.recipe.base.PackageUnit;
import io.kha.internal.recipe.base.Service;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.Keepalived;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs keepalived on every master, so that the VIP is on a master whose load balancer answers. After a restart, waits until this master
 * can take the VIP again before the next one restarts. Otherwise no master could have the VIP for some seconds.
 */
public final class KeepalivedRuns extends NamedStep implements NamedStep.Restoring {
    private static final String UNIT = Keepalived.UNIT;
    private static final PackageUnit PACKAGES = new PackageUnit("keepalived.service");

    /** Enough time for two successful checks, the advertisement of the master with the VIP, and a reserve. */
    private static final Op.Await CAN_TAKE_VIP = Awaiting.only("keepalived")
            .until(
                    "keepalived can take the VIP again: its check passes for five seconds",
                    List.of("bash", "-c", "for turn in 1 2 3 4 5; do " + Keepalived.CHECK + " || exit; sleep 1; done"),
                    Duration.ofMinutes(1),
                    Duration.ofSeconds(1));

    private final boolean keepsPeers;

    /** @param keepsPeers whether hosts that are no longer masters may still run keepalived; in a restore they are switched off */
    public KeepalivedRuns(boolean keepsPeers) {
        super(StepId.ENDPOINT_KEEPALIVED, "keepalived runs");
        this.keepsPeers = keepsPeers;
    }

    private static Service service(
            Cluster cluster,
            List<Host> masters,
            Host host,
            String device,
            String present,
            Map<Integer, String> former) {
        return new Service(
                UNIT,
                Map.of(
                        Keepalived.CONFIG,
                        Keepalived.config(cluster, masters, host, device, present, former),
                        Keepalived.CHECK,
                        Keepalived.check(cluster),
                        Keepalived.UNIT_PATH,
                        Keepalived.unit()),
                List.of(Keepalived.CHECK));
    }

    /** The reads for {@link #runs} and {@link #config}. */
    static List<Read<?>> states() {
        return Lists.with(
                PACKAGES.reads(),
                new Read.Unit(UNIT),
                Read.text(Keepalived.CONFIG),
                Read.text(Keepalived.PACKAGES_CONFIG));
    }

    /** Whether kha's keepalived runs on a host. */
    static boolean runs(Seen seen) {
        return seen.unit(UNIT).isActive() || PACKAGES.runs(seen);
    }

    /** The path of kha's configuration on a host, or its future path if there is none. */
    public static String config(Seen seen) {
        return seen.text(Keepalived.CONFIG).isEmpty() && Keepalived.ours(seen.text(Keepalived.PACKAGES_CONFIG))
                ? Keepalived.PACKAGES_CONFIG
                : Keepalived.CONFIG;
    }

    private static String present(Seen seen) {
        return seen.text(config(seen));
    }

    /**
     * Adds what moves the VIP to another master before some operations interrupt the load balancer. Otherwise the host refuses connections
     * until keepalived's check has failed twice. A keepalived that ends tells its peers so, and it does not take the VIP back when it
     * starts. Every master does this, because a plan cannot know which one will have the VIP by then.
     *
     * <p>Needs the {@link #reads} of this step, which has to follow before the next master begins.
     */
    static List<Op> withoutVip(Seen seen, Fleet fleet, List<Op> ops) {
        boolean hasPeer = fleet.answering(fleet.cluster().masters()).stream()
                .anyMatch(master -> !master.equals(seen.host()) && Keepalived.has(present(seen), master.address()));
        if (!hasPeer || !runs(seen)) {
            return ops;
        }
        var all = new ArrayList<Op>();
        all.add(new Op.Unit(seen.unit(UNIT).isActive() ? UNIT : PACKAGES.unit(), Op.Unit.Action.RESTART));
        all.addAll(ops);
        // If keepalived changes too, its present check may not fit the new load balancer, and its own step waits.
        if (keepingPeers().decide(seen, fleet) instanceof Decision.Satisfied) {
            all.add(CAN_TAKE_VIP);
        }
        return all;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var vip = scope.cluster().endpoint().vip();
        if (vip.isEmpty()) {
            return List.of();
        }
        var reads = new ArrayList<>(states());
        reads.addAll(service(scope.cluster(), scope.cluster().masters(), scope.host(), "", "", Map.of())
                .reads());
        reads.addAll(List.of(Read.text(Keepalived.PACKAGES_CHECK), MasterOrder.READ));
        reads.addAll(VipTaken.reads(scope));
        if (vip.get().interfaceName().isEmpty()) {
            reads.add(HostAddresses.READ);
        }
        return List.copyOf(reads);
    }

    /** The interface for the VIP: the one in the definition, else the one with the host's address; empty if unknown. */
    private static Optional<String> device(Seen seen, Vip vip) {
        return vip.interfaceName().isEmpty()
                ? HostAddresses.of(seen.get(HostAddresses.READ)).device(seen.host(), vip)
                : Optional.of(vip.interfaceName());
    }

    /**
     * Refuses a new master while keepalived runs with peers that are no longer masters. A new master does not hear them, so both could have
     * the VIP.
     */
    private Optional<Decision> retiredPeers(Seen seen, Fleet fleet) {
        if (!keepsPeers || Keepalived.ours(present(seen))) {
            return Optional.empty();
        }
        for (var master : fleet.answering(fleet.cluster().masters())) {
            var retired = Keepalived.retired(present(fleet.seen(master)), fleet.cluster());
            if (!retired.isEmpty()) {
                return Optional.of(Reported.refused(
                        fleet,
                        seen.host().name(),
                        Diagnostics.of("keepalived on " + master + " still lists " + String.join(", ", retired)
                                        + ", which is no longer a master")
                                .withDetail("; ", "the VIP could end up on two hosts"),
                        Remedies.of(
                                "name ",
                                String.join(", ", retired),
                                " in ",
                                Remedy.LEAVING.on(retired),
                                ", and ",
                                Remedy.RETRY)));
            }
        }
        return Optional.empty();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return decide(seen, fleet, former(seen, fleet));
    }

    /** The VIPs that a master has from before a move of the endpoint. */
    static Map<Integer, String> former(Seen seen, Fleet fleet) {
        return fleet.cluster()
                .endpoint()
                .vip()
                .map(vip -> Keepalived.former(present(seen), vip))
                .filter(former ->
                        !former.isEmpty() && ControlPlane.existing(fleet).isPresent())
                .orElse(Map.of());
    }

    Decision decide(Seen seen, Fleet fleet, Map<Integer, String> former) {
        var vip = fleet.cluster().endpoint().vip();
        if (vip.isEmpty()) {
            return Decision.satisfied();
        }
        if (former.containsKey(vip.get().routerId())) {
            return Decision.refused(
                    "endpoint",
                    "the new VIP has the router id " + vip.get().routerId()
                            + " of the former VIP, and both have to run during the move",
                    "give the new VIP another routerId");
        }
        var device = device(seen, vip.get());
        if (device.isEmpty() && seen.get(HostAddresses.READ).ok()) {
            return Decision.satisfied(); // host/address refuses a host without its address
        }
        if (device.isEmpty()) {
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    "the host does not report which network interface has its address, and the VIP needs that interface",
                    Remedies.of("install iproute2 on the host")
                            .orAfter(", ", "or set the interface: ", Remedy.VIP_INTERFACE));
        }
        var retiredPeers = retiredPeers(seen, fleet);
        if (retiredPeers.isPresent()) {
            return retiredPeers.get();
        }
        if (foreign(seen)
                && seen.unit(PACKAGES.unit()).isActive()
                && Keepalived.has(
                        seen.text(Keepalived.PACKAGES_CONFIG), vip.get().address())) {
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    "the host's own keepalived also has the VIP " + vip.get().address() + ", in "
                            + Keepalived.PACKAGES_CONFIG,
                    Remedies.of("remove the address from that file and restart keepalived")
                            .or("or, if the file has nothing else, run ")
                            .and(Remedies.command(seen.host(), "systemctl disable --now keepalived"))
                            .and(Remedies.manual(" and remove the file")));
        }
        if (seen.host().equals(fleet.cluster().masters().getFirst()) && VipTaken.keepsMastersOut(fleet.advisory())) {
            return Decision.refused("endpoint", VipTaken.byStranger(fleet.cluster()), VipTaken.REMEDY);
        }
        var ops = withPackages(
                seen,
                service(
                                fleet.cluster(),
                                MasterOrder.of(seen, fleet),
                                seen.host(),
                                device.get(),
                                keepsPeers ? present(seen) : "",
                                former)
                        .ops(seen));
        if (runs(seen) && ops.contains(new Op.Unit(UNIT, Op.Unit.Action.RESTART))) {
            ops.add(CAN_TAKE_VIP);
        }
        return Decision.of("keepalived is missing or runs with another configuration", ops);
    }

    /** Whether the package's unit has a configuration that kha did not write. */
    private static boolean foreign(Seen seen) {
        var theirs = seen.text(Keepalived.PACKAGES_CONFIG);
        return !theirs.isBlank() && !Keepalived.ours(theirs);
    }

    /** The operations for kha's own unit, and those that give the package's unit back to the host. */
    private static List<Op> withPackages(Seen seen, List<Op> own) {
        if (!PACKAGES.usedByKha(seen)) {
            return new ArrayList<>(own);
        }
        if (!foreign(seen)) {
            return PACKAGES.retire(seen, own, List.of(Keepalived.PACKAGES_CONFIG, Keepalived.PACKAGES_CHECK));
        }
        var ops = new ArrayList<>(PACKAGES.removeDropIn());
        if (seen.unit(PACKAGES.unit()).isActive()) { // perhaps still with kha's configuration
            ops.add(new Op.Unit(PACKAGES.unit(), Op.Unit.Action.RESTART));
        }
        ops.addAll(own);
        return ops;
    }

    public static KeepalivedRuns keepingPeers() {
        return new KeepalivedRuns(true);
    }

    /** A restore keeps no former peers. */
    @Override
    public Step inRestore() {
        return new KeepalivedRuns(false);
    }
}
