package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Vip;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.AutomaticReboots;
import io.kha.internal.recipe.state.Machine;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses hosts that are unfit for a cluster, before any host is changed. */
public final class HostFacts extends NamedStep implements Reviewer {
    private static final Read.Command USER = Read.command("id", "-u");
    public static final Read.Command CLOCK = Read.passing("date", "+%s");
    private static final Read.File IDENTITY = Read.text("/etc/machine-id");
    private static final Read.Command PRODUCT_UUID = Read.passing("cat", "/sys/class/dmi/id/product_uuid");
    private static final Read.File CONTAINER = Read.file("/run/systemd/container");
    private static final Read.File CLAIMED = Read.text(Notes.CLUSTER);
    private static final Pattern SECONDS = Pattern.compile("[0-9]{1,15}");

    /** The allowed clock difference. Certificates begin five minutes in the past. */
    private static final int SKEW_SECONDS = 60;

    public HostFacts() {
        super(StepId.HOST_FACTS, "the host meets the requirements");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>(
                List.of(Machine.READ, USER, CLOCK, IDENTITY, HostFiles.READ, Roles.KUBELET, CLAIMED));
        reads.addAll(DiskSpace.reads(scope.host(), scope.cluster()));
        if (Where.isNode(scope.cluster(), scope.host())) {
            reads.addAll(List.of(NodeRequirements.CRASH_KERNEL, PRODUCT_UUID, CONTAINER));
        }
        vip(scope.host(), scope.cluster()).map(HostFacts::link).ifPresent(reads::add);
        if (Release.of(scope.cluster()).needsLinux419()) {
            reads.add(KernelModules.RELEASE);
        }
        ClosedPorts.read(scope.host(), scope.cluster()).ifPresent(reads::add); // for the plan's warnings
        reads.addAll(FlagFiles.reads(scope.host(), scope.cluster())); // the same
        reads.addAll(AutomaticReboots.READS); // the same
        return reads;
    }

    /** The VIP, if this host may have it and the definition sets its interface. */
    private static Optional<Vip> vip(Host host, Cluster cluster) {
        return cluster.endpoint()
                .vip()
                .filter(vip ->
                        cluster.masters().contains(host) && !vip.interfaceName().isEmpty());
    }

    /** A passing read, because links go up and down. */
    private static Read.Command link(Vip vip) {
        return Read.passing("ip", "-o", "link", "show", "dev", vip.interfaceName());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var name = seen.host().name();
        if (!CommandOutput.of(seen, USER).strip().equals("0")) {
            return Decision.refused(
                    name, "commands do not run as root", "connect as root or with sudo: " + Remedy.SUDO.in(fleet));
        }
        var unfit = HostMachine.refusal(seen, fleet)
                .or(() -> HostMachine.mixedTooEarly(seen, fleet))
                .or(() -> clock(seen));
        if (unfit.isPresent()) {
            return unfit.get();
        }
        var identity = seen.text(IDENTITY.path()).strip();
        for (var other :
                identity.isEmpty() ? List.<Host>of() : byIdentity(fleet).getOrDefault(identity, List.of())) {
            if (!other.equals(seen.host())) {
                return Reported.refused(
                        fleet,
                        name,
                        "the host has the same machine-id as " + other,
                        Remedies.of("if both are one host with two addresses, define the host once")
                                .or(
                                        "otherwise run ",
                                        Remedies.command(name, "rm /etc/machine-id && systemd-machine-id-setup"))
                                .and(Remedies.manual(" on one of them, and reboot that host")));
            }
        }
        var vip = vip(seen.host(), fleet.cluster());
        return vip.isPresent() && !carries(seen, vip.get())
                ? Reported.refused(
                        fleet,
                        name,
                        "the host has no network interface " + vip.get().interfaceName()
                                + ", which the definition sets for the VIP "
                                + vip.get().address(),
                        Remedies.of(
                                        "remove ",
                                        Remedy.INTERFACE.mention(),
                                        Remedies.remove("endpoint.on"),
                                        ", and kha finds each master's interface")
                                .or(
                                        "or set an interface that all masters have (see `ip link`)",
                                        Remedies.set("endpoint.on")))
                : space(seen, fleet)
                        .or(() -> NodeRequirements.refusal(seen, fleet))
                        .orElseGet(Decision::satisfied);
    }

