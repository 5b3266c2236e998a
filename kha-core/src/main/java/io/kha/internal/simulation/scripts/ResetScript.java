package io.kha.internal.simulation.scripts;

import io.kha.Secret;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.state.ResetFiles;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.render.UnitFiles;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.StaticPods;
import io.kha.internal.simulation.host.Trust;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import io.kha.transport.FileState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What {@code reset-scope.sh} finds and {@code reset.sh} deletes. A simulated host's mounts are the lines of its file {@code /proc/mounts}; links and the sources of
 * bind mounts are not simulated. Called with the fleet's lock held.
 */
final class ResetScript {
    private static final String CILIUM = "/sys/fs/bpf/tc/globals/cilium_";

    private ResetScript() {}

    static CommandAnswer survey(SimulatedHost host, String data) {
        var mounted = points(host, "/proc/mounts");
        var said = new StringBuilder();
        var going = going(host, data);
        mounted.stream()
                .filter(point ->
                        going.stream().anyMatch(path -> inside(point, path)) || inside(point, "/etc/kubernetes"))
                .forEach(point -> said.append("mount " + point + "\n"));
        var member = host.file(Notes.ETCD_FORMED).exists()
                || host.file(StaticPods.FOLDER + "/etcd.yaml").exists();
        if (member && host.file(data + "/member").kind() != FileState.Kind.DIRECTORY) {
            said.append("absent " + data + "\n");
            points(host, "/etc/fstab").stream()
                    .filter(point -> inside(data, point) && !mounted.contains(point))
                    .forEach(point -> said.append("unmounted " + point + "\n"));
        }
        ResetFiles.LASTING.stream()
                .filter(sign -> !sign.startsWith("Cilium=") || !ciliumGoes(host))
                .map(sign -> sign.split("=", 2))
                .filter(sign -> expanded(host, List.of(sign[1]))
                        .anyMatch(path -> host.file(path).exists()))
                .map(sign -> "boot " + sign[0] + "\n")
                .distinct()
                .forEach(said::append);
        return Program.ok(said.toString());
    }

    /** {@code cilium_goes}, for a host that has tc, and neither XDP nor routing rules. */
    private static boolean ciliumGoes(SimulatedHost host) {
        return host.file(CILIUM + "ipcache_v2").exists()
                && !host.file(CILIUM + "encrypt_state").exists()
                && host.below("/sys/class/net").stream().noneMatch(l -> l.matches(".*/cilium_(wg|ipip|tunl|ip6tnl).*"));
    }

    static void run(SimulatedHost host, List<String> arguments) {
        var found = survey(host, arguments.getFirst()).out();
        if (found.lines()
                .anyMatch(line -> line.startsWith("mount ") || line.startsWith("absent ") && arguments.size() == 3)) {
            throw new OpFailure(1, "nothing was deleted: " + found);
        }
        wipe(host, going(host, arguments.getFirst()), found);
    }

    /** {@code rebuild DATA KEPT ..}. The script's text has its list of files. */
    static void rebuild(SimulatedHost host, List<String> arguments, String script) {
        var data = arguments.get(0);
        var kept = arguments.get(1);
        HostParts.of(host).files.mkdir(kept, "0700", "root:root");
        if (!host.file(kept + "/pki").exists()) {
            host.below(PkiFiles.USUAL).stream()
                    .filter(path -> host.file(path).isFile())
                    .forEach(path -> host.write(
                            path.replace("/etc/kubernetes", kept),
                            "0600",
                            "root:root",
                            host.text(path).getBytes(StandardCharsets.UTF_8)));
        }
        Lists.concat(host.below("/root"), host.below("/home")).stream()
                .filter(path -> path.endsWith("/.kube/config") && isOnlyForThisCluster(host.text(path), host))
                .forEach(host::delete);
        var files = Matches.of(Pattern.compile("(?m)^(?:own_files|notes)=\\((.*)\\)$"), script)
                .flatMap(words -> Stream.of(words.replace("'", "").split(" ", -1)));
        wipe(host, withUnits(host, files.toList()), survey(host, data).out());
        RestoreScripts.move(host, data + "/member", kept + "/member");
        host.delete(Notes.ETCD_FORMED);
    }

    private static boolean isOnlyForThisCluster(String kubeconfig, SimulatedHost host) {
        var ca = Kubeconfig.authority(Secret.of(kubeconfig));
        return ca.equals(Optional.of(host.text(PkiFiles.CLUSTER_CA + PkiFiles.CERTIFICATE)))
                && kubeconfig.lines().filter(line -> line.contains(" server:")).count() == 1;
    }

    private static void wipe(SimulatedHost host, List<String> going, String found) {
        for (var launch : HostParts.of(host).units.started()) {
            var unit = launch.name();
            if (unit.equals("kubelet.service") || going.contains("/etc/systemd/system/" + unit)) {
                host.stop(unit);
                if (HostParts.of(host).units.definition(unit) != null) {
                    HostParts.of(host).units.disable(unit);
                }
            }
        }
        Stream.of("kha-etcd", "kha-nginx")
                .filter(name -> HostParts.of(host).containers.state(name).exists())
                .forEach(HostParts.of(host).containers::remove);
        if (found.lines().anyMatch(line -> line.startsWith("boot "))
                && host.text(Names.REBOOT_NEEDED).isEmpty()) {
            host.write(Names.REBOOT_NEEDED, host.text(Notes.IDENTITY));
        }
        expanded(host, ResetFiles.LINKS).toList().forEach(host::delete);
        if (ciliumGoes(host)) {
            expanded(host, List.of("/sys/fs/bpf/cilium", CILIUM + "*")).toList().forEach(host::delete);
        }
        going.forEach(host::delete);
        host.delete("/var/lib/kubelet");
        HostParts.of(host).runs.forget();
        HostParts.of(host).routes.clear();
        HostParts.of(host).units.reload();
    }

    private static List<String> going(SimulatedHost host, String data) {
        var member = host.file(Notes.ETCD_FORMED).exists()
                || host.file(Trust.PKI + "etcd/peer.crt").exists();
        var ofData = ResetFiles.DATA.stream().filter(_ -> member).map(name -> data + "/" + name);
        return withUnits(host, Lists.concat(ofData.toList(), ResetFiles.FILES, Notes.OF_THE_CLUSTER));
    }

    private static List<String> withUnits(SimulatedHost host, List<String> files) {
        return Stream.of(
                        expanded(host, ResetFiles.UNITS)
                                .filter(unit -> host.file(unit).exists())
                                .flatMap(unit -> Stream.of(unit, unit + ".d")),
                        Stream.concat(ResetFiles.MARKED_UNITS.stream(), ResetFiles.MARKED_SETTINGS.stream())
                                .filter(path -> host.text(path).contains(UnitFiles.HEAD)),
                        expanded(host, files))
                .flatMap(paths -> paths)
                .toList();
    }

    private static Stream<String> expanded(SimulatedHost host, List<String> patterns) {
        return patterns.stream()
                .flatMap(pattern -> pattern.contains("*")
                        ? host.below(pattern.substring(0, pattern.lastIndexOf('/'))).stream()
                                .filter(path -> path.matches(ResetFiles.regex(pattern)))
                        : Stream.of(pattern));
    }

    private static List<String> points(SimulatedHost host, String table) {
        return host.text(table)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("\\s+", -1))
                .filter(fields -> fields.length > 1 && !fields[1].equals("/"))
                .map(fields -> fields[1])
                .toList();
    }

    private static boolean inside(String path, String folder) {
        return (path + "/").startsWith(folder + "/");
    }
}
