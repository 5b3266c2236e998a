package io.kha.internal.recipe.certificates;

import io.kha.Cluster;
import io.kha.Diagnostic.Severity;
import io.kha.Host;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.pki.BadPemException;
import io.kha.internal.pki.Lifetimes;
import io.kha.internal.pki.Lifetimes.Lifetime;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.binaries.UnitCertificates;
import io.kha.internal.recipe.kubeadm.KubeadmRun;
import io.kha.internal.recipe.pki.CaExpiry;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.pki.OutsideAuthority;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Finding.Rank;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.transport.Read;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that no certificate of masters, etcd members and kubelets has expired or will expire soon. */
public final class CertificatesCheck extends NamedCheck implements ClassifyingCheck {
    static final String ID = "pki/ends";

    /** The time before the end of a certificate at which a warning begins. */
    static final Duration SOON = Duration.ofDays(30);

    /** For certificates that are valid for less than 300 days, the warning begins with the last tenth of that time. */
    static final int PART = 10;

    /** A certificate with less time left is an error, unless its lifetime is so short that not even the warning has begun. */
    private static final Duration URGENT = Duration.ofDays(7);

    private static final Remedies APPLY = Remedy.APPLY.as("apply a plan");
    private static final String KUBERNETES = "/etc/kubernetes/";
    private static final String ETCD_CLIENT = PkiFiles.ETCD_CLIENT + PkiFiles.CERTIFICATE;
    private static final String KUBELET = "/var/lib/kubelet/pki/kubelet-client-current.pem";
    private static final String KUBELET_CONF = Roles.KUBELET.path();
    private static final Set<String> AUTHORITIES =
            Set.of(CaFiles.CLUSTER.certificate(), CaFiles.FRONT_PROXY.certificate(), CaFiles.ETCD.certificate());
    private static final List<String> MEMBER = List.of(
            CaFiles.ETCD.certificate(),
            PkiFiles.ETCD_SERVER + PkiFiles.CERTIFICATE,
            PkiFiles.ETCD_PEER + PkiFiles.CERTIFICATE);
    private static final List<String> MASTER = List.of(
            CaFiles.CLUSTER.certificate(),
            CaFiles.FRONT_PROXY.certificate(),
            CaFiles.ETCD.certificate(),
            ETCD_CLIENT,
            PkiFiles.FOLDER + "apiserver.crt",
            PkiFiles.FOLDER + "apiserver-kubelet-client.crt",
            PkiFiles.FOLDER + "front-proxy-client.crt",
            Roles.ADMIN.path(),
            Roles.SUPER_ADMIN.path(),
            KUBERNETES + "controller-manager.conf",
            KUBERNETES + "scheduler.conf");

    public CertificatesCheck() {
        super(ID, Cluster::hosts, scope -> Lists.concat(readsOf(scope), StaleProcesses.reads(scope)));
    }

    /** The paths of the files with certificates on a host. */
    public static Set<String> paths(Host host, Cluster cluster) {
        var paths = new LinkedHashSet<String>();
        if (cluster.binaries().isPresent()) {
            UnitCertificates.authorities(host, cluster).forEach(ca -> paths.add(ca.certificate()));
            UnitCertificates.all(host, cluster).forEach(leaf -> paths.add(leaf.certificate()));
            return paths;
        }
        boolean master = cluster.masters().contains(host);
        if (master) {
            paths.addAll(MASTER);
            cluster.etcd().existing().ifPresent(etcd -> {
                paths.removeIf(CertificatesCheck::isEtcds);
                paths.addAll(List.of(etcd.caFile(), etcd.certFile()));
            });
        }
        if (cluster.etcdMembers().contains(host)) {
            paths.addAll(MEMBER);
        }
        if (master || cluster.workers().contains(host)) {
            paths.add(KUBELET_CONF);
            paths.add(KUBELET);
            if (KubeletServing.isOn(cluster)) {
                paths.add(KubeletServing.FILE);
            }
        }
        return paths;
    }

