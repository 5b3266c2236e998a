package io.kha.internal.simulation.scripts;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.recipe.network.SharedResolver;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.render.NginxConfig;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.etcd.EtcdClusters;
import io.kha.internal.simulation.etcd.EtcdReleases;
import io.kha.internal.simulation.etcd.EtcdSpace;
import io.kha.internal.simulation.etcd.EtcdctlProgram;
import io.kha.internal.simulation.etcd.FlannelDaemon;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.faults.PowerLost;
import io.kha.internal.simulation.host.Accounts;
import io.kha.internal.simulation.host.Defaults;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.Restarts;
import io.kha.internal.simulation.host.StaticPods;
import io.kha.internal.simulation.kubeadm.KubeadmAddons;
import io.kha.internal.simulation.kubeadm.KubeadmCertificates;
import io.kha.internal.simulation.kubeadm.KubeadmFiles;
import io.kha.internal.simulation.kubeadm.KubeadmUpgrade;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.internal.simulation.kubernetes.Controllers;
import io.kha.internal.simulation.kubernetes.Evictions;
import io.kha.internal.simulation.kubernetes.Kubelet;
import io.kha.internal.simulation.kubernetes.LoadedCertificates;
import io.kha.internal.simulation.kubernetes.Openssl;
import io.kha.internal.simulation.kubernetes.UnitPrograms;
import io.kha.internal.simulation.objects.ApiPath;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** kha's scripts for a running cluster, {@code bash -s NAME ARGUMENT..}, by what they leave. Called with the fleet's lock held. */
final class HostScripts implements Program {
    private static final Pattern ENDPOINTS = Pattern.compile("--endpoints=[^' ]+");
    private static final String REBOOT = "/run/reboot-required";

