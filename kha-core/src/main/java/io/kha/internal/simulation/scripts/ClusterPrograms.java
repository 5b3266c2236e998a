package io.kha.internal.simulation.scripts;

import io.kha.internal.nodes.HostPortRules;
import io.kha.internal.nodes.RunningPods;
import io.kha.internal.recipe.diagnosis.Probe;
import io.kha.internal.recipe.diagnosis.SudoRecording;
import io.kha.internal.recipe.endpoint.VipTaken;
import io.kha.internal.recipe.runtime.NodeBinaries;
import io.kha.internal.render.BridgeCni;
import io.kha.internal.simulation.etcd.EtcdClusters;
import io.kha.internal.simulation.etcd.EtcdDaemon;
import io.kha.internal.simulation.etcd.EtcdReleases;
import io.kha.internal.simulation.etcd.EtcdSpace;
import io.kha.internal.simulation.etcd.EtcdTxn;
import io.kha.internal.simulation.etcd.EtcdctlProgram;
import io.kha.internal.simulation.etcd.FlannelDaemon;
import io.kha.internal.simulation.host.Defaults;
import io.kha.internal.simulation.host.Dockerd;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.KubernetesPrograms;
import io.kha.internal.simulation.kubeadm.KubeadmCertificates;
import io.kha.internal.simulation.kubeadm.KubeadmEtcd;
import io.kha.internal.simulation.kubeadm.KubeadmFiles;
import io.kha.internal.simulation.kubeadm.KubeadmInit;
import io.kha.internal.simulation.kubeadm.KubeadmJoin;
import io.kha.internal.simulation.kubeadm.KubeadmReset;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.internal.simulation.kubernetes.KubectlProgram;
import io.kha.internal.simulation.kubernetes.Kubelet;
import io.kha.internal.simulation.kubernetes.LoadedCertificates;
import io.kha.internal.simulation.kubernetes.ProbePods;
import io.kha.internal.simulation.kubernetes.UnitPrograms;
import io.kha.internal.simulation.kubernetes.Vips;
import io.kha.testing.Daemon;
import io.kha.testing.Launch;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Engine;
import io.kha.transport.RunState;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The programs that clusters are made with. */
public final class ClusterPrograms {

    private static final Pattern FULL = Pattern.compile("Active Alarm\\(s\\):( NOSPACE)+ *$");

    private ClusterPrograms() {}

    public static void register(SimulatedFleet fleet) {
        var etcdctl = new EtcdctlProgram(EtcdClusters.in(fleet));
        fleet.daemon("etcd", new EtcdDaemon(EtcdClusters.in(fleet)));
        fleet.daemon("kubelet", new Kubelet());
        fleet.daemon("dockerd", new Dockerd());
        fleet.daemon(
                "keepalived",
                (host, launch) -> host.file(Vips.config(launch)).isFile() ? Daemon.State.ACTIVE : Daemon.State.FAILED);
        fleet.programWhenInstalled("etcdctl", etcdctl);
        fleet.program("stat", EtcdSpace::stat);
        fleet.programWhenInstalled("kubeadm", ClusterPrograms::kubeadm);
        UnitPrograms.register(fleet);
        fleet.programWhenInstalled("docker", (host, argv, input) -> docker(fleet, host, argv, input, etcdctl));
        fleet.program("env", (host, argv, input) -> {
            var command = afterVariables(argv);
            return HostParts.of(host).hasProgram(command.getFirst())
                    ? FleetParts.of(fleet).runProgram(host, command, input)
                    : Program.failed(127, "env: '" + command.getFirst() + "': No such file or directory\n");
        });
        fleet.programWhenInstalled("kha-pod-routes", RoutesScript::run);
        fleet.daemon("kha-pod-routes", new Daemon() {
            @Override
            public void started(SimulatedHost host, Launch launch) {
                RoutesScript.run(host, launch.argv(), new byte[0]);
            }

            @Override
            public State state(SimulatedHost host, Launch launch) {
                return State.ACTIVE;
            }
        });
        fleet.programWhenInstalled("kha-drill", new DrillProgram());
        var probe = new ProbeScript();
        fleet.program("bash", (host, argv, input) -> {
            if (argv.indexOf(Probe.NAME) == 3) {
                return probe.run(host, argv.subList(6, argv.size()));
            }
            if (argv.indexOf("etcd-voters") == 3) {
                return Program.ok(""); // a simulated etcd has no raft snapshots
            }
            if (argv.indexOf("put-back-addon") == 2) {
                new ChangeScripts(host).putBackAddon(input, argv.subList(3, argv.size()));
                return Program.ok("");
            }
            if (argv.indexOf("rehearse") == 3) {
                return RehearseScript.run(host, argv.get(4), input);
            }
            return argv.get(1).equals("-s") ? new HostScripts().run(host, argv, input) : bash(fleet, host, argv);
        });
        fleet.programWhenInstalled("kubectl", new KubectlProgram());
        fleet.program("sh", (host, argv, input) -> sh(fleet, host, argv, input));
        fleet.program("setpriv", HomeProgram::write);
        fleet.program("journalctl", SnapshotTimers::journal);
        fleet.program("ip", (host, argv, _) -> ip(fleet, host, argv));
    }

