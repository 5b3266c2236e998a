package io.kha.internal.recipe.runtime;

import io.kha.Cluster;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Engine;
import io.kha.transport.Read;
import java.util.Optional;
import java.util.regex.Pattern;

/** Refuses a host whose container runtime the kubelet cannot use in its version or configuration. */
public final class RuntimeCheck {
    public static final Read.Command CONTAINERD = Read.command("containerd", "config", "dump");
    static final Read.Command DOCKER_OLDEST =
            Read.command("docker", "version", "--format", "{{.Server.MinAPIVersion}}");

    /** The minor version of Docker's API that dockershim uses at least. dockershim does not negotiate. */
    private static final int DOCKERSHIM = 41;

    private static final String PLUGINS = "/opt/cni/bin"; // the folder of all CNI plugins, from kha and from networks
    private static final Pattern LOOKED_IN = Pattern.compile("(?m)^\\s*bin_dirs?\\s*=\\s*(.*/cni.*)$");
    private static final Pattern DISABLED = Pattern.compile("(?m)^\\s*disabled_plugins\\s*=\\s*\\[([^]]*)]");
    private static final Pattern CRI =
            Pattern.compile("[\"'](io\\.containerd\\.(grpc\\.v1\\.)?)?cri(\\.v1\\.\\w+)?[\"']");
    private static final Pattern VERSION_3_OR_LATER = Pattern.compile("(?m)^version\\s*=\\s*([3-9]|\\d{2})");
    private static final Pattern SANDBOX = Pattern.compile("(?m)^\\s*sandbox(?:_image)?\\s*=\\s*[\"']([^\"'\\s]+)");
    private static final Pattern API = Pattern.compile("1\\.(\\d{1,4})");

    /** Why a runtime does not suit its node. Downloads ask this too, before there is a fleet to report to. */
    public record Unfit(String what, Remedies remedies) {
        public Decision.Refused refusal(Seen seen, Fleet fleet) {
            return Reported.refused(fleet, seen.host().name(), what, remedies);
        }
    }

    private RuntimeCheck() {}

    static Optional<Unfit> refusal(Seen seen, Fleet fleet) {
        if (!Where.isNode(fleet.cluster(), seen.host())) {
            return Optional.empty(); // no kubelet runs there
        }
        if (fleet.cluster().runtime().engine() == Engine.DOCKER) {
            return docker(seen);
        }
        if (Pending.moveToContainerd(seen, fleet.cluster())) {
            return version(seen, fleet.cluster()); // the node gets kha's configuration
        }
        return seen.get(Roles.KUBELET).exists() // a node already works with its runtime's version
                ? ofNode(fleet.advisory().seen(seen.host())).or(() -> pluginFolder(seen))
                : disabled(seen).or(() -> version(seen, fleet.cluster())).or(() -> pluginFolder(seen));
    }

    /** The file counts, also while containerd still runs with an earlier one. */
    public static Optional<Unfit> ofNode(Seen seen) {
        var restore = byHand(seen, "restore the node's earlier file, or copy the file from a similar node");
        return disabled(seen, seen.text(ContainerdConfig.PATH))
                .map(it -> new Unfit(it.what, restore.or("or ", it.remedies)));
    }

    private static Optional<Unfit> docker(Seen seen) {
        var oldest = API.matcher(seen.get(DOCKER_OLDEST).out().strip());
        return oldest.matches() && Integer.parseInt(oldest.group(1)) > DOCKERSHIM
                ? Optional.of(new Unfit(
                        "Docker accepts only clients of API " + oldest.group()
                                + " and newer, but the kubelet uses an older one",
                        byHand(
                                        seen,
                                        "set \"min-api-version\": \"1.24\" in /etc/docker/daemon.json, restart Docker, and ")
                                .and(Remedy.RETRY)))
                : Optional.empty();
    }

    /** Refuses a containerd whose cri plugin is disabled, as in Docker's own package of containerd. */
    private static Optional<Unfit> disabled(Seen seen) {
        return disabled(seen, HostFiles.of(seen).getOrDefault(ContainerdConfig.PATH, ""));
    }

    private static Optional<Unfit> disabled(Seen seen, String file) {
        var said = seen.get(CONTAINERD);
        var inFile = DISABLED.matcher(file);
        var inAll = DISABLED.matcher(said.ok() ? said.out() : file);
        if (!inAll.find() || !CRI.matcher(inAll.group(1)).find()) {
            return Optional.empty();
        }
        var where = inFile.find()
                ? ContainerdConfig.PATH + ", line "
                        + (file.substring(0, file.indexOf("disabled", inFile.start())) + ".")
                                .lines()
                                .count()
                : "a file that " + ContainerdConfig.PATH + " imports";
        return Optional.of(new Unfit(
                "containerd's plugin cri is disabled (" + where + "), but the kubelet needs it",
                remedy(seen, "remove \"cri\" from disabled_plugins there")));
    }

    /**
     * Refuses a containerd whose CRI version does not fit the kubelet. containerd has v1 from 1.6 on and v1alpha2 up to 1.7; kubelets use
     * only v1 from 1.26 on, and only v1alpha2 up to 1.22.
     */
    public static Optional<Unfit> version(Seen seen, Cluster cluster) {
        return ContainerdNeed.isFromKha(seen, cluster)
                ? ContainerdNeed.refusal(seen, cluster)
                : tooOld(seen, cluster)
                        .or(() -> tooNew(seen, cluster, "containerd is 2.0 or later")
                                .filter(_ -> isVersion2(seen)));
    }

