package io.kha.internal.simulation.host;

import io.kha.internal.render.EtcdUser;
import io.kha.internal.render.HardenedFiles;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import io.kha.transport.FileState.Kind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Users, owners and modes: the programs that change them. Called with the fleet's lock held. */
public final class Accounts {
    /** The variable in which a process has its user, unless that is root. */
    public static final String USER = "USER";

    private static final String MANIFEST = StaticPods.FOLDER + "/etcd.yaml";
    private static final String PKI = Trust.PKI;

    /** kubeadm's own flags that only the check of a hardened cluster reads. */
    private static final Map<String, List<String>> FLAGS = Map.of(
            "kube-apiserver",
            List.of(
                    "authorization-mode=Node,RBAC",
                    "enable-admission-plugins=NodeRestriction",
                    "client-ca-file=" + PKI + "ca.crt",
                    "kubelet-client-certificate=" + PKI + "apiserver-kubelet-client.crt",
                    "kubelet-client-key=" + PKI + "apiserver-kubelet-client.key",
                    "service-account-key-file=" + PKI + "sa.pub",
                    "tls-cert-file=" + PKI + "apiserver.crt",
                    "tls-private-key-file=" + PKI + "apiserver.key"),
            "kube-controller-manager",
            List.of(
                    "use-service-account-credentials=true",
                    "root-ca-file=" + PKI + "ca.crt",
                    "service-account-private-key-file=" + PKI + "sa.key"),
            "etcd",
            List.of(
                    "client-cert-auth=true",
                    "peer-client-cert-auth=true",
                    "cert-file=" + PKI + "etcd/server.crt",
                    "key-file=" + PKI + "etcd/server.key",
                    "peer-cert-file=" + PKI + "etcd/peer.crt",
                    "peer-key-file=" + PKI + "etcd/peer.key"));

    private Accounts() {}

    static void register(SimulatedFleet fleet) {
        fleet.program(
                "getent",
                (host, argv, _) -> argv.get(1).equals("ahosts")
                        ? Program.ok(host.text("/etc/hosts")
                                .lines()
                                .filter(line -> List.of(line.split("\\s+", -1)).indexOf(argv.get(2)) > 0)
                                .collect(Collectors.joining("\n")))
                        : Program.failed(HostParts.of(host).files.hasUser(argv.get(2)) ? 0 : 2, ""));
        for (var program : List.of("groupadd", "useradd")) { // a simulated user and its group are one
            fleet.program(program, (host, argv, _) -> {
                HostParts.of(host).files.addUser(argv.getLast());
                return Program.ok("");
            });
        }
        fleet.program("chmod", (host, argv, _) -> change(host, argv));
        fleet.program("chown", (host, argv, _) -> change(host, argv));
        fleet.program("find", (host, argv, _) -> find(host, argv));
    }

    /** Those flags as lines of a manifest's command; none on a host that is not hardened. */
    public static String kubeadmsFlags(SimulatedHost host, String pod) {
        return FLAGS.getOrDefault(pod, List.of()).stream()
                .filter(_ -> host.file(HardenedFiles.DROP_IN).exists())
                .map(flag -> "        - --" + flag + "\n")
                .collect(Collectors.joining());
    }

    /** Runs a unit's rm, chmod and chown before its start. */
    static void beforeStart(SimulatedHost host, UnitFile unit) {
        unit.removedBeforeStart().forEach(host::delete);
        unit.all("ExecStartPre").stream()
                .filter(command -> command.matches("-/bin/ch(mod|own) .*"))
                .forEach(command -> change(host, UnitFile.words(command)));
    }

    private static CommandAnswer change(SimulatedHost host, List<String> argv) {
        var words = argv.stream().skip(1).filter(word -> !word.startsWith("-")).toList();
        var value = words.getFirst();
        var files = HostParts.of(host).files;
        var missing = false;
        for (var given : words.subList(1, words.size())) {
            var top = given.replaceFirst("/$", "");
            for (var path : argv.contains("-R") ? tree(host, top).toList() : List.of(top)) {
                var node = files.node(path);
                if (node == null) {
                    missing = true;
                } else if (argv.getFirst().endsWith("chown")) {
                    files.change(path, node.mode(), value);
                } else if (value.equals("g+rX")) {
                    int mode = Integer.parseInt(node.mode(), 8) | (node.kind() == Kind.DIRECTORY ? 050 : 040);
                    files.change(path, "0" + Integer.toOctalString(mode), node.owner());
                } else {
                    files.change(path, value, node.owner());
                }
            }
        }
        return missing ? Program.failed(1, "No such file or directory") : Program.ok("");
    }

    private static Stream<String> tree(SimulatedHost host, String top) {
        return Stream.concat(Stream.of(top), host.below(top).stream());
    }

    /** Prints the first path with another owner. */
    private static CommandAnswer find(SimulatedHost host, List<String> argv) {
        if (!argv.contains("-user")) {
            return Defaults.unknown(argv);
        }
        var user = argv.get(argv.indexOf("-user") + 1);
        return Program.ok(argv.subList(1, argv.indexOf("(")).stream()
                .flatMap(top -> tree(host, top.replaceFirst("/$", "")))
                .filter(path ->
                        host.file(path).exists() && !host.file(path).owner().equals(user + ":" + user))
                .findFirst()
                .map(path -> path + "\n")
                .orElse(""));
    }

    /** The script {@code etcd-user}. The kubelet's drop-in has the same commands as the script. */
    public static void setStackedUser(SimulatedHost host, String user) {
        var text = host.text(MANIFEST).replaceAll("(?m)^.* " + EtcdUser.MARK + "\n", "");
        if (!user.equals("root")) {
            beforeStart(host, new UnitFile(host.text(HardenedFiles.DROP_IN)));
            text = text.replace("\nspec:\n", "\nspec:\n  securityContext: {runAsUser: 999} " + EtcdUser.MARK + "\n");
            if (!text.contains("--peer-key-file=")) {
                text = text.replace("        - etcd\n", "        - etcd\n" + kubeadmsFlags(host, "etcd"));
            }
        }
        HostParts.of(host).files.write(MANIFEST, "0600", "root:root", text.getBytes(StandardCharsets.UTF_8));
    }
}
