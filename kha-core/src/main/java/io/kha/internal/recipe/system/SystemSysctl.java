package io.kha.internal.recipe.system;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.internal.model.IpFamily;
import io.kha.internal.model.KernelNeeds;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.host.KernelSettings;
import io.kha.internal.recipe.host.SysctlFiles;
import io.kha.internal.recipe.runtime.ContainerdProfile;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Cells;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Sets the definition's kernel settings, now and at each boot. Those that it has dropped get the values back that kha found. */
public final class SystemSysctl extends NamedStep implements Reviewer {
    private static final Read.File FILE = Read.text(Names.SYSTEM_SYSCTL);
    private static final Read.File FOUND = Read.text(Notes.SYSCTL_FOUND);
    static final List<Read<?>> UNDO_READS = List.of(FILE, FOUND, Read.file(FILE.path()), Read.file(FOUND.path()));

    /** Where this is 1, a node whose {@link ContainerdProfile} cannot cope with that gets 0, unless the definition has a value. */
    private static final Read.Sysctl APPARMOR = new Read.Sysctl("kernel.apparmor_restrict_unprivileged_unconfined");

    /** Packages and modules of the same apply can add settings and change them. */
    private static final Cells.Cell<String> AT_APPLY =
            new Cells.Cell<>("sysctl-found", "the kernel's values before the change", _ -> "");

    public SystemSysctl() {
        super(StepId.SYSTEM_SYSCTL, "the definition's kernel settings are set");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(UNDO_READS);
        reads.add(APPARMOR);
        if (hasContainerd(scope.host(), scope.cluster())) {
            reads.add(ContainerdProfile.READ);
        }
        scope.cluster()
                .node(scope.host())
                .system()
                .sysctl()
                .keySet()
                .forEach(name -> reads.addAll(Lists.with(SysctlKernel.reads(name, scope), HostFiles.READ)));
        return reads;
    }

    private static boolean hasContainerd(Host host, Cluster cluster) {
        return cluster.runtime().engine() == Engine.CONTAINERD && Where.isNode(cluster, host);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var wanted = new TreeMap<>(fleet.cluster().node(seen.host()).system().sysctl());
        wanted.keySet().removeIf(name -> fleet.omits("sysctl." + name, seen.host()));
        wanted.replaceAll((_, value) -> value.strip());
        var noted = found(seen);
        var containerd = hasContainerd(seen.host(), fleet.cluster());
        var lifted = containerd && noted.getOrDefault(APPARMOR.key(), "").equals("1");
        if ((lifted || (containerd && seen.get(APPARMOR).equals("1")))
                && !wanted.containsKey(APPARMOR.key())
                && !ContainerdProfile.allowsSignals(seen, fleet)) {
            wanted.put(APPARMOR.key(), "0");
        }
        var refusal = wanted.isEmpty() ? Optional.<Decision>empty() : overridden(wanted, seen, fleet.cluster());
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var found = new TreeMap<String, String>();
        var reasons = new ArrayList<String>();
        var changes = new ArrayList<Op>();
        wanted.forEach((name, value) -> {
            var now = SysctlKernel.words(seen.get(new Read.Sysctl(name)));
            found.put(name, noted.getOrDefault(name, now));
            if (SysctlKernel.of(seen, fleet).awaitsInterface(name)) {
                return;
            }
            var differs = !SysctlKernel.printed(now).equals(SysctlKernel.printed(value));
            if (name.equals(APPARMOR.key()) && now.equals("1") && value.equals("0")) {
                reasons.add(
                        "with " + name
                                + " = 1, AppArmor keeps a container's processes from signalling each other. Running containers get the fix when they next start");
            } else if (differs) {
                reasons.add(name + " is " + (now.isEmpty() ? "not set" : now) + ", not " + value);
            }
            if (differs || !noted.containsKey(name)) {
                changes.add(new Op.Sysctl(name, value));
            }
        });
        // Only a boot restores the restriction, because containerd does not replace a profile that the kernel has
        // loaded.
        if (lifted && !wanted.containsKey(APPARMOR.key())) {
            found.put(APPARMOR.key(), "1");
            if (seen.text(FILE.path()).contains(APPARMOR.key())) {
                reasons.add("containerd works with AppArmor's restriction, which the next boot restores");
            }
        }
        var dropped =
                noted.keySet().stream().filter(name -> !found.containsKey(name)).toList();
        if (!dropped.isEmpty()) {
            reasons.add("the definition has dropped " + String.join(", ", dropped));
        }
        var ops = new ArrayList<>(givenBack(seen, fleet.cluster(), found.keySet()));
        if (!found.equals(noted) && !found.isEmpty()) {
            ops.add(NeededOps.written(
                    FOUND.path(), "0600", fleet.cells().content(AT_APPLY, _ -> Content.of(text(found)))));
        }
        ops.addAll(changes);
        // Last, so that no boot meets what the kernel refuses.
        ops.addAll(
                wanted.isEmpty()
                        ? NeededOps.removed(seen, FILE.path())
                        : NeededOps.text(seen, FILE.path(), text(wanted)));
        if (found.isEmpty()) {
            ops.addAll(NeededOps.removed(seen, FOUND.path()));
        }
        return Decision.of(
                reasons.isEmpty()
                        ? "the definition's kernel settings would not be applied at boot"
                        : String.join("; ", reasons),
                ops);
    }