    /** Knows kha's texts by the name that follows them. */
    private static CommandAnswer sh(SimulatedFleet fleet, SimulatedHost host, List<String> argv, byte[] input) {
        if (HomeProgram.runs(argv)) {
            return HomeProgram.run(host, argv);
        }
        return switch (argv.size() > 3 ? argv.get(3) : "") {
            case "helm-ended" ->
                new CommandAnswer(
                        HostParts.of(host).runs.state("helm").status() == RunState.Status.RUNNING ? 1 : 0, "", "");
            case RunningPods.NAME -> Program.ok(HostParts.of(host).pods.running(host));
            case HostPortRules.NAME, SudoRecording.NAME -> Program.ok(""); // neither NAT nor sudo is simulated
            case NodeBinaries.NAME -> Program.ok(plugins(host));
            case "host-routes" -> HostNetwork.routes(host, argv.get(4));
            case "by-proxy" ->
                host.file(argv.get(4)).isFile()
                        ? FleetParts.of(fleet).runProgram(host, argv.subList(5, argv.size()), input)
                        : Program.failed(2, "by-proxy: 1: .: cannot open " + argv.get(4) + ": No such file\n");
            case "name-is-free" ->
                ApiServers.in(fleet).all().stream().anyMatch(api -> KubeadmJoin.isTaken(host, api))
                        ? Program.failed(1, host + " Ready\n")
                        : Program.ok("");
            case "etcd-pod" -> KubeadmEtcd.etcdctl(host, argv, input);
            case "etcd-log" -> Snapshots.log(host, argv.get(4));
            case "etcd-v2" -> EtcdReleases.v2(host, argv.get(4));
            case "etcd-ask" -> EtcdReleases.ask(host, argv.subList(4, argv.size()));
            default -> etcdHealth(fleet, host, argv, input);
        };
    }

    /** Simulated packages and DaemonSets bring no CNI plugins, so only a host that was sent portmap is judged, by kha's own network. */
    private static String plugins(SimulatedHost host) {
        if (!host.file("/opt/cni/bin/portmap").isFile()) {
            return "";
        }
        var told = new StringBuilder();
        host.below("/opt/cni/bin")
                .forEach(path -> told.append(path.replaceFirst(".*/", "has ")).append('\n'));
        return told + "network " + host.text(BridgeCni.PATH).replace("\n", "");
    }

    private static List<String> afterVariables(List<String> argv) {
        int i = 1;
        while (argv.get(i).contains("=")) {
            i++;
        }
        return argv.subList(i, argv.size());
    }

    public static CommandAnswer kubeadm(SimulatedHost host, List<String> argv, byte[] input) {
        return switch (argv.get(1)) {
            case "version" -> Program.ok("v" + KubernetesPrograms.version(host, "kubeadm") + "\n");
            case "init" -> new KubeadmInit().run(host, argv, input);
            case "join" -> new KubeadmJoin().run(host, argv, input);
            case "reset" -> new KubeadmReset().run(host, argv, input);
            case "alpha", "certs" -> {
                var name = argv.get(argv.indexOf("renew") + 1);
                LoadedCertificates.keep(host, name);
                yield KubeadmCertificates.asStored(host).renew(name);
            }
            default -> Defaults.unknown(argv);
        };
    }

