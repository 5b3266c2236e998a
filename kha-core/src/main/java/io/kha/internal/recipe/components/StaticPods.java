package io.kha.internal.recipe.components;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.Rotation;
import io.kha.internal.adoption.Neighbours;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.etcdmember.QuorumWait;
import io.kha.internal.recipe.node.KubernetesFiles;
import io.kha.internal.recipe.node.KubernetesPackages;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.pki.LeafFiles;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.MountedKubeconfigs;
import io.kha.internal.recipe.state.Providers;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.releases.AcceptedSettings;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.releases.Release;
import io.kha.internal.render.HardenedFiles;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.render.KubeadmTimeouts;
import io.kha.internal.render.KubeadmValidity;
import io.kha.internal.render.Patches;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.shell.Words;
import io.kha.internal.step.Advice;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.StringNode;

/** The programs of kubeadm's control plane, which the kubelet runs. Each script restarts them by {@code replace_pod} of restarts.sh. */
public record StaticPods(Cluster cluster) implements Components {
    public static final String INSTANCE_CONFIG = "/var/lib/kubelet/instance-config.yaml";

    /** Tells the script {@code renew} to wait for nothing. */
    private static final String AT_ONCE = "at-once";

    private static final String MANAGER = UnitProgram.CONTROLLER_MANAGER.toString();
    private static final String KUBECONFIGS = "admin.conf controller-manager.conf scheduler.conf";

    @Override
    public Op restartApiserver(Host master) {
        return HostScript.of("restart-pod", "kube-apiserver")
                .awaiting(Awaiting.API.and(Awaiting.NODE))
                .restarting(master, cluster)
                .detached(Duration.ofMinutes(10), ApiLists.REPLACED);
    }

    /**
     * Restarts a master's kubelet. One of another minor version replaces the static pods with two seconds of grace, which would cut requests
     * off. It also starts the new pods before it ends the former ones, and their programs would fail on the ports.
     */
    private Op restartKubelet(Host master) {
        var script = cluster.etcd().isStacked()
                ? QuorumWait.in(HostScript.of("restart-master", "kube-scheduler", MANAGER, "etcd"), master, cluster)
                : HostScript.of("restart-master", "kube-scheduler", MANAGER);
        return script.detached(Duration.ofMinutes(9), Map.of());
    }

    /**
     * Renews kubeadm's certificates, and restarts the programs.
     *
     * @param expired whether the programs serve nobody; then they end at once, and nothing waits for them
     */
    public HostScript renew(Host master, Release running, boolean expired, boolean superAdmin) {
        var names = "apiserver apiserver-kubelet-client front-proxy-client " + KUBECONFIGS
                + (superAdmin ? " super-admin.conf" : "")
                + (cluster.etcd().isStacked()
                        ? " etcd-server etcd-peer etcd-healthcheck-client apiserver-etcd-client"
                        : "");
        // Expired certificates are renewed without a wait. The kubelet ends again and again until the next step.
        var script = HostScript.of("renew", expired ? AT_ONCE : "in-turn", names)
                .awaiting(expired ? Awaiting.NOTHING : Awaiting.MASTER);
        return renewing(script, master, running);
    }

    /** Gives a script kubeadm's command for renewals as its last arguments, and what {@code renew_each} needs. */
    public HostScript renewing(HostScript script, Host master, Release running) {
        return withValidity(script.with(renewal(running)).restarting(master, cluster), master, running);
    }

    /** Has a script's {@code renew_each} issue certificates with the definition's validity, where kubeadm can. */
    public HostScript withValidity(HostScript script, Host master, Release running) {
        return running.setsValidity()
                ? script.using("validity=" + KubeadmValidity.of(cluster) + "\n")
                        .using(cluster.pki().hasLeafValidity() ? "validity_is_set=yes\n" : "")
                        .defining(
                                "renewal_documents",
                                List.of("printf", "%s", KubeadmDocuments.renewal(cluster, master, running)))
                : script;
    }

    private static List<String> renewal(Release release) {
        return List.of(release.renewCertificate().split(" "));
    }