    @Override
    public Review review() {
        return new Review(Topic.FILES_OF_FLAGS, plan -> Lists.concat(ofKernels(plan.fleet()), ofAppArmor(plan)));
    }

    private static List<Diagnostic> ofKernels(Fleet fleet) {
        return fleet.answering(fleet.cluster().hosts()).stream()
                .filter(host -> !fleet.leavesEdits(host))
                .map(host -> SysctlKernel.of(fleet.seen(host), fleet))
                .flatMap(kernel -> Known.orEmpty(() -> kernel.refusal(fleet).or(kernel::warning)).stream())
                .toList();
    }

    /** Names the nodes on which the plan lifts the restriction although the definition does not ask for that. */
    private static List<Diagnostic> ofAppArmor(Draft plan) {
        var cluster = plan.fleet().cluster();
        var lifting = plan.steps().stream()
                .filter(step -> plan.ops().apply(step).contains(new Op.Sysctl(APPARMOR.key(), "0")))
                .map(PlannedStep::host)
                .toList();
        var hosts = Where.nodes(cluster).stream()
                .filter(host -> !cluster.node(host).system().sysctl().containsKey(APPARMOR.key()))
                .map(Host::name)
                .filter(lifting::contains)
                .toList();
        return hosts.isEmpty()
                ? List.of()
                : List.of(Reported.warning(
                        plan.fleet(),
                        String.join(", ", hosts),
                        "kha lifts AppArmor's restriction of unconfined processes (" + APPARMOR.key()
                                + "), because under it this containerd keeps a container's processes from signalling each other",
                        Remedies.manual(
                                "to keep the restriction, use containerd 2.4.3 or later, or 2.3.8 or a later 2.3")));
    }

    /** Whether the host has settings from a definition. */
    static boolean areMade(Seen seen) {
        return !Set.of(APPARMOR.key()).containsAll(found(seen).keySet());
    }

    /** Takes back all settings. */
    static List<Op> undone(Seen seen, Cluster cluster) {
        return Lists.concat(givenBack(seen, cluster, Set.of()), NeededOps.removed(seen, FILE.path()));
    }

    private static List<Op> givenBack(Seen seen, Cluster cluster, Set<String> kept) {
        var arguments = new ArrayList<String>();
        found(seen).forEach((name, value) -> {
            if (!kept.contains(name)
                    && !KernelNeeds.of(IpFamily.of(cluster).stream().anyMatch(IpFamily::isV6))
                            .containsKey(name)) {
                arguments.addAll(List.of("/proc/sys/" + SysctlFiles.path(name), value));
            }
        });
        return arguments.isEmpty()
                ? List.of()
                : List.of(HostScript.of("sysctl-back").with(arguments).attached(Duration.ofMinutes(1), Map.of()));
    }

    /** Refuses a host on which another file has the last word at a boot. */
    private static Optional<Decision> overridden(Map<String, String> wanted, Seen seen, Cluster cluster) {
        var files = new TreeMap<>(HostFiles.of(seen));
        files.put(FILE.path(), text(wanted));
        var kernel = new TreeMap<String, String>();
        wanted.keySet().forEach(name -> kernel.put(SysctlFiles.path(name), ""));
        new SysctlFiles(files).apply(kernel);
        var ufw = KernelSettings.isUfwOn(files) && !cluster.system().isFirewallOff();
        if (ufw) {
            new SysctlFiles(Map.of(FILE.path(), files.getOrDefault(KernelSettings.UFW, ""))).apply(kernel);
        }
        var lost = wanted.entrySet().stream()
                .filter(setting -> !setting.getValue().equals(kernel.get(SysctlFiles.path(setting.getKey()))))
                .map(Map.Entry::getKey)
                .toList();
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of(Decision.refused(
                        seen.host().name(),
                        "each boot would give " + String.join(", ", lost) + " another value than the definition's",
                        "remove these settings from " + (ufw ? KernelSettings.UFW + ", and from " : "")
                                + "the files in sysctl.d that sort after " + FILE.path()));
    }

    private static Map<String, String> found(Seen seen) {
        var found = new TreeMap<String, String>();
        seen.text(FOUND.path())
                .lines()
                .map(line -> line.split(" = ", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> found.put(pair[0], pair[1]));
        return found;
    }

    private static String text(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(setting -> setting.getKey() + " = " + setting.getValue() + "\n")
                .collect(Collectors.joining());
    }
}