    private static CommandAnswer docker(
            SimulatedFleet fleet, SimulatedHost host, List<String> argv, byte[] input, EtcdctlProgram etcdctl) {
        if (argv.get(1).equals("info")) {
            if (argv.get(3).contains("RegistryConfig")
                    && HostParts.of(host).containers.answers(Engine.DOCKER)) {
                return Dockerd.mirrors(host);
            }
            return HostParts.of(host).containers.answers(Engine.DOCKER)
                    ? Program.ok(Kubelet.dockerDriver(host) + "\n")
                    : new CommandAnswer(0, "\n", "Cannot connect to the Docker daemon"); // as from Docker 23 on
        }
        if (argv.get(1).equals("version")) {
            return HostParts.of(host).containers.answers(Engine.DOCKER)
                    ? Program.ok("1.24\n")
                    : Program.failed(1, "Cannot connect to the Docker daemon");
        }
        if (argv.get(1).equals("ps")) {
            return HostParts.of(host).containers.answers(Engine.DOCKER)
                    ? Program.ok(String.join("\n", HostParts.of(host).containers.names()))
                    : Program.failed(1, "Cannot connect to the Docker daemon at unix:///var/run/docker.sock.");
        }
        if (argv.get(1).equals("stop")) {
            HostParts.of(host).containers.stop(argv.get(2));
            return Program.ok("");
        }
        if (argv.get(1).equals("rm")) {
            HostParts.of(host).containers.remove(argv.getLast());
            return Program.ok("");
        }
        if (argv.contains("--entrypoint=etcdctl")) {
            int image = argv.indexOf("--entrypoint=etcdctl") + 1;
            return etcdctl.of(argv.get(image)).run(host, argv.subList(image, argv.size()), input);
        }
        if (!argv.get(1).equals("exec")) {
            return Defaults.unknown(argv);
        }
        int i = 2;
        while (argv.get(i).startsWith("-")) {
            i += argv.get(i).equals("-e") ? 2 : 1;
        }
        var name = argv.get(i);
        if (!HostParts.of(host).containers.state(name).running()) {
            return Program.failed(
                    1,
                    HostParts.of(host).containers.state(name).exists()
                            ? "Error response from daemon: Container " + name + " is not running\n"
                            : "Error: No such container: " + name + "\n");
        }
        var inside = argv.subList(i + 1, argv.size());
        return inside.getFirst().equals("etcdctl")
                ? etcdctl.of(HostParts.of(host).containers.image(name)).run(host, inside, input)
                : FleetParts.of(fleet).runProgram(host, inside, input);
    }

    /** Runs the stand-in for a script, which is named by its {@code $0}. */
    private static CommandAnswer bash(SimulatedFleet fleet, SimulatedHost host, List<String> argv) {
        if (argv.size() == 2) {
            return SnapshotTimers.run(host, argv.get(1));
        }
        if (argv.get(2).startsWith("[ ! -e \"$0\" ] || exit 0")) {
            return Program.ok(""); // no firewall
        }
        return switch (argv.size() > 3 ? argv.get(3) : "") {
            case "agent-ready" -> Program.ok(""); // simulated pods run as soon as their kubelet does
            case "kha-gate" -> GateCommand.run(host, argv.get(4));
            case "etcd-txn" -> EtcdTxn.run(host, argv.subList(4, argv.size()));
            case "etcd-versions" -> UnitPrograms.etcdVersions(host, argv.get(4));
            case "diagnose" -> DiagnoseScript.run(host, argv.subList(4, argv.size()));
            case "node-files" -> Program.ok(new KubeadmFiles(host).survey());
            case "kubeconfig-fields" -> Program.ok(new KubeadmFiles(host).kubeconfigFields(argv.get(4)));
            case "kubelet-process" ->
                Program.ok(HostParts.of(host).kubeletOptions.described(host));
            case "pod-processes" -> Program.ok(HostParts.of(host).pods.commandLines(host));
            case "verify-pod" -> ProbePods.describe(host);
            case "stays-up" ->
                host.unit("kubelet.service").isActive() ? Program.ok("") : Program.failed(3, "activating\n");
            case VipTaken.NAME ->
                Vips.in(fleet).answers(argv.get(4), Integer.parseInt(argv.get(5)))
                        ? Program.ok(VipTaken.NAME + "\n")
                        : Program.failed(1, "");
            case "reset-scope" -> ResetScript.survey(host, argv.get(4));
            default -> unnamedScript(fleet, host, argv);
        };
    }