    public static List<Read<?>> readsOf(Scope scope) {
        return paths(scope.host(), scope.cluster()).stream()
                .<Read<?>>map(Read.Certificates::new)
                .toList();
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        var findings = new ArrayList<Finding>();
        var ending = CaExpiry.of(fleet, life -> endsSoon(life, fleet));
        var following = new ArrayList<Finding>();
        for (var host : fleet.answering(fleet.cluster().hosts())) {
            stale(host, fleet).ifPresent(findings::add);
            var found = new ArrayList<Finding>();
            for (var path : paths(host, fleet.cluster())) {
                var pem = fleet.seen(host).get(new Read.Certificates(path));
                if (!pem.isEmpty()) {
                    boolean follows = ending.filter(it -> it.hasPassed() || it.limits(pem))
                            .isPresent();
                    find(host, path, pem, fleet).ifPresent(follows ? following::add : found::add);
                }
            }
            Lists.grouped(
                            found,
                            it -> List.of(
                                    it.diagnostic().severity(), it.diagnostic().remedy()))
                    .values()
                    .forEach(alike -> findings.addAll(merged(alike)));
        }
        ending.ifPresent(it -> findings.addFirst(ofAuthorities(it, following, fleet)));
        return findings;
    }

    /** One finding for the CAs, which takes in those of the certificates that only a longer-lasting CA can help. */
    private static Finding ofAuthorities(CaExpiry cas, List<Finding> following, Fleet fleet) {
        var what = cas.what().as(severity(cas.end(), fleet), "").withCheck(ID);
        var hosts =
                following.stream().map(it -> it.diagnostic().host()).distinct().toList();
        var finding = new Finding(
                        cas.remedy().to(what, fleet.cluster().wording()), cas.hasPassed() ? Kind.EXPIRED_CA : Kind.NONE)
                .on(hosts)
                .explaining(following.size(), "");
        return cas.hasPassed() ? finding.root(Rank.CERTIFICATE) : finding;
    }

    private static Severity severity(Instant end, Fleet fleet) {
        return end.isAfter(fleet.now().plus(URGENT)) ? Severity.WARNING : Severity.ERROR;
    }

    /** Whether a certificate has expired, or is close enough to it for a warning. */
    public static boolean endsSoon(Lifetime life, Fleet fleet) {
        return !life.end().isAfter(fleet.now().plus(soon(life)));
    }

    /** One finding for a host's certificates with the same remedy. {@link ExpiredCertificates} merges its own across hosts. */
    private static List<Finding> merged(List<Finding> alike) {
        var first = alike.getFirst();
        if (alike.size() == 1 || first.is(Kind.EXPIRED)) {
            return alike;
        }
        var details = alike.stream().map(it -> it.diagnostic().what()).toList();
        return List.of(first.map(it -> it.withText(alike.size() + " certificates need to be replaced", details)));
    }

    private Optional<Finding> stale(Host host, Fleet fleet) {
        var stale = StaleProcesses.of(fleet.seen(host));
        var severity = stale.rejected().isEmpty() ? Severity.WARNING : Severity.ERROR;
        var remedy = Remedies.of("to restart the control plane, ", Remedy.RENEW.run());
        return stale.what()
                .map(what -> new Finding(Reported.finding(fleet, severity, ID, host.name(), what, remedy))
                        .root(Rank.CERTIFICATE));
    }

    private Optional<Finding> find(Host host, String path, String pem, Fleet fleet) {
        Lifetime life;
        try {
            life = Lifetimes.first(pem);
        } catch (BadPemException e) {
            return Optional.of(new Finding(
                    warning(
                            host.name(),
                            "the certificate in " + path + " cannot be read: " + e.getMessage(),
                            "check the file on the host"),
                    Kind.SYMPTOM));
        }
        if (!endsSoon(life, fleet)) {
            return Optional.empty();
        }
        var ended = !life.end().isAfter(fleet.now());
        var renewed = ended && isRenewedByApply(path, fleet.cluster());
        return Optional.of(new Finding(
                Reported.finding(
                        fleet,
                        severity(life.end(), fleet),
                        id(),
                        host.name(),
                        "the certificate in " + path + (ended ? " expired at " : " expires at ") + life.end(),
                        renewed
                                ? renewal(fleet.cluster())
                                        .and(
                                                ". kha renews expired certificates over SSH, and needs no running API for that")
                                : remedy(host, path, fleet)
                                        .and(
                                                isEtcds(path)
                                                                && !fleet.cluster().etcdMembers().stream()
                                                                        .allMatch(fleet::answers)
                                                        ? ". While kha cannot access an etcd member, an apply postpones the renewal as long as it can"
                                                        : "")),
                renewed ? Kind.EXPIRED : Kind.NONE));
    }

