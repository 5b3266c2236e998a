package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.render.KubeletUnit;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Turns swap off, now and after a reboot. The kubelet does not start with swap unless its configuration says {@code failSwapOn: false}.
 * Swap that is not in {@code /etc/fstab} comes from systemd's swap units (zram, swap partitions), which are masked, or from a program.
 * Known services that turn swap on are disabled. For unknown programs, the kubelet's unit turns swap off before the kubelet starts.
 */
public final class Swap extends NamedStep {
    private static final String TABLE = "/etc/fstab";
    /** The target that starts all swap units (systemd.special). */
    private static final Read.Unit UNITS = new Read.Unit("swap.target");

    /** Services of Debian's zram-tools, dphys-swapfile and swapspace, of Ubuntu's zram-config, of Armbian and of other packages. */
    private static final List<String> SERVICES = List.of(
            "zramswap.service",
            "dphys-swapfile.service",
            "swapspace.service",
            "zram-config.service",
            "armbian-zram-config.service",
            "zram-swap.service",
            "systemd-swap.service");

    public static final Read.Command ACTIVE = Read.passing("cat", "/proc/swaps");

    public Swap() {
        super(StepId.HOST_SWAP, "swap is off");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>(List.of(
                Read.text(TABLE), Read.text(KubeletUnit.SWAP_OFF), UNITS, new Read.Unit(Names.KUBELET), ACTIVE));
        SERVICES.forEach(name -> reads.add(new Read.Unit(name)));
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!hinders(fleet.cluster(), seen.host())) {
            return Decision.satisfied();
        }
        var ops = new ArrayList<Op>();
        var text = seen.text(TABLE);
        long listed = text.lines().filter(Swap::mounts).count();
        if (listed > 0) {
            var without = text.lines()
                    .map(line -> mounts(line) ? "# kha: " + line : line)
                    .collect(Collectors.joining("\n", "", "\n"));
            ops.add(NeededOps.rewritten(seen, TABLE, without));
        }
        var services = SERVICES.stream()
                .filter(name -> seen.unit(name).enabled().startsWith("enabled"))
                .toList();
        services.forEach(name -> ops.addAll(NeededOps.off(seen, name))); // swapspace adds swap whenever memory is short
        var swaps = CommandOutput.of(seen, ACTIVE);
        long active = swaps.lines().skip(1).count();
        if (active > listed || swaps.contains("/dev/zram")) { // a line in fstab may be for a disk that is gone
            if (!NeededOps.masked(seen.get(UNITS))) {
                ops.add(new Op.Unit(UNITS.name(), Op.Unit.Action.MASK));
            }
            var dropIn = NeededOps.text(seen, KubeletUnit.SWAP_OFF, KubeletUnit.swapOff());
            ops.addAll(dropIn);
            if (!dropIn.isEmpty() && seen.unit(Names.KUBELET).exists()) {
                ops.add(new Op.Unit(Names.KUBELET, Op.Unit.Action.RELOAD));
            }
        }
        if (active > 0) {
            ops.add(NeededOps.command(
                    List.of("swapoff", "-a"),
                    Duration.ofMinutes(2),
                    Map.of(ACTIVE, new CommandAnswer(0, "Filename\n", ""))));
        }
        return Decision.of(
                services.isEmpty() ? "swap is on" : String.join(", ", services) + " turns swap on at each boot", ops);
    }

    /** Whether a node's kubelet refuses to start with swap. */
    public static boolean hinders(Cluster cluster, Host node) {
        return !Boolean.FALSE.equals(cluster.node(node).kubelet().get("failSwapOn"));
    }

    private static boolean mounts(String line) {
        var fields = line.strip().split("\\s+");
        return !line.strip().startsWith("#") && fields.length >= 3 && fields[2].equals("swap");
    }
}
