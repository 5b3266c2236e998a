package io.kha.internal.recipe.etcdmember;

import io.kha.Cluster;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.recipe.state.Machine;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Diagnostics;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.semver4j.Semver;

/**
 * Installs etcd and etcdctl for members that run as units, from the controller if it has them, else from the distribution. A new etcd
 * is compared with the old one before it takes its place: only the same or the next minor version can use the data.
 */
public final class EtcdProgram extends NamedStep {
    private static final List<String> PROGRAMS = List.of("etcd", "etcdctl");
    /** The package's own unit. The package enables it, so it would start at the next boot and take a member's ports. */
    private static final Read.Unit PACKAGE_UNIT = new Read.Unit("etcd.service");

    private static final Read.Command APT_POLICY = Read.command("apt-cache", "policy", "etcd-server");
    private static final Pattern CANDIDATE = Pattern.compile("(?m)^ *Candidate: (?:\\d+:)?(\\d\\S*)");

    public EtcdProgram() {
        super(StepId.ETCD_PROGRAM, "the etcd binaries are installed");
    }

    /** The path of a program, which depends on whether kha sends it. */
    public static String path(String program, boolean sent) {
        return (sent ? "/usr/local/bin/" : "/usr/bin/") + program;
    }

    private static String packaged(String program) {
        return program.equals("etcd") ? "etcd-server" : "etcd-client";
    }

    private static boolean sent(Inventory inventory, String program) {
        return inventory.programs().containsKey(program);
    }

    private static boolean units(Cluster cluster) {
        return !Runtimes.runsEtcd(cluster);
    }

    /** The oldest version that kubeadm accepts, if this version is older. */
    private static Optional<String> newer(String version, Cluster cluster) {
        return OldestEtcd.of(cluster.kubernetes())
                .filter(oldest -> version.startsWith("3.")
                        && new Semver(version.replaceAll("[^0-9.].*", "")).isLowerThan(oldest));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>();
        if (units(scope.cluster())) {
            reads.addAll(EtcdMember.of(scope).reads());
            if (sent(scope.inventory(), "etcd")) {
                reads.add(Read.file(NextEtcdSent.PATH));
                reads.addAll(EarlierEtcd.reads(scope.cluster()));
            } else {
                reads.add(PACKAGE_UNIT);
                if (OldestEtcd.of(scope.cluster().kubernetes()).isPresent()) {
                    reads.add(APT_POLICY);
                }
            }
            reads.addAll(OsRelease.READS);
            for (var program : PROGRAMS) {
                if (sent(scope.inventory(), program)) {
                    reads.add(Read.file(path(program, true)));
                } else {
                    Distribution.reads(Stream.of(packaged(program))).forEach(reads::add);
                }
            }
        }
        return reads;
    }

    /** The version that is installed, or that apt would install; empty if unknown. A sent etcd is asked only before an upgrade. */
    static String version(Seen seen, Fleet fleet) {
        if (sent(fleet.inventory(), "etcd")) {
            var member = EtcdMember.of(seen.host(), fleet);
            return member.configured(seen) && Pending.upgrade(fleet)
                    ? EtcdStatus.of(seen.get(member.statusRead())).version()
                    : "";
        }
        var installed = seen.get(new Read.Package(Distribution.of(seen).named(packaged("etcd"))));
        if (installed.installed() || OldestEtcd.of(fleet.cluster().kubernetes()).isEmpty()) {
            return installed.version();
        }
        var candidate = CANDIDATE.matcher(seen.get(APT_POLICY).out());
        return candidate.find() ? candidate.group(1) : "";
    }

    /** Whether etcd itself will be installed, not only etcdctl. */
    public static boolean installsEtcd(Seen seen, Fleet fleet) {
        var ours = Machine.files(seen, fleet.inventory()).programs().get("etcd");
        return ours == null
                ? !Distribution.of(seen).has(seen, packaged("etcd"))
                : !seen.file(path("etcd", true)).sha256().equals(ours.sha256());
    }