    static Remedies renewal(Cluster cluster) {
        return cluster.binaries().isPresent() || Release.of(cluster).isMaintained() ? Remedy.RENEW.run() : APPLY;
    }

    private static Duration soon(Lifetime life) {
        var part = life.length().dividedBy(PART);
        return part.compareTo(SOON) < 0 ? part : SOON;
    }

    /** Whether an apply replaces the certificate after it has expired. */
    private static boolean isRenewedByApply(String path, Cluster cluster) {
        return !AUTHORITIES.contains(path)
                && !isExisting(path, cluster)
                && !OutsideAuthority.outside(cluster)
                && (cluster.binaries().isPresent()
                        || isEtcds(path)
                        || Release.of(cluster).isMaintained());
    }

    private static boolean isExisting(String path, Cluster cluster) {
        return cluster.etcd()
                .existing()
                .filter(etcd -> path.equals(etcd.caFile()) || path.equals(etcd.certFile()))
                .isPresent();
    }

    private static boolean isEtcds(String path) {
        return path.startsWith(PkiFiles.ETCD_FOLDER + "/") || path.equals(ETCD_CLIENT);
    }

    private static Remedies remedy(Host host, String path, Fleet fleet) {
        var cluster = fleet.cluster();
        if (isExisting(path, cluster)) {
            return Remedies.of(
                    "get new credentials from etcd's owner, give them to ", Remedy.EXISTING_ETCD, ", and ", APPLY);
        }
        if (AUTHORITIES.contains(path)) {
            return CaExpiry.rotation(
                    Stream.of(CaFiles.values())
                            .filter(ca -> ca.certificate().equals(path))
                            .toList(),
                    fleet);
        }
        if (OutsideAuthority.outside(cluster)) {
            return Remedies.manual(OutsideAuthority.REMEDY).and(". Then ", APPLY);
        }
        if (cluster.binaries().isPresent()
                || isEtcds(path)
                || path.equals(KubeletServing.FILE)
                || (MASTER.contains(path) && Release.of(cluster).isMaintained())) {
            return renewal(cluster)
                    .and(". kha renews the certificate when less than "
                            + cluster.pki().renewBefore().toDays() + " days are left");
        }
        var file = path.substring(path.lastIndexOf('/') + 1);
        var renew = Release.of(cluster).renewCertificate();
        if (renew.isEmpty()) {
            return cluster.masters().contains(host)
                    ? Remedies.of(
                            Remedies.manual(
                                    "on the host remove this file" + (file.endsWith(".crt") ? " and its key" : "")),
                            ", run ",
                            Remedies.command(host, String.join(" ", KubeadmRun.INIT.again(cluster))),
                            Remedies.manual(", which makes a new one" + restart(file)),
                            ". Then ",
                            APPLY)
                    : Remedies.manual("remove this file on the host and ")
                            .and(APPLY, ": the host joins with a new certificate");
        }
        if (path.equals(KUBELET) || path.equals(KUBELET_CONF)) {
            return Remedies.of("read in ", Remedies.inspect(host, "journalctl -u kubelet"))
                    .and(" on the host why the kubelet does not renew it")
                    .orAfter(
                            ". ",
                            "If the certificate has expired, ",
                            Release.of(cluster).isMaintained()
                                    ? APPLY.and(". kha gives the kubelet a new one")
                                    : "make a new " + KUBELET_CONF
                                            + " on a master with `kubeadm alpha kubeconfig user --org system:nodes --client-name system:node:"
                                            + host.name() + "`, copy it to the host and restart the kubelet");
        }
        var command = Remedies.command(host, renew + " " + file.replaceAll("\\.crt$", ""));
        return Remedies.of(
                "run ",
                command,
                " on the host",
                Remedies.manual(restart(file)).when(!restart(file).isEmpty()));
    }

    /** The restart that makes a component read its new certificate. */
    private static String restart(String file) {
        var pod = switch (file) {
            case "controller-manager.conf" -> "kube-controller-manager";
            case "scheduler.conf" -> "kube-scheduler";
            case "admin.conf" -> "";
            default -> "kube-apiserver";
        };
        return pod.isEmpty()
                ? ""
                : ", then restart the static pod: move /etc/kubernetes/manifests/" + pod
                        + ".yaml away for 20 seconds and back";
    }
}