    @Override
    public CommandAnswer run(SimulatedHost host, List<String> argv, byte[] input) {
        var arguments = argv.subList(3, argv.size());
        switch (argv.get(2)) {
            case "drain" -> drain(host, arguments);
            case "await-node" -> awaitNode(host);
            case "helm" -> HelmScripts.helm(host, arguments);
            case "helm-repair" -> HelmScripts.repair(host, arguments.get(0));
            case "helm-render" -> HelmScripts.render(host, arguments);
            case "helm-index" -> {} // simulated repositories ask for no login
            case "helm-objects" -> HelmScripts.objects(host, arguments);
            case "uncordon" -> cordon(host, arguments.get(0), false);
            case "mark-repair" -> {
                var answer = host.fleet()
                        .ask(
                                "PATCH",
                                "/api/v1/nodes/" + arguments.get(0),
                                "application/merge-patch+json",
                                arguments.get(2));
                return answer.found() ? Program.ok("") : Program.failed(1, answer.body());
            }
            case "kubeadm-join" -> {
                return FleetParts.of(host).runProgram(host, arguments, new byte[0]);
            }
            case "write-again" -> new ChangeScripts(host).writeAgain(input, arguments);
            case "move-programs" -> new KubeadmFiles(host).movePrograms(arguments);
            case "hold-packages" -> arguments.forEach(HostParts.of(host).packages::hold);
            case "put-back" -> new KubeadmFiles(host).putBack(arguments);
            case "upgrade" -> new KubeadmUpgrade(host).upgrade(arguments);
            case "upgrade-addons" -> new ChangeScripts(host).upgradeAddons(input);
            case "forget-resolver" -> new KubeadmUpgrade(host).forget(SharedResolver.FIELD);
            case "keep-node-restriction" -> new KubeadmUpgrade(host).keepNodeRestriction();
            case "etcd-servers" -> new ChangeScripts(host).manifest(input, "kube-apiserver");
            case "renew" -> {
                KubeadmCertificates.asTold(host, input).renew("all");
                HostParts.of(host).files.flush();
            }
            case "renew-admin" -> {
                KubeadmCertificates.asTold(host, input).renew("admin.conf");
                HostParts.of(host).files.flush();
            }
            case "renew-etcd" -> {
                Stream.of("etcd/server", "etcd/peer", "etcd/healthcheck-client")
                        .forEach(KubeadmCertificates.asTold(host, input)::issue);
                HostParts.of(host).files.flush();
            }
            case "store-validity" -> new KubeadmUpgrade(host).storeValidity(arguments.get(0));
            case "renew-kubelet" -> Kubelet.renewed(host, arguments);
            case "leave-docker" -> {
                new ChangeScripts(host)
                        .kubeletFlags(List.of(), List.of("--container-runtime-endpoint=" + arguments.get(2)));
                HostParts.of(host).units.restart("kubelet.service", false);
            }
            case "restart-running" -> restartRunning(host, arguments.get(0));
            case "keep-containerd" -> {} // the simulated containerd takes every configuration
            case "restart-containerd" -> restartRunning(host, "containerd.service");
            case "images-expected" ->
                new ImageScripts(host, arguments.get(0)).expect(arguments.subList(1, arguments.size()));
            case "images-arrived" -> new ImageScripts(host, arguments.get(0)).arrived();
            case "pull-image" -> new ImageScripts(host, arguments.get(2)).pull(arguments);
            case "kubeconfig" -> UnitPrograms.kubeconfig(host, arguments);
            case "request" -> Openssl.request(host, arguments);
            case "docker-bridge" -> FlannelDaemon.bridge(host);
            case "snapshot" -> Snapshots.take(host, arguments);
            case "snapshot-replay" -> Snapshots.replay(host, arguments);
            case "snapshot-keep" -> Snapshots.keep(host, arguments, new String(input, StandardCharsets.UTF_8));
            case "snapshot-rescue" -> Snapshots.rescue(host, arguments, new String(input, StandardCharsets.UTF_8));
            case "snapshot-now" -> SnapshotTimers.now(host, arguments.get(0));
            case "restore-try" -> {} // simulated hosts have room and etcdutl
            case "restore-pods" -> {} // simulated pods have no sandboxes
            case "restore-prepare" -> Snapshots.prepare(host, arguments);
            case "restore-swap" -> Snapshots.swap(host, arguments.get(0));
            case "restore-alarms" -> RestoreScripts.removeAlarms(host, arguments.get(0));
            case "restore-undo" -> RestoreScripts.undo(host, arguments.get(0), arguments.get(1));
            case "restore-discard" ->
                List.of(arguments.get(0) + "/restored/member", arguments.get(1)).forEach(host::delete);
            case "restore-write" -> RestoreScripts.write(host);
            case "super-admin" -> {
                host.delete(arguments.get(0));
                host.write(
                        arguments.get(0),
                        "0600",
                        "root:root",
                        host.text(Kubeconfig.ADMIN).getBytes(StandardCharsets.UTF_8));
                HostParts.of(host).files.flush();
            }
            case "kubeconfig-users", "leave-endpoint" -> {} // others' pods have no credentials or addresses here
            case "end-control-plane" -> host.stop("kubelet.service"); // simulated static pods end with their kubelet
            case "restart-master" -> restartMaster(host);
            case "set-control-plane" -> new ChangeScripts(host).setControlPlane(input, arguments);
            case "restore-trust" -> new ChangeScripts(host).restoreTrust(arguments);
            case "restore-addons" -> new ChangeScripts(host).restoreAddons(arguments);
            case "set-dns" -> new KubeadmAddons(host).setImage("coredns");
            case "set-kubelet" -> new ChangeScripts(host).setKubelet(input, arguments);
            case "store-kubelet" -> new ChangeScripts(host).storeKubelet(input);
            case "set-kube-proxy" -> new ChangeScripts(host).setKubeProxy(input, arguments);
            case "set-names" -> new ChangeScripts(host).setNames(input);
            case "set-endpoint" -> new ChangeScripts(host).endpoint(arguments.get(0));
            case "reload-nginx" -> HostParts.of(host).units.reconfigured(NginxConfig.UNIT, arguments.get(0));
            case "release-endpoint" -> // the operations that follow end a container
                arguments.stream().filter(name -> name.endsWith(".service")).forEach(host::stop);
            case "rotate-control-plane" ->
                new KubeadmFiles(host)
                        .guarded(() -> new ChangeScripts(host)
                                .rotateControlPlane(!arguments.get(0).isEmpty(), input));
            case "signer-first" -> new ChangeScripts(host).signerFirst();
            case "rotate-etcd" -> new ChangeScripts(host).rotateEtcd(arguments.get(0), input);
            case "rotate-joined" -> new ChangeScripts(host).rotateJoined(arguments.get(0));
            case "rotate-kubelet" -> new ChangeScripts(host).rotateKubelet();
            case "pull-images", "rotate-tokens", "node-moved", "restore-watchers", "rewrite-secrets" ->
                ApiServers.objects(host); // these only need the API
            case "restart-pod" -> {
                new ChangeScripts(host).manifest(input, arguments.get(0));
                ApiServers.objects(host);
            }
            case "reboot-if-needed" -> reboot(host);
            case "sysctl-back" -> HostParts.of(host).kernel.setBack(arguments);
            case "restore-config" -> new ChangeScripts(host).restoreConfig(input, arguments.get(1));
            case "rebuild" -> ResetScript.rebuild(host, arguments, new String(input, StandardCharsets.UTF_8));
            case "reset" -> ResetScript.run(host, arguments);
            case "etcd-flags" -> new ChangeScripts(host).manifest(input, "etcd");
            case "etcd-patches" -> new ChangeScripts(host).patchEtcd(input);
            case "etcd-user" -> Accounts.setStackedUser(host, arguments.get(0));
            case "distrust" -> RedHatPrograms.distrust(host, arguments);
            case "pull-etcd" -> EtcdReleases.pull(host, arguments);
            case "etcd-space" -> {
                return EtcdSpace.makeRoom(host, arguments);
            }
            case "etcd-defragment" -> {
                var etcdctl = List.of("etcdctl", endpoints(new String(input, StandardCharsets.UTF_8)), "defrag");
                return new EtcdctlProgram(EtcdClusters.in(host.fleet())).run(host, etcdctl, new byte[0]);
            }
            case "etcd-raft-snapshot" -> {} // a simulated etcd has no WAL
            case "etcd-member" -> {
                return member(host, arguments.get(0), arguments.get(1), new String(input, StandardCharsets.UTF_8));
            }
            case "check-flags",
                    "check-kubelet",
                    "check-fields",
                    "update" -> {} // simulated programs take all flags and fields, and have no updates
            default -> Defaults.unknown(argv);
        }
        LoadedCertificates.restarted(
                host,
                switch (argv.get(2)) {
                    case "renew", "upgrade", "end-control-plane", "reset", "rebuild" -> StaticPods.CONTROL_PLANE;
                    case "restart-pod", "set-control-plane", "rotate-control-plane" -> arguments;
                    default -> List.of();
                });
        Restarts.of(host, restartedPods(host, argv.get(2), arguments));
        return Program.ok("");
    }