    /** Whether the containerd that the host has, or else that of its distribution, is too old for the kubelet. */
    public static boolean isTooOld(Seen seen, Cluster cluster) {
        return tooOld(seen, cluster).isPresent();
    }

    private static Optional<Unfit> tooOld(Seen seen, Cluster cluster) {
        var kubernetes = cluster.kubernetes();
        var dump = seen.get(CONTAINERD).out();
        var which = dump.isEmpty() ? "the distribution's containerd" : "containerd";
        if (kubernetes.atLeast(1, 26)
                && (dump.contains("io.containerd.grpc.v1.cri") && !dump.contains("enable_unprivileged_ports")
                        || dump.isEmpty() && Distribution.of(seen).isDebianUpTo(11))) {
            return Optional.of(new Unfit(
                    which + " is older than 1.6, the minimum for Kubernetes 1.26 and later",
                    byHand(
                                    seen,
                                    "install containerd 1.6 or later on the host, for example from the distribution's backports or docker.com, and ")
                            .and(Remedy.RETRY)));
        }
        return Optional.empty();
    }

    private static Optional<Unfit> tooNew(Seen seen, Cluster cluster, String what) {
        var remedies = byHand(seen, "install containerd 1.7 on the host, and ")
                .and(Remedy.RETRY)
                .or("or ", Remedy.VERSION.as("use Kubernetes 1.23 or later"));
        return Release.of(cluster).worksWithContainerd2()
                ? Optional.empty()
                : Optional.of(new Unfit(what + ", which kubelets up to 1.22 cannot use", remedies));
    }

    /** Refuses to install a containerd that the kubelet could not use. Docker's repository has version 2 as well. */
    static Optional<Unfit> tooNewToInstall(Seen seen, Cluster cluster, boolean fromDocker) {
        return Where.isNode(cluster, seen.host())
                        && (fromDocker || Distribution.of(seen).hasContainerd2())
                ? tooNew(seen, cluster, "the host's package manager would install containerd 2")
                : Optional.empty();
    }

    /**
     * Whether containerd is 2.0 or later, which shows in the dumped configuration: its format version is 3, or 4 from containerd 2.3 on,
     * whatever the file has.
     */
    static boolean isVersion2(Seen seen) {
        return VERSION_3_OR_LATER.matcher(seen.get(CONTAINERD).out()).find();
    }

    /**
     * The text with containerd's effective setting. From 2.0 on the dump can show a default although a file in an older format says
     * something else (containerd#11747), so then the file counts. So it does where containerd is still to be installed.
     */
    static String configured(Seen seen, Pattern what) {
        var file = seen.text(ContainerdConfig.PATH);
        return isAbsent(seen) || (isVersion2(seen) && what.matcher(file).find())
                ? file
                : seen.get(CONTAINERD).out();
    }

    static boolean isAbsent(Seen seen) {
        return seen.get(CONTAINERD).exit() == CommandAnswer.NO_PROGRAM;
    }

    /** A removed package leaves its configuration behind, and there is nothing to restart then. */
    private static Remedies remedy(Seen seen, String edit) {
        var delete = "containerd is not installed, so delete " + ContainerdConfig.PATH + ", and kha writes its own";
        return isAbsent(seen)
                ? byHand(seen, delete).or(byHand(seen, "or, to keep the file, " + edit + ". Then "), Remedy.RETRY)
                : byHand(seen, edit + ", run ")
                        .and(Remedies.command(seen.host(), "systemctl restart containerd"), ", and ", Remedy.RETRY);
    }

    static Remedies byHand(Seen seen, String words) {
        return Remedies.manual(words).on(seen.host());
    }

    /** Whether the host is to get a containerd, and keeps a configuration that leaves the sandbox's image to that one's default. */
    public static boolean getsDefaultSandbox(Seen seen, Cluster cluster) {
        return !SANDBOX.matcher(seen.text(ContainerdConfig.PATH)).find()
                && (isAbsent(seen) || ContainerdNeed.of(seen, cluster).contains(RuntimeProject.CONTAINERD));
    }

    /** The image with which containerd starts the sandbox of every pod; empty if neither containerd nor its configuration tells. */
    public static Optional<String> sandboxImage(Seen seen) {
        return sandboxImage(configured(seen, SANDBOX));
    }

    /** The same in the text of a configuration. */
    public static Optional<String> sandboxImage(String configuration) {
        return SANDBOX.matcher(configuration).results().findFirst().map(found -> found.group(1));
    }

    /** Whether the program docker has its own package, as in Debian from 13 on. */
    static boolean dockerIsSeparate(Seen seen) {
        return Distribution.of(seen).isDebianItself() && !Distribution.of(seen).isDebianUpTo(12);
    }

    /** Refuses a containerd that looks for CNI plugins in another folder. With Docker the kubelet finds them. */
    public static Optional<Unfit> pluginFolder(Seen seen) {
        var all = LOOKED_IN
                .matcher(configured(seen, LOOKED_IN))
                .results()
                .map(m -> m.group(1).strip())
                .toList();
        return all.isEmpty() || all.stream().anyMatch(l -> l.contains(PLUGINS))
                ? Optional.empty()
                : Optional.of(new Unfit(
                        "containerd looks for CNI plugins only in " + String.join(", ", all) + ", but they are in "
                                + PLUGINS + ", so no pod would start",
                        remedy(
                                seen,
                                "set bin_dir = \"" + PLUGINS + "\" in the cni section of the CRI plugin in "
                                        + ContainerdConfig.PATH
                                        + " (Debian's file has another directory). From containerd 2.1 on, set bin_dirs = [\""
                                        + PLUGINS + "\"] instead")));
    }
}
