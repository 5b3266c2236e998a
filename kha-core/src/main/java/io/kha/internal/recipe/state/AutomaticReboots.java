package io.kha.internal.recipe.state;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;

/** Warns of hosts that unattended-upgrades reboots. */
public final class AutomaticReboots {
    /** apt knows which of its files wins, and prints only these values: others can have a proxy's password. */
    static final Read.Command SETTINGS = Read.passing(("apt-config shell reboot Unattended-Upgrade::Automatic-Reboot/b"
                    + " interval APT::Periodic::Unattended-Upgrade enable APT::Periodic::Enable")
            .split(" "));

    private static final Read.File BINARY = Read.file("/usr/bin/unattended-upgrade");
    private static final Read.Unit TIMER = new Read.Unit("apt-daily-upgrade.timer");
    public static final List<Read<?>> READS = List.of(SETTINGS, BINARY, TIMER);

    private AutomaticReboots() {}

    public static List<Diagnostic> warnings(Fleet fleet) {
        var names = fleet.answering(fleet.cluster().hosts()).stream()
                .filter(host -> Known.orElse(() -> reboots(fleet.advisory().seen(host)), false))
                .map(Host::name)
                .toList();
        var what = "unattended-upgrades can reboot " + Lists.few(names) + " without a drain, even during an apply";
        var remedy = "set Unattended-Upgrade::Automatic-Reboot to \"false\" in /etc/apt/apt.conf.d";
        return names.isEmpty() ? List.of() : List.of(Diagnostic.warning("hosts", what, remedy));
    }

    private static boolean reboots(Seen seen) {
        return seen.get(BINARY).exists()
                && seen.get(TIMER).isActive()
                && isOn(seen.get(SETTINGS).out());
    }

    static boolean isOn(String settings) {
        return settings.contains("reboot='true'") && settings.contains("interval=") && !settings.contains("='0'");
    }
}