    /** The static pods that a script replaces. Not read from its header, so that a test can hold plans against this. */
    private static List<String> restartedPods(SimulatedHost host, String script, List<String> arguments) {
        List<String> pods = switch (script) {
            case "upgrade", "leave-docker", "etcd-user" -> Restarts.BOTH;
            case "rotate-etcd" -> arguments.getFirst().equals("issue-new") ? List.of() : Restarts.BOTH;
            case "etcd-flags", "etcd-patches" -> List.of(Restarts.ETCD);
            case "renew", "etcd-servers" -> List.of(Restarts.APISERVER);
            case "restart-pod", "set-control-plane", "rotate-control-plane" -> arguments;
            default -> List.of();
        };
        return present(host, pods);
    }

    private static List<String> present(SimulatedHost host, List<String> pods) {
        return pods.stream()
                .filter(Restarts.BOTH::contains)
                .filter(pod ->
                        host.file(StaticPods.FOLDER + "/" + pod + ".yaml").exists())
                .toList();
    }

    private static void restartMaster(SimulatedHost host) {
        var parts = HostParts.of(host);
        boolean ran = host.unit("kubelet.service").isActive();
        int before = parts.kubeletMinor;
        parts.units.restart("kubelet.service", false);
        if (!ran || parts.kubeletMinor != before) {
            Restarts.of(host, present(host, Restarts.BOTH));
        }
    }

