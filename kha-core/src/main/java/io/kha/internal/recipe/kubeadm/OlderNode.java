package io.kha.internal.recipe.kubeadm;

import io.kha.internal.pki.Issuer;
import io.kha.internal.pki.Leaf;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.endpoint.EndpointReached;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.step.Cells.Cell;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.util.List;

/**
 * Makes a host a worker before 1.12, where {@code kubeadm join} needs a token and takes the address of the first master. The kubelet gets
 * its kubeconfig from kha instead, with a certificate of its own and the cluster's endpoint.
 */
final class OlderNode {
    private OlderNode() {}

    /** The operations, without the marker file. */
    static List<Op> ops(Seen seen, Fleet fleet, KubeadmRun run) {
        var cluster = fleet.cluster();
        var ca = CaFiles.CLUSTER.cell(fleet);
        var name = "system:node:" + seen.host().name();
        var request =
                LeafRequest.client(name, "system:nodes").validity(cluster.pki().leafValidity());
        var leaf = new Cell<Leaf>(
                "kubelet@" + seen.host(),
                "a new certificate",
                making -> new Issuer(making.random(), making::rsa).leaf(making.value(ca), request, making.now()));
        var kubeconfig = new Cell<Content>(
                "kubelet/kubeconfig@" + seen.host(),
                "a new certificate",
                making -> Content.of(Kubeconfig.withClient(
                        cluster.name(),
                        "https://" + cluster.endpoint().hostPort(),
                        making.value(ca).certificate(),
                        name,
                        making.value(leaf))));
        return List.of(
                EndpointReached.await(cluster),
                NeededOps.written(
                        CaFiles.CLUSTER.certificate(),
                        "0644",
                        fleet.cells().content(ca, a -> Content.of(a.certificate()))),
                NeededOps.written(Roles.KUBELET.path(), "0600", fleet.cells().content(kubeconfig, content -> content)),
                NeededOps.written(run.config(), "0600", Content.of(KubeadmDocuments.join(cluster, seen.host(), ""))),
                new Op.Unit(Names.KUBELET, Op.Unit.Action.RESTART));
    }
}
