package io.kha.internal.recipe.system;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.host.KernelModules;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Loads the definition's kernel modules, now and at each boot. None is ever unloaded: a volume may still use it. */
public final class SystemModules extends NamedStep {
    private static final Read.File FILE = Read.text(Names.SYSTEM_MODULES);

    /** A boot makes settings once, and skips those whose module is loaded only later. */
    private static final Map<String, String> OF_SETTINGS = Map.of(
            "net.netfilter.nf_conntrack_",
            "nf_conntrack",
            "net.nf_conntrack_",
            "nf_conntrack",
            "net.bridge.",
            "br_netfilter",
            "net.ipv4.vs.",
            "ip_vs",
            "sunrpc.",
            "sunrpc");

    public SystemModules() {
        super(StepId.SYSTEM_MODULES, "the definition's kernel modules are loaded");
    }

    private static Set<String> wanted(Host host, Cluster cluster) {
        var system = cluster.node(host).system();
        var names = new LinkedHashSet<>(system.modules());
        system.sysctl()
                .keySet()
                .forEach(setting -> OF_SETTINGS.forEach((prefix, module) -> {
                    if (setting.startsWith(prefix)) {
                        names.add(module);
                    }
                }));
        return names;
    }

    private static Read.File loaded(String module) {
        return Read.file("/sys/module/" + module.replace('-', '_'));
    }

    /** Fails for an unknown module. Prints nothing for one that is built in, or loaded under another name; sysfs may not show these. */
    private static Read.Command toLoad(String module) {
        return Read.command("modprobe", "--dry-run", "--verbose", module);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>(List.of(FILE, Read.file(FILE.path())));
        for (var module : wanted(scope.host(), scope.cluster())) {
            reads.addAll(List.of(loaded(module), toLoad(module), HostFiles.READ));
            reads.addAll(SystemPackages.bringing(scope.host(), scope.cluster()));
        }
        return reads;
    }

    static List<String> missing(Seen seen, Cluster cluster) {
        return wanted(seen.host(), cluster).stream()
                .filter(module -> !seen.get(loaded(module)).exists())
                .filter(module -> !seen.get(toLoad(module)).ok()
                        || !seen.get(toLoad(module)).out().isBlank())
                .toList();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var wanted = wanted(seen.host(), fleet.cluster());
        wanted.removeIf(name -> fleet.omits("modules." + name, seen.host()));
        if (wanted.isEmpty()) {
            return Decision.of("the definition has no modules for the host", NeededOps.removed(seen, FILE.path()));
        }
        var blocked = KernelModules.blocked(seen, wanted, "the definition has");
        if (blocked.isPresent()) {
            return blocked.get();
        }
        var missing =
                missing(seen, fleet.cluster()).stream().filter(wanted::contains).toList();
        var unknown = missing.stream()
                .filter(module -> seen.get(toLoad(module)).exit() == 1)
                .toList();
        if (!unknown.isEmpty() && !SystemPackages.arePending(seen, fleet)) {
            return Decision.refused(
                    seen.host().name(),
                    "the running kernel has no module " + String.join(", ", unknown),
                    "correct the name, or add the package that has the module for this kernel to the definition's packages");
        }
        var ops = new ArrayList<Op>();
        missing.forEach(module -> ops.add(new Op.LoadModule(module))); // first, so that no boot meets a wrong name
        ops.addAll(NeededOps.text(seen, FILE.path(), String.join("\n", wanted) + "\n"));
        return Decision.of(
                missing.isEmpty()
                        ? (seen.text(FILE.path()).lines().allMatch(wanted::contains)
                                ? "a boot would not load the definition's modules"
                                : "a boot would load modules that the definition has dropped")
                        : "modules are not loaded: " + String.join(", ", missing),
                ops);
    }
}