    private static void awaitNode(SimulatedHost host) {
        if (ApiServers.objects(host).get(ApiPath.of("/api/v1/nodes/" + host.name())) == null
                || !host.unit("kubelet.service").isActive()) {
            throw new OpFailure(1, host + " is not Ready and stays cordoned");
        }
    }

    /** {@code drain NODE ENDPOINT SECONDS API SYSTEM LOSS..} */
    private static void drain(SimulatedHost host, List<String> arguments) {
        var name = arguments.get(0);
        var node = ApiServers.objects(host).get(ApiPath.of("/api/v1/nodes/" + name));
        var wasCordoned = node != null && node.at("/spec/unschedulable").asBoolean(false);
        cordon(host, name, true);
        var limit = Duration.ofSeconds(Long.parseLong(arguments.get(2)));
        Evictions.drain(host, name, limit, arguments.subList(5, arguments.size()), () -> {
            cordon(host, name, wasCordoned);
            return wasCordoned ? "stays cordoned" : "is uncordoned again";
        });
    }

    private static void cordon(SimulatedHost host, String name, boolean on) {
        var objects = ApiServers.objects(host);
        var path = ApiPath.of("/api/v1/nodes/" + name);
        var old = objects.get(path);
        if (old == null) {
            return;
        }
        var node = old.deepCopy();
        var annotations = node.withObject("/metadata/annotations");
        if (on && !node.at("/spec/unschedulable").asBoolean(false)) {
            annotations.put("io.kha/cordoned", "true");
            node.withObject("/spec").put("unschedulable", true);
        } else if (!on && annotations.remove("io.kha/cordoned") != null) {
            node.withObject("/spec").remove("unschedulable");
        }
        objects.put(path, node);
        new Controllers(host.fleet(), objects).run();
    }

    private static void restartRunning(SimulatedHost host, String unit) {
        HostParts.of(host).units.reload();
        if (host.unit(unit).isActive()) {
            HostParts.of(host).units.restart(unit, false);
        }
    }

    private static void reboot(SimulatedHost host) {
        if (host.file(REBOOT).exists()) {
            host.delete(REBOOT);
            host.fleet().crash(host);
            Restarts.of(host, Restarts.BOTH);
            host.fleet().boot(host);
            throw new PowerLost();
        }
    }

    private static String endpoints(String script) {
        return ENDPOINTS.matcher(script).results().findFirst().orElseThrow().group();
    }

    private static CommandAnswer member(SimulatedHost host, String verb, String peer, String script) {
        var endpoints = endpoints(script);
        var etcdctl = new EtcdctlProgram(EtcdClusters.in(host.fleet()));
        Function<String, CommandAnswer> ask = words ->
                etcdctl.run(host, List.of(("etcdctl " + endpoints + " member " + words).split(" ")), new byte[0]);
        var list = ask.apply("list");
        if (!list.ok()) {
            return list;
        }
        for (var member : Json.read(list.out()).path("members")) {
            if (asText(member.at("/peerURLs/0")).equals(peer)) {
                var due = verb.equals("remove") || verb.equals("promote") && member.has("isLearner");
                return due
                        ? ask.apply(
                                verb + " " + Long.toHexString(member.path("ID").asLong(0)))
                        : Program.ok("");
            }
        }
        return switch (verb) {
            case "add" -> ask.apply("add learner --learner --peer-urls=" + peer);
            case "remove" -> Program.ok("");
            default -> Program.failed(1, "Error: etcdserver: member not found");
        };
    }
}
