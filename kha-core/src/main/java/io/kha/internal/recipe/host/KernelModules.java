package io.kha.internal.recipe.host;

import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Loads the kernel modules for container networks and file systems, now and at each boot. */
public final class KernelModules extends FixedReadsStep {
    /** Has br_netfilter in the RHEL family, where the kernel's own package does not. */
    public static final String PACKAGE = "kernel-modules-extra";

    private static final Read.Command FILE_SYSTEMS = Read.command("cat", "/proc/filesystems");
    private static final Read.Sysctl BRIDGE = new Read.Sysctl("net.bridge.bridge-nf-call-iptables");

    /** Fails if the running kernel has no such module, as in cloud images of RHEL 10, which leave out kernel-modules-extra. */
    private static final Read.Command FOUND = Read.command("modprobe", "--dry-run", "--quiet", "br_netfilter");

    static final Read.Command RELEASE = Read.command("uname", "-r");

    private static final Pattern BLOCKED = Pattern.compile(
            "(?m)^[ \\t]*(?:blacklist[ \\t]+([\\w-]+)|install[ \\t]+([\\w-]+)[ \\t]+\\S*(?:true|false)\\b).*$");
    private static final List<Read<?>> READS = Lists.with(
            OsRelease.READS,
            Read.text(Names.MODULES),
            FILE_SYSTEMS,
            BRIDGE,
            FOUND,
            RELEASE,
            HostFiles.READ,
            Roles.KUBELET);

    public KernelModules() {
        super(StepId.HOST_MODULES, "kernel modules are loaded", READS);
    }

    /** Refuses a host whose configuration blocks a module, as hardened hosts do. */
    public static Optional<Decision> blocked(Seen seen, Collection<String> modules, String which) {
        var names = modules.stream().map(name -> name.replace('-', '_')).toList();
        return HostFiles.of(seen).entrySet().stream()
                .filter(file -> file.getKey().startsWith("/etc/modprobe.d/"))
                .flatMap(file -> BLOCKED.matcher(file.getValue())
                        .results()
                        .filter(line -> names.contains(module(line).replace('-', '_')))
                        .map(line -> Decision.refused(
                                seen.host().name(),
                                file.getKey() + " blocks the kernel module " + module(line) + ", which " + which,
                                "remove the line \"" + line.group().strip() + "\" from the file")))
                .findFirst();
    }

    private static String module(MatchResult line) {
        return line.group(1) == null ? line.group(2) : line.group(1);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var blocked = seen.get(Roles.KUBELET).exists()
                ? Optional.<Decision>empty()
                : blocked(seen, List.of("overlay", "br_netfilter"), "pods need");
        if (blocked.isPresent()) {
            return blocked.get();
        }
        var ops = new ArrayList<Op>(NeededOps.text(seen, Names.MODULES, "overlay\nbr_netfilter\n"));
        if (seen.get(FILE_SYSTEMS).out().lines().noneMatch(line -> line.strip().endsWith("overlay"))) {
            ops.add(new Op.LoadModule("overlay"));
        }
        if (seen.get(BRIDGE).isEmpty()) { // the setting exists only with the module
            if (!seen.get(FOUND).ok() && Distribution.of(seen).isRedHat()) {
                var release = CommandOutput.of(seen, RELEASE).strip();
                ops.add(new Op.Install(Map.of(PACKAGE, release), false, Op.Install.RPM));
            }
            ops.add(new Op.LoadModule("br_netfilter"));
        }
        return Decision.of("modules are not loaded, or not at each boot", ops);
    }
}