    @Override
    public List<Op> rotate(List<UnitProgram> programs, NewKeys keys, Seen seen, Fleet fleet) {
        var authority = keys.contains(Rotation.Key.CLUSTER_CA);
        var kubeconfigs =
                authority ? KUBECONFIGS + (seen.get(Roles.SUPER_ADMIN).exists() ? " super-admin.conf" : "") : "";
        var issued = (authority ? "apiserver apiserver-kubelet-client " + kubeconfigs : "")
                + (keys.contains(Rotation.Key.FRONT_PROXY_CA) ? " front-proxy-client" : "");
        var restarted = programs.stream().map(UnitProgram::toString).toList();
        var script = HostScript.of(
                        "rotate-control-plane", keys.stage() == Rotation.ISSUE_NEW ? issued.strip() : "", kubeconfigs)
                .with(restarted)
                .awaiting(Awaiting.staticPods(restarted))
                .restarting(seen.host(), cluster)
                .defining("renew", renewal(Release.of(cluster)));
        script = withValidity(script, seen.host(), Release.of(cluster));
        if (authority) {
            var signer = keys.stage() == Rotation.DISTRUST_OLD ? CaFiles.CLUSTER.certificate() : RotationNote.SIGNER;
            script = withFlag(script, seen, MANAGER, "cluster-signing-cert-file", signer);
        }
        return Lists.concat(
                List.of(script.detached(Duration.ofMinutes(20), keys.makes())),
                authority ? new MountedKubeconfigs(seen, fleet).reread(false) : List.of());
    }

    /** Completes kubeadm's join of a master while the cluster has two CAs. */
    public Op trustBundle(Host master) {
        return HostScript.of("rotate-joined", RotationNote.SIGNER)
                .awaiting(Awaiting.staticPods(List.of(MANAGER, UnitProgram.SCHEDULER.toString())))
                .restarting(master, cluster)
                .detached(Duration.ofMinutes(10), ApiLists.disturbedAnd(List.of(Roles.ADMIN)));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return cluster.masters().contains(scope.host())
                ? Lists.with(Providers.reads(cluster), Roles.SUPER_ADMIN, Apiservers.manifest(MANAGER), Neighbours.READ)
                : List.of();
    }

    /** {@link #withFlags} for one new value. */
    public static HostScript withFlag(HostScript script, Seen seen, String program, String flag, String value) {
        return withFlags(script, seen, program, Map.of(flag, Optional.of(value)));
    }

    /**
     * Has a script restart a program with other flags in its manifest. The rest of the manifest stays as it is written.
     *
     * @param flags the new values; an empty one removes its flag
     */
    public static HostScript withFlags(
            HostScript script, Seen seen, String program, Map<String, Optional<String>> flags) {
        var file = Apiservers.manifest(program);
        var text = unlabelled(seen.text(file.path()));
        for (var flag : flags.entrySet()) {
            var name = flag.getKey();
            var before = text;
            text = flag.getValue()
                    .map(value -> withFlag(before, program, name, value))
                    .orElseGet(() -> withoutFlag(before, name))
                    .orElseThrow(() -> new UnknownRead(
                            seen.host(),
                            file,
                            UnknownRead.Why.UNANSWERED,
                            "the manifest's command is not a list with one argument per line: "
                                    + flag.getValue()
                                            .map(value -> "add --" + name + "=" + value)
                                            .orElse("remove --" + name)
                                    + " by hand"));
        }
        return script.defining("manifest_" + program, List.of("printf", "%s", text));
    }

    /** Without the label of an earlier restart, so that the text is the same when a script is run again. */
    private static String unlabelled(String manifest) {
        return manifest.replaceAll("(?m)^ *io\\.kha/restarted:.*\n", "");
    }

    /** A flag's entry in the command. YAML folds a long one into further lines, which are indented more. */
    private static Matcher entry(String manifest, String flag) {
        return Pattern.compile("(?m)^(( *)- )[\"']?--" + Pattern.quote(flag) + "=.*(\n\\2 +[^ #\n].*)*\n?")
                .matcher(manifest);
    }