    private static Optional<Decision> space(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        return (isNew(seen) ? DiskSpace.ofNewHost(seen, cluster) : Optional.<Decision>empty())
                .or(() -> DiskSpace.ofSystem(seen))
                .map(full -> full instanceof Decision.Refused it
                                && !isNew(seen)
                                && cluster.masters().size() > 2
                                && cluster.masters().contains(seen.host())
                        ? Reported.refused(
                                fleet,
                                it.why().where(),
                                it.why().what(),
                                Remedies.of(it.why())
                                        .or(
                                                "or name the master in ",
                                                Remedy.OUT_FOR_REPAIR.on(seen.host()),
                                                " for now"))
                        : full);
    }

    /** A build that was interrupted has used some of the space already, and must be able to go on. */
    private static boolean isNew(Seen seen) {
        return !seen.get(Roles.KUBELET).exists() && !seen.get(CLAIMED).exists();
    }

    private static Map<String, List<Host>> byIdentity(Fleet fleet) {
        return fleet.cachedForRun(
                IDENTITY,
                () -> fleet.answering(fleet.cluster().hosts()).stream()
                        .collect(Collectors.groupingBy(
                                host -> fleet.seen(host).text(IDENTITY.path()).strip())));
    }

    /** Whether the host has the VIP's interface; true if this cannot be checked without ip(8). */
    private static boolean carries(Seen seen, Vip vip) {
        int exit = CommandOutput.inTime(seen, link(vip)).exit();
        return exit == 0 || exit == CommandAnswer.NO_PROGRAM;
    }

    /** Refuses a host whose clock differs too much from the controller's. */
    public static Optional<Decision> clock(Seen seen) {
        long time = seconds(seen).orElseThrow(() -> CommandOutput.unknown(seen, CLOCK));
        var ahead = time - seen.answered(CLOCK).getEpochSecond();
        var behind = seen.asked(CLOCK).getEpochSecond() - time;
        if (Math.max(ahead, behind) <= SKEW_SECONDS) {
            return Optional.empty();
        }
        return Optional.of(Decision.refused(
                seen.host().name(),
                "the host's clock is " + Math.max(ahead, behind) + " s " + (ahead > behind ? "ahead of" : "behind")
                        + " the clock of the machine that runs kha",
                "synchronise both clocks with a time server"));
    }

    private static Optional<Long> seconds(Seen seen) {
        var said = seen.get(CLOCK);
        var text = said.out().strip();
        return said.ok() && SECONDS.matcher(text).matches() ? Optional.of(Long.valueOf(text)) : Optional.empty();
    }

    /** Warns of new nodes that are small, but not too small to be built. */
    private static List<Diagnostic> small(Fleet fleet) {
        return fleet.answering(Where.nodes(fleet.cluster())).stream()
                .flatMap(node -> small(fleet.seen(node), fleet.cluster()))
                .toList();
    }

    private static Stream<Diagnostic> small(Seen node, Cluster cluster) {
        try {
            return isNew(node)
                    ? Stream.concat(
                            DiskSpace.warning(node, cluster).stream(), NodeRequirements.warning(node, cluster).stream())
                    : Stream.empty();
        } catch (UnknownRead _) {
            return Stream.empty(); // the step itself says what it cannot read
        }
    }

    /** Warns of new nodes that share a product_uuid with another node. Containers show that of their machine, so they do not count. */
    private static List<Diagnostic> twins(Fleet fleet) {
        var byUuid = Lists.grouped(
                fleet.answering(Where.nodes(fleet.cluster())),
                node -> Known.orElse(() -> productUuid(fleet.seen(node)), ""));
        return byUuid.entrySet().stream()
                .filter(same -> !same.getKey().isEmpty() && same.getValue().size() > 1)
                .map(Map.Entry::getValue)
                .flatMap(same -> same.stream()
                        .filter(node ->
                                Known.orElse(() -> isNew(fleet.advisory().seen(node)), false))
                        .limit(1)
                        .map(node -> Diagnostic.warning(
                                node.name(),
                                Lists.few(same.stream().map(Host::name).toList())
                                        + " have the same product_uuid, but kubeadm requires a unique one, and cloud providers and storage drivers may take them for one machine",
                                "give each cloned virtual machine its own UUID in the hypervisor")))
                .toList();
    }

    private static String productUuid(Seen node) {
        var said = node.get(PRODUCT_UUID);
        return said.ok() && !node.get(CONTAINER).exists() ? said.out().strip() : "";
    }

    @Override
    public Review review() {
        return new Review(
                Topic.FILES_OF_FLAGS,
                plan -> Lists.concat(
                        MissingFiles.problems(plan),
                        small(plan.fleet()),
                        twins(plan.fleet()),
                        AutomaticReboots.warnings(plan.fleet())));
    }
}
