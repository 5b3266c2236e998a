package io.kha.internal.recipe.certificates;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.adoption.Documents;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Expiry;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.components.KubeletCertificates;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives a new certificate to a kubelet whose own has expired, as after a year without power. Such a kubelet does not start, and cannot ask
 * for another. kha signs the certificate itself, so no API is needed and the CA's key does not come to the node. The kubelet rotates it.
 */
public final class KubeletExpired extends FixedReadsStep implements MaintenanceStep, Unrepaired.Skipping {
    private static final String PKI = KubeletCertificates.PKI;
    private static final Unfinished UNFINISHED = new Unfinished("expired-kubelet");
    public static final List<Read.Certificates> CLIENT = List.of(
            new Read.Certificates(PKI + "kubelet-client-current.pem"), new Read.Certificates(Roles.KUBELET.path()));
    private static final Read.File CURRENT = Read.file(CLIENT.getFirst().path());
    private static final Read.Certificates SERVER = new Read.Certificates(PKI + "kubelet-server-current.pem");
    private static final Read.Certificates SELF_SIGNED = new Read.Certificates(PKI + "kubelet.crt");

    private static final Read.File CONFIG = Read.text(NodeFiles.KUBELET_PATH);

    /** The reads for {@link #hasExpired}. */
    public static final List<Read<?>> READS = List.copyOf(CLIENT);

    public static List<Host> nodes(Cluster cluster) {
        return KubeadmRenewed.masters(cluster).isEmpty() ? List.of() : Where.nodes(cluster);
    }

    /** Whether the API no longer accepts the kubelet's certificate. Also for nodes from binaries. */
    public static boolean hasExpired(Seen seen, Fleet fleet) {
        return Expiry.passed(CLIENT.stream(), seen, fleet).isPresent();
    }

    private final Unrepaired unrepaired;
    private final boolean renewal;

    public KubeletExpired() {
        this(Unrepaired.NONE, false);
    }

    private KubeletExpired(Unrepaired unrepaired, boolean renewal) {
        super(
                StepId.KUBELET_EXPIRED,
                "the kubelet's certificate has not expired",
                Lists.concat(Roles.reads(), READS, List.of(UNFINISHED.read(), CURRENT, SERVER, CONFIG)));
        this.unrepaired = unrepaired;
        this.renewal = renewal;
    }

    @Override
    public Step inRenewal(Unrepaired skipped) {
        return new KubeletExpired(skipped, true);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var reason = UNFINISHED.or(
                seen,
                Expiry.passed(CLIENT.stream(), seen, fleet).map(Expiry::reason).or(() -> damaged(seen)));
        if (reason.isEmpty() || !Roles.isNode(seen)) {
            return serving(seen, fleet);
        }
        if (unrepaired.stops(seen.host(), fleet)) {
            return Decision.satisfied();
        }
        var refusal = CaFiles.CLUSTER.silentOwner(fleet);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var ops = new ArrayList<>(List.of(NodeBack.AWAITED.begin(), KubeletCertificates.client(seen.host(), fleet)));
        var script = HostScript.of("renew-kubelet", "client");
        if (Expiry.passed(Stream.of(SERVER), seen, fleet).isPresent() || lacksServing(seen, fleet)) {
            ops.add(KubeletCertificates.server(seen.host(), fleet));
            script = script.with(List.of("server"));
        }
        if (Expiry.passed(Stream.of(SELF_SIGNED), seen, fleet).isPresent() && isKubeletsOwn(seen.get(SELF_SIGNED))) {
            // The kubelet makes a new pair when it starts. The certificate goes last, so the next run finishes a cut
            // removal.
            ops.add(new Op.Remove(PKI + "kubelet.key"));
            ops.add(new Op.Remove(SELF_SIGNED.path()));
        }
        ops.add(script.restarting(seen.host(), fleet.cluster())
                .attached(Duration.ofMinutes(3), ApiLists.disturbedAnd(CLIENT)));
        return Decision.change(reason.get(), UNFINISHED.around(ops));
    }

    /**
     * Signs the serving certificate of a kubelet that would request it, because Kubernetes approves no such request. A kubelet reads the
     * file only when it starts. So an apply signs it for a node that is new or about to get the setting, and a renewal for the others.
     */
    private Decision serving(Seen seen, Fleet fleet) {
        if (!lacksServing(seen, fleet) || unrepaired.stops(seen.host(), fleet)) {
            return Decision.satisfied();
        }
        boolean requests = Roles.isNode(seen)
                && Documents.first(seen.text(CONFIG.path()))
                        .path("serverTLSBootstrap")
                        .asBoolean(false);
        if (requests != renewal) {
            return Decision.satisfied();
        }
        var written = KubeletCertificates.server(seen.host(), fleet);
        var makes = Map.<Read<?>, Object>of(SERVER, Op.Unsettled.UNSETTLED);
        var link = renewal
                ? HostScript.of("renew-kubelet", "server")
                        .restarting(seen.host(), fleet.cluster())
                        .attached(Duration.ofMinutes(3), makes)
                : NeededOps.command(
                        List.of("ln", "-sfn", PKI + "kubelet-server-kha.pem", SERVER.path()),
                        Duration.ofSeconds(20),
                        makes);
        return CaFiles.CLUSTER
                .silentOwner(fleet)
                .orElseGet(() ->
                        Decision.change("no CSR for the kubelet's serving certificate was approved", written, link));
    }

    /** A kubelet asks for the next certificate before nine tenths of the lifetime are over, so one with an approver never gets this far. */
    private static boolean lacksServing(Seen seen, Fleet fleet) {
        return KubeletServing.isRequested(fleet.cluster(), seen.host())
                && CertificateText.readable(seen.get(SERVER)).stream().limit(1).allMatch(it -> {
                    var end = it.getNotAfter().toInstant();
                    var last =
                            Duration.between(it.getNotBefore().toInstant(), end).dividedBy(12);
                    return end.minus(last).isBefore(fleet.now());
                });
    }

    /** The kubelet does not flush a certificate that it has rotated. */
    private static Optional<String> damaged(Seen seen) {
        return Settled.get(seen, CLIENT.getFirst())
                .filter(pem -> seen.get(CURRENT).exists() && Expiry.of(pem).isEmpty())
                .map(_ -> "the kubelet's certificate is half written, as after a power cut");
    }

    /** A kubelet signs its serving certificate with a CA that it names HOST-ca@TIME. */
    private static boolean isKubeletsOwn(String pem) {
        return CertificateText.read(pem)
                .getFirst()
                .getIssuerX500Principal()
                .getName()
                .contains("-ca@");
    }
}