    static Optional<String> withoutFlag(String manifest, String flag) {
        return Optional.of(entry(manifest, flag).replaceAll("")).filter(text -> !text.equals(manifest));
    }

    static Optional<String> withFlag(String manifest, String program, String flag, String value) {
        var text = unlabelled(manifest);
        var word = "--" + flag + "=" + value;
        var plain = word.matches("[!-~]*") && !word.endsWith(":");
        var line = "$1" + Matcher.quoteReplacement(plain ? word : new StringNode(word).toString());
        var old = entry(text, flag);
        var command = Pattern.compile("(?m)^( *- )[\"']?(\\S*/)?" + program + "[\"']?$")
                .matcher(text);
        return old.find()
                ? Optional.of(old.replaceAll(line + "\n"))
                : command.find() ? Optional.of(command.replaceFirst("$0\n" + line)) : Optional.empty();
    }

    @Override
    public List<String> units(Host host) {
        return Where.isNode(cluster, host) ? List.of(Names.KUBELET) : List.of();
    }

    @Override
    public List<Op> end() {
        return List.of(HostScript.of("end-control-plane", "stop", "kube-scheduler", MANAGER, "kube-apiserver")
                .with(cluster.etcd().isStacked() ? List.of("etcd") : List.of())
                .detached(Duration.ofMinutes(5), ApiLists.DISTURBED));
    }

    @Override
    public List<LeafFiles> certificates(Host host) {
        return List.of();
    }

    @Override
    public List<Op> rotateNode(NewKeys keys, Seen seen, Fleet fleet) {
        var ops = new ArrayList<Op>();
        if (keys.stage() == Rotation.ISSUE_NEW && keys.contains(Rotation.Key.CLUSTER_CA)) {
            ops.add(KubeletCertificates.client(seen.host(), fleet));
            if (seen.file(KubeletCertificates.PKI + "kubelet-server-current.pem")
                    .exists()) {
                ops.add(KubeletCertificates.server(seen.host(), fleet));
            }
            if (seen.get(ServingCertificate.FILE).exists()) {
                ops.add(ServingCertificate.issue(seen, fleet));
            }
        }
        ops.add(keys.script("rotate-kubelet", seen.host(), cluster)
                .awaiting(Awaiting.NODE)
                .detached(Duration.ofMinutes(10), keys.makes()));
        return ops;
    }

    @Override
    public boolean hasOtherKubelet(Seen seen, Fleet fleet) {
        return !newKubelet(seen, fleet).isEmpty();
    }

    @Override
    public List<Op> upgradeNode(Seen seen, Fleet fleet) {
        var ops = new ArrayList<Op>();
        if (!Roles.isMaster(seen) && hasOtherKubelet(seen, fleet)) {
            ops.addAll(withoutLostFlags(seen));
            ops.addAll(withInstanceConfig(seen, cluster));
            ops.addAll(upgrade(seen.host(), cluster, false, Map.of()));
        }
        ops.addAll(newKubelet(seen, fleet));
        ops.add(new Op.Unit(Names.KUBELET, Op.Unit.Action.RELOAD));
        ops.add(
                Roles.isMaster(seen)
                        ? restartKubelet(seen.host())
                        : new Op.Unit(Names.KUBELET, Op.Unit.Action.RESTART));
        return ops;
    }

    /** Only the kubeadm of the release in which the kubelet loses one of kubeadm's flags removes it (kubernetes#135807). A worker may skip that release. */
    private List<Op> withoutLostFlags(Seen seen) {
        var path = "/var/lib/kubelet/kubeadm-flags.env";
        var lost =
                new AcceptedSettings(Release.of(cluster).previous().version()).removedFlags(Kubeadm.Component.KUBELET);
        var text = lost.isEmpty()
                ? ""
                : Settled.unlessPending(() -> seen.text(path)).orElse("");
        var kept = text.replaceAll(" ?--(" + String.join("|", lost) + ")=[^\\s\"]*", "");
        return kept.equals(text) ? List.of() : List.of(NeededOps.rewritten(seen, path, kept));
    }