    /** Whether another etcd is about to get the data of a member that is a unit. */
    static boolean replacesEtcd(Seen seen, Fleet fleet) {
        var member = EtcdMember.of(seen.host(), fleet);
        return units(fleet.cluster())
                && installsEtcd(seen, fleet)
                && seen.file(member.data()).exists()
                && !member.hasWantedUnit(seen)
                && !EtcdContainer.isToBecomeUnit(seen, fleet.cluster(), fleet.inventory());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var decision = unchecked(seen, fleet);
        var next = Machine.files(seen, fleet.inventory()).programs().get("etcd");
        if (next == null || !(decision instanceof Decision.Change) || !replacesEtcd(seen, fleet)) {
            return decision;
        }
        var away = Repairs.away(fleet.cluster().etcdMembers(), fleet);
        if (!away.isEmpty()) { // the restart would be postponed, and any reboot would upgrade one member
            return Repairs.refusal("a change of the etcd binaries needs all members", away, fleet);
        }
        var now = fleet.advisory().seen(seen.host());
        boolean placed = NeededOps.file(now, NextEtcdSent.PATH, "0755", next).isEmpty();
        return EtcdVersions.refusal(seen, fleet, NextEtcdSent.PATH, placed)
                // Once it is in place, a reboot would start it with these flags.
                .or(() -> EtcdQuestion.ofProgram(fleet.cluster(), List.of(NextEtcdSent.PATH))
                        .refusal(seen))
                .orElse(decision);
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return EtcdVersions.isAwaited(unknown) ? unchecked(seen, fleet) : super.bound(seen, fleet, unknown);
    }

    private static Decision unchecked(Seen seen, Fleet fleet) {
        if (!units(fleet.cluster())) {
            return Decision.satisfied();
        }
        var ops = new ArrayList<Op>();
        var distribution = Distribution.of(seen);
        var packages = new ArrayList<String>();
        for (var program : PROGRAMS) {
            var ours = Machine.files(seen, fleet.inventory()).programs().get(program);
            if (ours != null) {
                ops.addAll(NeededOps.file(seen, path(program, true), "0755", ours));
            } else if (!distribution.has(seen, packaged(program))) {
                packages.add(packaged(program));
            }
        }
        if (!packages.isEmpty() && distribution.isRedHat()) {
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    "the host has no etcd, and the repositories of "
                            + distribution.ids().getFirst() + " have none",
                    Remedies.of("provide the etcd binaries: ", Remedy.ETCD_PROGRAMS, orAnImage(fleet.cluster())));
        }
        var version = version(seen, fleet);
        var newer = newer(version, fleet.cluster());
        if (newer.isPresent()) {
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    "etcd " + version + (packages.contains("etcd-server") ? " from the host's distribution" : "")
                            + " is too old for Kubernetes " + fleet.cluster().kubernetes()
                            + ", which needs " + newer.get() + " or later",
                    Remedies.of("provide a newer etcd: ", Remedy.ETCD_PROGRAMS, orAnImage(fleet.cluster())));
        }
        if (replacesEtcd(seen, fleet)) {
            if (!sent(fleet.inventory(), "etcd")) {
                return Reported.refused(
                        fleet,
                        seen.host().name(),
                        Diagnostics.of("the host has etcd data, and kha would install the distribution's etcd for it")
                                .withDetail(". ", "Only the same or the next minor version can use the data"),
                        Remedies.of(
                                "provide the etcd version that the members have, or a newer one ("
                                        + EtcdImage.PATCH_RULES + "): ",
                                Remedy.ETCD_PROGRAMS,
                                (Artifacts.existFor(fleet.cluster().kubernetes())
                                        ? Remedies.alternative("; ", "or let kha download it: `downloads: {}`")
                                        : Remedies.NONE)));
            }
            ops.addFirst(new Op.Remove(NextEtcdSent.PATH));
        }
        var reason = ops.isEmpty() && packages.isEmpty()
                ? "the package's own etcd unit would start too"
                : "etcd is missing or has another version";
        if (!sent(fleet.inventory(), "etcd")) {
            var unit = seen.get(PACKAGE_UNIT);
            if (unit.isActive()) {
                return Reported.refused(
                        fleet,
                        seen.host().name(),
                        "another etcd runs on this host (" + PACKAGE_UNIT.name() + ") and uses the ports of a member",
                        Remedies.of(
                                        "if nobody needs that etcd, run ",
                                        Remedies.command(seen.host(), "systemctl disable --now " + PACKAGE_UNIT.name()))
                                .or("otherwise let kha send its own etcd, with other ports: ", Remedy.ETCD_PROGRAMS));
            }
            if (!unit.enabled().equals("masked")) {
                ops.add(new Op.Unit(PACKAGE_UNIT.name(), Op.Unit.Action.MASK));
            }
        }
        if (!packages.isEmpty()) {
            ops.add(distribution.install(packages));
        }
        return Decision.of(reason, ops);
    }

    /** Only Docker runs an external etcd from an image. */
    private static Remedies orAnImage(Cluster cluster) {
        return Remedies.alternative(", ", "or run etcd from an image: ", Remedy.SET_ETCD_MODE.of("container"))
                .when(cluster.runtime().engine() == Engine.DOCKER);
    }
}
