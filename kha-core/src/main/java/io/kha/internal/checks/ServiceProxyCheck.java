package io.kha.internal.checks;

import io.kha.Chart;
import io.kha.Cni;
import io.kha.internal.model.Draft;
import io.kha.internal.model.EndpointPlaced;
import io.kha.internal.model.NetworkAddons;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.userfiles.ReadErrors;
import io.kha.internal.util.Lists;

/** Checks that a cluster without kube-proxy has a network that can replace it. */
final class ServiceProxyCheck implements Check {
    private static final String WHERE = "serviceProxy";

    @Override
    public void check(Draft draft, Findings findings) {
        var network = draft.network();
        if (draft.serviceProxy().isKubeProxy()) {
            return;
        }
        if (network != null && network.kind() != Cni.Kind.NONE) {
            findings.error(
                    WHERE,
                    (network.kind() == Cni.Kind.BRIDGE ? "the bridge network" : "flannel")
                            + " does not replace kube-proxy, so no Service would answer",
                    Remedies.either(
                            KeyEdits.remove("serviceProxy"),
                            "use a network that does, such as Cilium: " + findings.syntax(Remedy.NETWORK_CILIUM)));
        }
        if (!draft.kubeadm().kubeProxy().isEmpty()) {
            findings.error(
                    "kubeadm.kubeProxy",
                    "the cluster has no kube-proxy to apply these fields to",
                    Remedies.either(KeyEdits.remove("the fields"), KeyEdits.remove("serviceProxy", WHERE)));
        }
        if (draft.binaries() == null && VersionCheck.lacks(draft, Release::worksWithoutKubeProxy)) {
            findings.error(
                    WHERE,
                    "kubeadm before 1.19 installs kube-proxy at every upgrade",
                    Remedies.either("use Kubernetes 1.19 or later", KeyEdits.remove("serviceProxy")));
        }
        if (network != null
                && ReadErrors.of(network).isEmpty()
                && isOfManifests(network)
                && !NetworkAddons.texts(network).contains(EndpointPlaced.HOST)) {
            findings.warning(
                    "network." + network.name(),
                    "the manifest has no placeholder for the API endpoint, and without kube-proxy the CNI plugin cannot reach the API through its Service",
                    "write \"" + EndpointPlaced.HOST + "\" and \"" + EndpointPlaced.PORT
                            + "\" where the manifest names the API, for Cilium as k8sServiceHost and k8sServicePort");
        }
    }

    /** Whether manifests are all that a network has, so that they have to name each setting. */
    static boolean isOfManifests(Cni network) {
        return !NetworkAddons.texts(network).isEmpty()
                && Lists.only(Chart.class, network.addons()).isEmpty();
    }
}