    /** kubeadm needs this file or an annotation that its upgrade removes. A host that was reverted to a snapshot has neither. */
    public static List<Op> withInstanceConfig(Seen seen, Cluster cluster) {
        return Release.of(cluster).writesInstanceConfig()
                        && !seen.file(INSTANCE_CONFIG).exists()
                ? List.of(instanceConfig(cluster))
                : List.of();
    }

    public static Op instanceConfig(Cluster cluster) {
        var text =
                "containerRuntimeEndpoint: \"" + Runtimes.criSocket(cluster.runtime(), cluster.kubernetes()) + "\"\n";
        return NeededOps.written(INSTANCE_CONFIG, HardenedFiles.mode(cluster), Content.of(text));
    }

    /** The operations that replace the kubelet of a node; none if the node has the wanted one, or is held. */
    public static List<Op> newKubelet(Seen seen, Fleet fleet) {
        if (!Roles.isNode(seen) || fleet.cluster().holdsVersion(seen.host())) {
            return List.of();
        }
        return Artifacts.packages(fleet.cluster())
                .map(apt -> KubernetesPackages.kubelet(seen, fleet.cluster(), apt))
                .orElseGet(() -> KubernetesFiles.kubelet(seen, fleet));
    }

    /** Runs {@code kubeadm upgrade}: {@code apply} on the first master, and {@code node} on all other nodes. */
    public static List<Op> upgrade(Host node, Cluster cluster, boolean first, Map<Read<?>, Object> makes) {
        var version = "v" + cluster.kubernetes();
        var argv = new ArrayList<>(first ? List.of("apply", version, "--yes") : List.of("node"));
        var patches = Patches.folder(cluster).filter(_ -> cluster.masters().contains(node));
        var document = KubeadmTimeouts.upgrade(cluster, patches);
        // Renewal is not the default of 1.15 and 1.16, and its flag does not go with a document.
        argv.add(document.isPresent() ? "--config=" + KubeadmTimeouts.UPGRADE : "--certificate-renewal=true");
        var ignored = new TreeSet<>(cluster.kubeadm().ignorePreflight());
        var skipsAddons = Release.of(cluster).upgradeSkipsAddons();
        if (skipsAddons) {
            argv.add("--skip-phases=addon"); // a later step upgrades them
        }
        if (first && !ignored.contains("all")) {
            if (skipsAddons) { // whether kubeadm could rewrite the Corefile
                ignored.addAll(List.of("CoreDNSMigration", "CoreDNSUnsupportedPlugins"));
            }
            ignored.add("CreateJob"); // gives a pod 15 seconds, on a worker that may be busy or missing
        }
        if (first || Release.of(cluster).nodeUpgradeHasPreflight()) {
            argv.addAll(Release.of(cluster).preflight(ignored));
        }
        patches.filter(_ -> document.isEmpty()).ifPresent(folder -> argv.add("--patches=" + folder));
        // kubeadm has to stay: it puts the earlier manifests back, and a stacked etcd's data.
        var script = HostScript.of("upgrade", version, "kubeadm", "upgrade")
                .awaiting(Awaiting.KUBEADM.toTheEnd())
                .with(argv)
                .using(cluster.masters().contains(node) ? "master=" + Words.quote(List.of(node.name())) + "\n" : "");
        if (cluster.etcd().isStacked() && cluster.masters().contains(node)) {
            script = QuorumWait.in(script, node, cluster)
                    .defining("etcd_size", List.of("du", "-sb", EtcdFolder.path(cluster)))
                    .using(cluster.masters().size() > 1 ? "other_masters=yes\n" : "");
        }
        var run = Advice.IGNORE_PREFLIGHT.on(script.detached(KubeadmTimeouts.limit(cluster, 4), makes));
        return document.map(
                        text -> List.<Op>of(NeededOps.written(KubeadmTimeouts.UPGRADE, "0600", Content.of(text)), run))
                .orElse(List.of(run));
    }
}
