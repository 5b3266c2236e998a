package io.kha.internal.recipe.system;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.recipe.host.KernelModules;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.TreeMap;

/** Installs the definition's packages. None is ever removed: others may have come to need it. */
public final class SystemPackages extends NamedStep {
    public SystemPackages() {
        super(StepId.SYSTEM_PACKAGES, "the definition's packages are installed");
    }

    /** The hosts that get packages in either family. */
    public static List<Host> hosts(Cluster cluster) {
        return cluster.hosts().stream()
                .filter(host -> !ofBothFamilies(host, cluster).isEmpty())
                .toList();
    }

    private static List<Read.Package> ofBothFamilies(Host host, Cluster cluster) {
        var system = cluster.node(host).system();
        return Lists.concat(system.packages(), system.debianPackages(), system.rhelPackages()).stream()
                .map(Read.Package::new)
                .toList();
    }

    /** The packages that can bring modules and units. */
    static List<Read.Package> bringing(Host host, Cluster cluster) {
        return Lists.with(ofBothFamilies(host, cluster), new Read.Package(KernelModules.PACKAGE));
    }

    /** Whether a plan installs one of {@link #bringing}, so that it cannot tell which modules and units the host will have. */
    static boolean arePending(Seen seen, Fleet fleet) {
        var now = fleet.advisory().seen(seen.host());
        return bringing(seen.host(), fleet.cluster()).stream()
                .anyMatch(read -> !seen.get(read).equals(now.get(read)));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(OsRelease.READS, ofBothFamilies(scope.host(), scope.cluster()));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var family = Distribution.of(seen);
        var wanted = family.packages(seen.host(), fleet.cluster());
        if (!wanted.isEmpty() && !family.unsupported().isEmpty()) {
            return Decision.refused(
                    seen.host().name(),
                    "the host runs " + family.unsupported()
                            + ", but kha installs packages only on the Debian and RHEL families",
                    "install the packages yourself, and take them out of the definition");
        }
        var missing = new TreeMap<String, String>();
        family.missing(seen, fleet.cluster()).forEach(name -> missing.put(name, "*"));
        missing.keySet().removeIf(name -> fleet.omits("packages." + name, seen.host()));
        return missing.isEmpty()
                ? Decision.satisfied()
                : Decision.change(
                        "packages are missing: " + String.join(", ", missing.keySet()),
                        new Op.Install(missing, false, family.isRedHat() ? Op.Install.RPM : ""));
    }
}
