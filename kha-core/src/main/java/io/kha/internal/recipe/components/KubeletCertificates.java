package io.kha.internal.recipe.components;

import io.kha.Host;
import io.kha.Secret;
import io.kha.internal.model.IpFamily;
import io.kha.internal.pki.Leaf;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.pki.Profile;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.step.Cells;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.util.List;

/** Certificates that kha signs for a kubelet of kubeadm, so that no API is needed and the CA's key does not come to the node. */
public final class KubeletCertificates {
    public static final String PKI = "/var/lib/kubelet/pki/";

    private KubeletCertificates() {}

    /** Writes a new client certificate beside the one in use. */
    public static Op client(Host node, Fleet fleet) {
        return issue("client", LeafRequest.client("system:node:" + node.name(), "system:nodes"), node, fleet);
    }

    /** Writes a new serving certificate beside the one in use. */
    public static Op server(Host node, Fleet fleet) {
        var names = Lists.with(IpFamily.addresses(fleet.cluster(), node), node.name());
        return issue("server", serving(node, names), node, fleet);
    }

    static LeafRequest serving(Host node, List<String> names) {
        return LeafRequest.host(Profile.SERVER, "system:node:" + node.name(), names)
                .in("system:nodes");
    }

    private static Op issue(String use, LeafRequest request, Host node, Fleet fleet) {
        return issue(use, PKI + "kubelet-" + use + "-kha.pem", request, node, fleet);
    }

    static Op issue(String use, String path, LeafRequest request, Host node, Fleet fleet) {
        var cell = new Cells.Cell<Leaf>(
                "kubelet-" + use + "@" + node,
                "a new certificate",
                making -> CaFiles.issuer(making, fleet.cluster())
                        .leaf(making.value(CaFiles.CLUSTER.cell(fleet)), request, making.now()));
        return NeededOps.written(
                path,
                "0600",
                fleet.cells()
                        .content(
                                cell,
                                leaf -> Content.of(Secret.of(
                                        leaf.certificate() + leaf.key().revealText()))));
    }
}
