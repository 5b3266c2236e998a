package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Host;
import io.kha.internal.simulation.host.Disks;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.util.Lists;
import io.kha.testing.SimulatedHost;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What goes wrong on a host that keeps running, and how a person repairs it. Each damage returns its description. */
final class CrossingDamage {

    private static final List<String> MOUNTS = List.of("/", "/var/lib/kubelet", "/var/lib/etcd");

    /** The files that docs/guides/operate/drift.md promises to recreate. */
    private static final Pattern NEEDED = Pattern.compile(
            "/etc/kubernetes/(manifests/[^./]+\\.yaml|pki/.+\\.(crt|key|pub)"
                    + "|(admin|kubelet|scheduler|controller-manager)\\.conf)|/var/lib/kubelet/(.*config.yaml|kubeadm-flags.env)"
                    + "|/etc/containerd/config.toml|/etc/cni/net.d/.*kha.*|/etc/systemd/system/kube[^/]*(service|d/10-.*conf)");

    private CrossingDamage() {}

    static <T> T any(List<T> all, SplittableRandom random) {
        return all.get(random.nextInt(all.size()));
    }

    /** Draws a directory first, because most files are certificates. */
    static String loseFile(SimulatedHost host, SplittableRandom random) {
        var files = Stream.of("/etc", "/var/lib/kubelet")
                .flatMap(directory -> host.below(directory).stream())
                .filter(NEEDED.asMatchPredicate())
                .toList();
        if (files.isEmpty()) {
            return "has no file to lose";
        }
        var directories = Lists.grouped(files, path -> path.substring(0, path.lastIndexOf('/')));
        var path = any(any(List.copyOf(directories.values()), random), random);
        host.delete(path);
        return "loses " + path;
    }

    static String editFile(CrossingSite site, SimulatedHost host, SplittableRandom random) {
        var unit =
                new HandEdit("", "/etc/systemd/system/kubelet.service", "", "Nice=-7", "\\[Service]\n", "$0Nice=-7\n");
        var edits = Stream.concat(HandEdit.ALL.stream(), Stream.of(unit))
                .map(it -> new HandEdit(host.name(), it.path(), it.name(), it.mark(), it.pattern(), it.replacement()))
                .filter(it -> host.file(it.path()).exists()
                        && Pattern.compile(it.pattern())
                                .matcher(host.text(it.path()))
                                .find())
                .toList();
        return edits.isEmpty() ? "has no file to edit" : make(site, any(edits, random));
    }

    static void editKubelet(CrossingSite site, String host) {
        make(site, new HandEdit(host, HandEdit.CONFIG, "eventBurst", "eventBurst: 77", "\\z", "eventBurst: 77\n"));
    }

    private static String make(CrossingSite site, HandEdit edit) {
        edit.make(site.fleet);
        site.edits.add(edit);
        return "gets " + edit.mark() + " in " + edit.path();
    }

    static String makeReadOnly(SimulatedHost host, SplittableRandom random) {
        var mount = any(
                MOUNTS.stream()
                        .filter(it -> it.equals("/") || host.file(it).exists())
                        .toList(),
                random);
        Disks.makeReadOnly(host, mount);
        return "cannot write to " + mount;
    }

    /** The components keep certificates that are about to expire, while the files have new ones. */
    static String renewWithoutRestart(CrossingSite site, Host host) {
        if (!site.parts(host).hasProgram("kubeadm") || !site.parts(host).files.isFile("/etc/kubernetes/admin.conf")) {
            return "has nothing for kubeadm to renew";
        }
        site.fleet.advance(Duration.ofDays(350));
        run(site, host, "kubeadm certs renew all");
        return "has new certificates that are not in use";
    }

    static boolean canWrite(SimulatedHost host) {
        return MOUNTS.stream().allMatch(mount -> Disks.canWrite(host, mount));
    }

    static void repairDisk(CrossingSite site, Host host) {
        var simulated = site.fleet.host(host.name());
        if (!canWrite(simulated)) {
            Disks.resume(simulated);
            MOUNTS.forEach(mount -> run(site, host, "mount -o remount,rw " + mount));
        }
    }

    /** Simulated hosts have no shell, and a command that only shows something repairs nothing. */
    static boolean canRun(String command) {
        return command.matches("(mount|systemctl (re)?start)( [\\w/.,-]+)+")
                || command.matches("rm -f /etc/kubernetes/pki/[\\w/-]*ca\\.crt")
                || command.matches("(systemctl stop|docker rm -f) [\\w.-]+; rm -rf [\\w/]+");
    }

    static void run(CrossingSite site, Host host, String command) {
        var parts = FleetParts.of(site.fleet);
        var simulated = site.fleet.host(host.name());
        for (var each : command.split("; ", -1)) {
            var words = List.of(each.split(" "));
            if (each.startsWith("rm -")) {
                assertEquals(0, site.backup.length, "only a first build has no data to lose by " + command);
                simulated.delete(words.get(2));
            } else if (each.startsWith("systemctl stop ")) {
                if (simulated.file("/etc/systemd/system/" + words.get(2)).exists()) {
                    simulated.stop(words.get(2));
                }
            } else {
                parts.changing(() -> parts.runProgram(simulated, words, new byte[0]));
            }
        }
    }
}
