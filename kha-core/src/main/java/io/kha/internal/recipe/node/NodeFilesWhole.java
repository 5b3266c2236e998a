package io.kha.internal.recipe.node;

import io.kha.Cluster;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.render.Templates;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import io.kha.transport.RunState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Clears away what a power cut has left of files that kubeadm and the kubelet had not flushed: both use what they find, and fail on it. Only
 * what they make again is removed. A file that kubeadm was changing comes back from the copy of the script's {@code guarded}.
 */
public final class NodeFilesWhole extends FixedReadsStep implements MaintenanceStep {
    /** Its time includes the script's wait after a boot. */
    public static final Read.Command FILES =
            new Read.Command(List.of("bash", "-c", Templates.text("node-files"), "node-files"), Duration.ofSeconds(40));

    private static final Read.Run INIT = new Read.Run(Names.INIT_RUN);
    private static final Read.Run JOIN = new Read.Run(Names.JOIN_RUN);
    private static final Read.Run UPGRADE = new Read.Run("upgrade");
    private static final String KUBELET = "/var/lib/kubelet/";
    private static final String CLIENT = KUBELET + "pki/kubelet-client-current.pem";
    private static final String BOOTSTRAP = "/etc/kubernetes/bootstrap-kubelet.conf";
    private static final String AUTHORITY = PkiFiles.CLUSTER_CA + PkiFiles.CERTIFICATE;

    /** What the kubelet and the plugins of the network make when it is missing. */
    private static final Predicate<String> OF_KUBELET = Pattern.compile(
                    "/var/lib/(cni/.*|kubelet/(.*_state|device-plugins/.*|pki/kubelet(\\.crt|\\.key|-server-current\\.pem)))")
            .asMatchPredicate();

    private static final Predicate<String> OF_CONTROL_PLANE = Pattern.compile(
                    "/etc/kubernetes/((admin|super-admin|controller-manager|scheduler)\\.conf"
                            + "|manifests/(kube-(apiserver|controller-manager|scheduler)|etcd)\\.yaml)")
            .asMatchPredicate();

    private record Found(Set<String> whole, Set<String> damaged) {
        static Found on(Seen seen) {
            var found = new Found(new TreeSet<>(), new TreeSet<>());
            seen.get(FILES)
                    .out()
                    .lines()
                    .map(line -> line.split(" ", 2))
                    .filter(words -> words.length == 2 && !words[0].equals("copy"))
                    .forEach(words -> (words[0].equals("whole") ? found.whole : found.damaged).add(words[1]));
            return found;
        }

        boolean has(String path) {
            return whole.contains(path) || damaged.contains(path);
        }

        /** Leaves out the files that only go with a damaged one. Where none is damaged, the fault is a missing one. */
        List<String> culprits(List<String> paths) {
            var broken = paths.stream().filter(damaged::contains).toList();
            return broken.isEmpty() ? paths : broken;
        }

        /** A certificate and its key go together. The whole one is first, so that the next run finds the work that is left. */
        List<String> inPairs(Stream<String> paths) {
            var broken = paths.toList();
            var others = broken.stream()
                    .filter(path -> path.endsWith(".crt") || path.endsWith(".key"))
                    .map(path -> path.substring(0, path.length() - 3) + (path.endsWith(".crt") ? "key" : "crt"));
            return Stream.concat(others, broken.stream()).distinct().toList();
        }
    }

    public NodeFilesWhole() {
        super(
                StepId.NODE_FILES,
                "the files of kubeadm and the kubelet are complete",
                Lists.with(Roles.reads(), FILES, INIT, JOIN, UPGRADE));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var found = Found.on(seen);
        var ops = new ArrayList<Op>();
        var removed = new LinkedHashSet<String>();
        var restored = Roles.isNode(seen) ? toPutBack(seen, found) : List.<String>of();
        if (!restored.isEmpty()) {
            ops.add(putBack(seen, fleet, restored));
        } else if (!Roles.isNode(seen) && wasCutOff(seen)) {
            var start = ofKubeletsStart(seen, fleet.cluster(), found);
            if (!start.isEmpty()) {
                ops.add(new Op.Unit(Names.KUBELET, Op.Unit.Action.STOP)); // it would write its kubeconfig again
            }
            removed.addAll(start);
            found.damaged.stream().filter(OF_CONTROL_PLANE).forEach(removed::add);
            removed.addAll(found.inPairs(brokenLeaves(fleet.cluster(), found)));
        }
        removed.addAll(found.inPairs(found.damaged.stream().filter(OF_KUBELET)));
        removed.forEach(path -> ops.add(new Op.Remove(path)));
        var files = found.culprits(Lists.concat(restored, removed));
        return Decision.of("files are half written, as after a power cut: " + Lists.few(files), ops);
    }

    /** Whether kubeadm began to make the host a node, and neither runs nor has succeeded. */
    private static boolean wasCutOff(Seen seen) {
        var runs = List.of(seen.get(INIT), seen.get(JOIN));
        return runs.stream().noneMatch(run -> run.status() == RunState.Status.RUNNING)
                && runs.stream().anyMatch(run -> run.status() != RunState.Status.ABSENT && !run.succeeded());
    }

