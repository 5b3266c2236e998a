package io.kha.internal.simulation.scripts;

import io.kha.internal.simulation.host.Defaults;
import io.kha.internal.util.Lists;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.util.List;

/** The tools of firewalld and SELinux, on hosts that have them. They keep their settings; nothing enforces these. */
public final class RedHatPrograms {
    private static final String ZONES = "/etc/firewalld/zones/";
    private static final String PORTS = "/var/lib/selinux/targeted/active/ports.local";

    private RedHatPrograms() {}

    public static void register(SimulatedFleet fleet) {
        fleet.programWhenInstalled("firewall-cmd", RedHatPrograms::firewall);
        fleet.programWhenInstalled(
                "firewall-offline-cmd", (host, argv, input) -> firewall(host, Lists.with(argv, "--permanent"), input));
        fleet.programWhenInstalled("setenforce", (host, argv, _) -> {
            host.write("/sys/fs/selinux/enforce", argv.get(1));
            return Program.ok("");
        });
        fleet.programWhenInstalled("setsebool", (host, argv, _) -> {
            argv.stream()
                    .filter(word -> word.endsWith("=1"))
                    .forEach(word -> host.write("/sys/fs/selinux/booleans/" + word.replace("=1", ""), "1 1"));
            return Program.ok("");
        });
        fleet.programWhenInstalled("semanage", (host, argv, _) -> {
            if (!String.join(" ", argv).startsWith("semanage port -a -t http_port_t -p tcp ")) {
                return Defaults.unknown(argv);
            }
            host.write(PORTS, host.text(PORTS) + "portcon tcp " + argv.get(7) + " system_u:object_r:http_port_t:s0\n");
            return Program.ok("");
        });
    }

    /** Only the permanent configuration is kept. */
    private static CommandAnswer firewall(SimulatedHost host, List<String> argv, byte[] input) {
        var zone = ZONES + (argv.contains("--zone=trusted") ? "trusted.xml" : "public.xml");
        for (var word : argv.subList(1, argv.size())) {
            if (word.matches("--(add|remove)-(port|source)=.*")) {
                var others = host.text(zone).replace(element(word), "");
                if (argv.contains("--permanent")) {
                    host.write(zone, word.startsWith("--add") ? others + element(word) : others);
                }
            } else if (!word.matches("-q|--permanent|--zone=trusted")) {
                return Defaults.unknown(argv);
            }
        }
        return Program.ok("");
    }

    private static String element(String option) {
        return option.replaceFirst("^--\\w+-source=(.*)", "<source address=\"$1\"/>\n")
                .replaceFirst("^--\\w+-port=(.*)/(.*)", "<port port=\"$1\" protocol=\"$2\"/>\n");
    }

    /** The script {@code distrust}. No SSH client comes from one of the addresses. */
    static void distrust(SimulatedHost host, List<String> addresses) {
        addresses.forEach(address -> firewall(
                host,
                List.of("firewall-cmd", "--permanent", "--zone=trusted", "--remove-source=" + address),
                new byte[0]));
    }
}
