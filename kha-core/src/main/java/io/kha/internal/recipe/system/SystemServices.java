package io.kha.internal.recipe.system;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.host.Firewall;
import io.kha.internal.recipe.host.KernelSettings;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Enables and starts the definition's units. None is ever stopped: iscsid, for one, may still serve volumes. */
public final class SystemServices extends NamedStep {
    private static final String OF_LAST_START =
            "Type,RemainAfterExit,Result,ConditionResult,ConditionTimestampMonotonic,InactiveExitTimestampMonotonic";

    public SystemServices() {
        super(StepId.SYSTEM_SERVICES, "the definition's services run");
    }

    public static List<Host> hosts(Cluster cluster) {
        return cluster.hosts().stream()
                .filter(host -> !units(host, cluster).isEmpty())
                .toList();
    }

    private static List<String> units(Host host, Cluster cluster) {
        return cluster.node(host).system().services().stream()
                .map(name -> name.matches(".*\\.(service|socket|timer|path|target|mount|automount)")
                        ? name
                        : name + ".service")
                .distinct()
                .toList();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>(SystemPackages.bringing(scope.host(), scope.cluster()));
        for (var name : units(scope.host(), scope.cluster())) {
            reads.addAll(List.of(new Read.Unit(name), socket(name), lastStart(name)));
            reads.addAll(Firewall.ALL.contains(name) ? List.of(Firewall.ZONES, HostFiles.READ) : List.of());
        }
        return reads;
    }

    private static Read.Unit socket(String name) {
        return new Read.Unit(name.replaceFirst("@.*|\\.\\w+$", "") + ".socket");
    }

    private static Read.Command lastStart(String name) {
        return Read.passing("systemctl", "show", "-p", OF_LAST_START, "--", name);
    }

    /** Whether a unit was started since the boot, and is inactive by design: it was skipped, has done its work, or waits behind its socket. */
    private static boolean isAtRest(Seen seen, String name) {
        var shown = seen.get(lastStart(name)).out();
        Predicate<String> has = line -> shown.lines().anyMatch(each -> each.matches(line));
        var skipped = has.test("Result=exec-condition")
                || (has.test("ConditionResult=no") && has.test("ConditionTimestampMonotonic=[1-9].*"));
        var mayEnd = (has.test("Type=oneshot") && has.test("RemainAfterExit=no"))
                || seen.get(socket(name)).isActive();
        return seen.unit(name).active().equals("inactive")
                && (skipped || (mayEnd && has.test("InactiveExitTimestampMonotonic=[1-9].*")));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var ops = new ArrayList<Op>();
        var reasons = new ArrayList<String>();
        var files = fleet.cluster().system().files().keySet();
        for (var name : units(seen.host(), fleet.cluster())) {
            if (fleet.omits("services." + name.replaceFirst("\\.service$", ""), seen.host())) {
                continue;
            }
            var unit = seen.unit(name);
            var file = "/" + name.replaceFirst("@.*\\.", "@.");
            if (!unit.exists()
                    && !SystemPackages.arePending(seen, fleet)
                    && files.stream().noneMatch(path -> path.endsWith(file))) {
                return Decision.refused(
                        seen.host().name(),
                        "the host has no unit " + name,
                        "correct the name, or add the package that has the unit to the definition's packages");
            }
            if (unit.enabled().matches("static|indirect")) {
                return Decision.refused(
                        seen.host().name(),
                        name + " cannot be enabled, because only other units start it",
                        "name the socket, timer or target that starts it, or remove it from the services");
            }
            var starts = !unit.isActive() && !isAtRest(seen, name);
            var bareUfw = starts && name.equals(Firewall.UFW) && !files.contains("/etc/ufw/user.rules");
            if (bareUfw && (KernelSettings.isUfwOn(HostFiles.of(seen)) || files.contains("/etc/ufw/ufw.conf"))) {
                return Decision.refused(
                        seen.host().name(),
                        "ufw would start without rules for the cluster, because kha writes those only for firewalld",
                        "allow the cluster's hosts and pods in ufw and start ufw.service yourself, or remove it from the services");
            }
            ops.addAll(starts && name.equals(Firewall.FIREWALLD) ? Firewall.opening(seen, fleet) : List.of());
            var enabling = unit.enabled().matches("generated|alias") ? List.<Op>of() : NeededOps.enabled(seen, name);
            ops.addAll(enabling);
            if (starts) {
                ops.add(new Op.Unit(name, Op.Unit.Action.START));
                reasons.add(name + " does not run");
            } else if (!enabling.isEmpty()) {
                reasons.add("a boot would not start " + name);
            }
        }
        return Decision.of(String.join("; ", reasons), ops);
    }
}