    /**
     * What has to go for kubeadm to start the kubelet anew; empty if the kubelet has all that it needs. The next join skips that start on a
     * host with the kubelet's kubeconfig, which the kubelet writes before it has its certificate.
     */
    private static List<String> ofKubeletsStart(Seen seen, Cluster cluster, Found found) {
        var credentials = List.of(BOOTSTRAP, Roles.KUBELET.path(), CLIENT);
        var needed = new ArrayList<>(List.of(KUBELET + "config.yaml", KUBELET + "kubeadm-flags.env"));
        if (Release.of(cluster).writesInstanceConfig()) {
            needed.add(KUBELET + "instance-config.yaml");
        }
        if (!cluster.masters().contains(seen.host()) && !found.has(PkiFiles.CLUSTER_CA + PkiFiles.KEY)) {
            needed.add(AUTHORITY); // a worker's copy, which kubeadm writes if there is none
        }
        var damaged = Lists.concat(credentials, needed).stream()
                .filter(found.damaged::contains)
                .toList();
        var lacking = seen.get(JOIN).status() != RunState.Status.ABSENT
                && found.has(Roles.KUBELET.path())
                && !(found.whole.containsAll(needed) && (found.has(CLIENT) || found.has(BOOTSTRAP)));
        return damaged.isEmpty() && !lacking ? List.of() : Lists.concat(credentials, damaged);
    }

    /** kubeadm takes no key without its certificate either. With an external etcd, the certificate for it is kha's. */
    private static Stream<String> brokenLeaves(Cluster cluster, Found found) {
        var names = "apiserver apiserver-kubelet-client front-proxy-client"
                + (cluster.etcd().isStacked()
                        ? " apiserver-etcd-client etcd/server etcd/peer etcd/healthcheck-client"
                        : "");
        return Stream.of(names.split(" ", -1))
                .map(name ->
                        List.of(PkiFiles.FOLDER + name + PkiFiles.CERTIFICATE, PkiFiles.FOLDER + name + PkiFiles.KEY))
                .filter(pair -> pair.stream().anyMatch(found::has))
                .flatMap(List::stream)
                .filter(path -> !found.whole.contains(path));
    }

    private static List<String> toPutBack(Seen seen, Found found) {
        var lost = found.whole.stream()
                .filter(path -> path.startsWith(Notes.BEFORE_KUBEADM))
                .map(path -> path.substring(Notes.BEFORE_KUBEADM.length()))
                .filter(path -> found.damaged.contains(path) || !found.has(path) && wasBeingReplaced(seen, path));
        return found.inPairs(lost).stream()
                .filter(path -> found.whole.contains(Notes.BEFORE_KUBEADM + path))
                .toList();
    }

    /** Later steps are planned with the copies' contents. */
    private static Op putBack(Seen seen, Fleet fleet, List<String> paths) {
        // An API that answers has nothing new to tell afterwards, and the checks that follow need its answers.
        var makes = new HashMap<Read<?>, Object>(fleet.answers(Fleet.API) ? Map.of() : ApiLists.DISTURBED);
        var copies = paths.stream().flatMap(path -> answers(path).values().stream());
        LiveObjects.ask(copies.toList(), seen);
        paths.forEach(path -> answers(path).forEach((read, ofCopy) -> makes.put(read, seen.get(ofCopy))));
        return HostScript.of("put-back")
                .with(paths)
                .restarting(seen.host(), fleet.cluster())
                .attached(Duration.ofMinutes(5), makes);
    }

    /**
     * Whether a missing file can be one whose successor never came. The copy outlives a script that fails, and users may have removed a
     * file of their own since, or moved a manifest away to stop its pod. Only an upgrade moves manifests.
     */
    private static boolean wasBeingReplaced(Seen seen, String path) {
        return path.startsWith(PkiFiles.FOLDER)
                || path.startsWith(KUBELET)
                || OF_CONTROL_PLANE.test(path)
                        && !path.equals(Roles.SUPER_ADMIN.path())
                        && (path.endsWith(".conf") || seen.get(UPGRADE).status() == RunState.Status.LOST);
    }

    /** The reads that steps make of a file, each with the same read of its copy. */
    private static Map<Read<?>, Read<?>> answers(String path) {
        var copy = Notes.BEFORE_KUBEADM + path;
        var reads = new LinkedHashMap<Read<?>, Read<?>>(Map.of(Read.file(path), Read.file(copy)));
        if (path.endsWith(".crt") || path.endsWith(".conf")) {
            reads.put(new Read.Certificates(path), new Read.Certificates(copy));
        } else if (!path.endsWith(".key")) {
            reads.put(Read.text(path), Read.text(copy));
        }
        if (path.equals(Roles.ADMIN.path())) {
            reads.put(Roles.ADMIN, Read.secret(copy));
        }
        return reads;
    }
}