    /** Recognizes a script by its text: a DNS lookup, connecting to an address and port, or the wait for keepalived's check. */
    private static CommandAnswer unnamedScript(SimulatedFleet fleet, SimulatedHost host, List<String> argv) {
        if (argv.indexOf("kubectl") == 4 || argv.indexOf("flags") == 3) { // a script that only passes on an answer
            return FleetParts.of(fleet).runProgram(host, argv.subList(4, argv.size()), new byte[0]);
        }
        if (argv.get(2).contains("nsenter --net=")) { // the look-up of a name in the cluster's DNS
            return Program.ok("host 6b 68 85 80 00 01 00 01\n");
        }
        if (argv.size() > 4
                && (argv.get(2).contains("/dev/tcp/$0/$1") || argv.get(2).contains("https://$0:$1/"))) {
            return ApiServers.in(fleet)
                            .at(host, argv.get(3), Integer.parseInt(argv.get(4)))
                            .isPresent()
                    ? Program.ok("")
                    : Program.failed(1, argv.get(3) + ": line 1: connect: Connection refused\n");
        }
        if (argv.size() != 3 || !argv.get(2).contains("-check || exit")) {
            return Defaults.unknown(argv);
        }
        return Vips.checked(host) ? Program.ok("") : Program.failed(1, "");
    }

    /** Knows the wait for etcd's health alone, which a full database does not end. */
    private static CommandAnswer etcdHealth(SimulatedFleet fleet, SimulatedHost host, List<String> argv, byte[] input) {

        if (argv.size() < 5 || !argv.get(3).equals("etcd-health")) {
            return Defaults.unknown(argv);
        }
        var answer = FleetParts.of(fleet).runProgram(host, argv.subList(4, argv.size()), input);
        var said = answer.err() + answer.out();
        var unhealthy =
                said.lines().filter(line -> line.contains(" is unhealthy: ")).toList();
        var full = !unhealthy.isEmpty()
                && unhealthy.stream().allMatch(line -> FULL.matcher(line).find());
        return new CommandAnswer(full ? 0 : answer.exit(), "", said);
    }

    private static CommandAnswer ip(SimulatedFleet fleet, SimulatedHost host, List<String> argv) {
        var device = FleetParts.of(fleet).networkInterface;
        if (argv.equals(List.of("ip", "-o", "link", "show"))) {
            return Program.ok(HostNetwork.link(host));
        }
        if (argv.subList(1, argv.size() - 1).equals(List.of("-o", "link", "show", "dev"))) {
            var asked = argv.getLast();
            return asked.equals(device)
                    ? Program.ok(HostNetwork.link(host))
                    : Program.failed(1, "Device \"" + asked + "\" does not exist.\n");
        }
        if (argv.equals(List.of("ip", "-6", "route", "show", "proto", "ra"))) {
            return Program.ok(""); // no router advertises
        }
        if (argv.size() > 3 && argv.subList(2, 4).equals(List.of("route", "show"))) {
            return Program.ok(HostParts.of(host).routes.getOrDefault(argv.get(1), ""));
        }
        if (argv.subList(1, argv.size() - 1).equals(List.of("link", "delete"))) {
            host.delete("/sys/class/net/" + argv.getLast());
            return Program.ok("");
        }
        if (!argv.contains("-o") || !argv.contains("addr") && !argv.contains("address")) {
            return Defaults.unknown(argv);
        }
        return Program.ok("1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n"
                + host.addresses().stream()
                        .map(own -> line(device, own, own.contains(":") ? "/64" : "/24", "global"))
                        .collect(Collectors.joining())
                + (host.text(FlannelDaemon.BRIDGE).isEmpty()
                        ? ""
                        : line("docker0", host.text(FlannelDaemon.BRIDGE), "", "global"))
                + Vips.in(fleet).on(host).entrySet().stream()
                        .map(vip -> line(device, vip.getKey(), vip.getValue(), "global secondary"))
                        .collect(Collectors.joining()));
    }

    private static String line(String device, String address, String prefix, String scope) {
        return "2: " + device + (address.contains(":") ? "    inet6 " : "    inet ") + address + prefix + " scope "
                + scope + " " + device + "\\       valid_lft forever preferred_lft forever\n";
    }
}
