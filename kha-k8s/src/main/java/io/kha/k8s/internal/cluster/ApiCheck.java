package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Diagnostic.Severity;
import io.kha.Host;
import io.kha.Wording;
import io.kha.internal.objects.UnexpectedAnswer;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NeedsControlPlane;
import io.kha.internal.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/** A check that asks the cluster's API. */
abstract class ApiCheck implements ClassifyingCheck, NeedsControlPlane {
    private final String id;
    private final Predicate<Cluster> applies;
    private final List<String> paths;

    ApiCheck(String id, String... paths) {
        this(id, _ -> true, paths);
    }

    /** @param applies whether a cluster has what the check looks at */
    ApiCheck(String id, Predicate<Cluster> applies, String... paths) {
        this.id = id;
        this.applies = applies;
        this.paths = List.of(paths);
    }

    @Override
    public final String id() {
        return id;
    }

    /** The paths it asks. Override this if they depend on the cluster. */
    List<String> paths(Cluster cluster) {
        return paths;
    }

    /** The findings, called when every answer is an object or its absence. */
    abstract void find(Seen api, Fleet fleet, Findings findings);

    /** Reads that are made of every master too. */
    List<Read<?>> ofMasters() {
        return List.of();
    }

    /** Reads that are made of every node too. */
    List<Read<?>> ofNodes(Cluster cluster) {
        return List.of();
    }

    @Override
    public final Collection<Host> hosts(Cluster cluster) {
        if (!applies.test(cluster)) {
            return List.of();
        }
        var hosts = new ArrayList<Host>(List.of(Fleet.API));
        if (!ofMasters().isEmpty()) {
            hosts.addAll(cluster.masters());
        }
        if (!ofNodes(cluster).isEmpty()) {
            hosts.addAll(NodesReady.nodes(cluster));
        }
        return List.copyOf(hosts);
    }

    @Override
    public final List<Read<?>> reads(Scope scope) {
        if (!scope.host().equals(Fleet.API)) {
            return ofMasters().isEmpty() ? ofNodes(scope.cluster()) : ofMasters();
        }
        return paths(scope.cluster()).stream().<Read<?>>map(Read.Api::new).toList();
    }

    @Override
    public final List<Finding> classified(Fleet fleet) {
        if (!applies.test(fleet.cluster())) {
            return List.of();
        }
        var findings = new Findings(id(), fleet.cluster().wording());
        try {
            find(fleet.seen(Fleet.API), fleet, findings);
        } catch (UnexpectedAnswer e) {
            // An apiserver outlives its etcd, and then answers with errors. It gives the same status for every path.
            var kind = e.status() == 429 || e.status() >= 500 ? Kind.NEEDS_QUORUM : Kind.UNREAD;
            findings.all.add(new Finding(
                    Diagnostic.finding(Severity.ERROR, id(), "", e.what(), e.remedy())
                            .withCode(ErrorCodes.ofStatus(e.status())),
                    kind,
                    "status " + e.status()));
        }
        return findings.all;
    }

    /** The findings of a check. */
    static final class Findings {
        private final String check;
        private final Wording wording;
        private final List<Finding> all = new ArrayList<>();

        private Findings(String check, Wording wording) {
            this.wording = wording;
            this.check = check;
        }

        void error(String host, String what, String remedy) {
            error(Kind.NONE, host, what, remedy);
        }

        void error(Kind kind, String host, String what, String remedy) {
            all.add(new Finding(Diagnostic.finding(Severity.ERROR, check, host, what, remedy), kind));
        }

        void error(String host, String what, Remedies remedies) {
            error(Kind.NONE, host, what, remedies);
        }

        void error(Kind kind, String host, String what, Remedies remedies) {
            all.add(new Finding(remedies.to(Diagnostic.finding(Severity.ERROR, check, host, what, ""), wording), kind));
        }

        void warning(String host, String what, Remedies remedies) {
            warning(Kind.NONE, host, what, remedies);
        }

        void warning(Kind kind, String host, String what, Remedies remedies) {
            all.add(new Finding(
                    remedies.to(Diagnostic.finding(Severity.WARNING, check, host, what, ""), wording), kind));
        }

        void warning(String host, String what, String remedy) {
            warning(Kind.NONE, host, what, remedy);
        }

        void warning(Kind kind, String host, String what, String remedy) {
            all.add(new Finding(Diagnostic.finding(Severity.WARNING, check, host, what, remedy), kind));
        }
    }

    /** How to install an add-on of kubeadm by hand. Without the stored configuration it would get kubeadm's default subnets, endpoint and images. */
    static Remedies installing(String addon, List<Host> masters) {
        var master = masters.stream().limit(1);
        var command = "kubectl -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}'"
                + " >stored.yaml && kubeadm init phase addon " + addon + " --config stored.yaml";
        return Remedies.of("on a master, run ", Remedies.command(master.toList(), command));
    }
}
