package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.render.KubeletUnit;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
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
 * Taking it out of {@code /etc/fstab} is not enough: just then systemd turns on a swap partition by its GPT type. So a host that has or
 * had swap gets systemd's swap units masked, and known services that turn swap on are disabled. For cloud-init and other programs, the
 * kubelet's unit turns swap off before the kubelet starts.
 */
public final class Swap extends NamedStep {
    private static final String TABLE = "/etc/fstab";
    private static final String MARK = "# kha: ";

    /** Exist if a boot starts swap units: those that are enabled, and those made of fstab, zram's settings or a GPT. */
    private static final List<Read.File> UNIT_FOLDERS = List.of(
            Read.file("/etc/systemd/system/swap.target.wants"),
            Read.file("/run/systemd/generator/swap.target.requires"),
            Read.file("/run/systemd/generator/swap.target.wants"),
            Read.file("/run/systemd/generator.late/swap.target.wants"));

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
        reads.addAll(UNIT_FOLDERS);
        SERVICES.forEach(name -> reads.add(new Read.Unit(name)));
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!hinders(fleet.cluster(), seen.host())) {
            return allowed(seen);
        }
        var ops = new ArrayList<Op>();
        var text = seen.text(TABLE);
        boolean listed = text.lines().anyMatch(Swap::mounts);
        if (listed) {
            var without = text.lines()
                    .map(line -> mounts(line) ? MARK + line : line)
                    .collect(Collectors.joining("\n", "", "\n"));
            ops.add(NeededOps.rewritten(seen, TABLE, without));
        }
        var services = SERVICES.stream()
                .filter(name -> seen.unit(name).enabled().startsWith("enabled"))
                .toList();
        services.forEach(name -> ops.addAll(NeededOps.off(seen, name))); // swapspace adds swap whenever memory is short
        boolean active = CommandOutput.of(seen, ACTIVE).lines().count() > 1;
        if (active || listed || mayComeBack(seen)) {
            if (!NeededOps.masked(seen.get(UNITS))) {
                ops.add(new Op.Unit(UNITS.name(), Op.Unit.Action.MASK));
            }
            var dropIn = NeededOps.text(seen, KubeletUnit.SWAP_OFF, KubeletUnit.swapOff());
            ops.addAll(dropIn);
            if (!dropIn.isEmpty()) {
                ops.addAll(reloaded(seen));
            }
        }
        if (active) {
            ops.add(NeededOps.command(
                    List.of("swapoff", "-a"),
                    Duration.ofMinutes(2),
                    Map.of(ACTIVE, new CommandAnswer(0, "Filename\n", ""))));
        }
        if (!services.isEmpty()) {
            return Decision.of(String.join(", ", services) + " turns swap on at each boot", ops);
        }
        return Decision.of(active || listed ? "swap is on" : "swap may come back at the next boot", ops);
    }

    /** Whether an earlier apply or the user has turned swap off. */
    private static boolean mayComeBack(Seen seen) {
        return seen.text(TABLE).lines().anyMatch(line -> line.startsWith(MARK) && mounts(line.substring(MARK.length())))
                || UNIT_FOLDERS.stream().anyMatch(folder -> seen.get(folder).exists());
    }

    /** Ends what would turn off the swap that the definition allows now. The drop-in tells that the mask is kha's, so it goes last. */
    private static Decision allowed(Seen seen) {
        return seen.get(Read.text(KubeletUnit.SWAP_OFF)).exists()
                ? Decision.change(
                        "the kubelet may run with swap, but kha still keeps it off",
                        Lists.concat(
                                NeededOps.unmasked(seen, UNITS.name()),
                                List.of(new Op.Remove(KubeletUnit.SWAP_OFF)),
                                reloaded(seen)))
                : Decision.satisfied();
    }

    private static List<Op> reloaded(Seen seen) {
        return seen.unit(Names.KUBELET).exists()
                ? List.of(new Op.Unit(Names.KUBELET, Op.Unit.Action.RELOAD))
                : List.of();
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
