package io.kha.step;

import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.Manifests;
import io.kha.Secret;
import io.kha.internal.model.EndpointPlaced;
import io.kha.internal.model.NetworkWorkloads;
import io.kha.internal.model.ObjectConditions;
import io.kha.internal.model.PodSubnetPlaced;
import io.kha.internal.model.ReadyWorkloads;
import io.kha.internal.model.ReleaseWorkloads;
import io.kha.internal.recipe.workloads.RepairExcuse;
import io.kha.internal.releases.KubeProxyFlags;
import io.kha.internal.render.Flannel;
import io.kha.transport.Connection;
import io.kha.transport.Op;
import io.kha.transport.TransportException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The client for the Kubernetes API, with the steps and checks that use it. The module kha-k8s contains one, which {@link io.kha.Kha} finds
 * with {@link java.util.ServiceLoader}.
 */
public interface ClusterApi {

    /** Returns the Kubernetes objects of the network that kha installs, as YAML documents; empty if kha installs none. */
    static String networkManifest(Cluster cluster) {
        return cluster.network()
                .manifest()
                .map(given -> placed(given, cluster))
                .orElseGet(() -> Flannel.inPods(cluster) ? Flannel.manifest(cluster) : "");
    }

    /** Returns the Kubernetes objects of an add-on, as YAML documents. Those of the pod network have the cluster's addresses. */
    static String manifests(Manifests addon, Cluster cluster) {
        return cluster.network().addons().contains(addon) ? placed(addon.text(), cluster) : addon.text();
    }

    private static String placed(String manifest, Cluster cluster) {
        return EndpointPlaced.in(PodSubnetPlaced.in(manifest, cluster.network()).text(), cluster.endpoint());
    }

    /** Returns the Kubernetes objects of the cloud provider's controller, as YAML documents; empty if kha installs none. */
    static String cloudManifest(Cluster cluster) {
        return EndpointPlaced.in(
                cluster.cloudProvider().flatMap(CloudProvider::controller).orElse(""), cluster.endpoint());
    }

    /** Returns the settings of kube-proxy as flags, for Kubernetes before 1.9. */
    static Map<String, String> kubeProxyFlags(Cluster cluster) {
        return KubeProxyFlags.of(cluster);
    }

    /**
     * Evaluates a wait for one of kha's own conditions, which begin with {@code io.kha/}. Objects do not have these in their status.
     *
     * @param list the API's answer for the wait's path
     * @return a line for each object that is still waited for; empty if the condition is not kha's
     */
    static Optional<List<String>> lacking(Op.AwaitCondition wait, String list) {
        return ObjectConditions.lacking(wait, list);
    }

    /**
     * The same, but an add-on's rollout does not wait for pods that need a node which is out for repair.
     *
     * @param get returns the API's answer to a GET of a path, or an empty text
     */
    static Optional<List<String>> lacking(Op.AwaitCondition wait, String list, UnaryOperator<String> get) {
        return ObjectConditions.lacking(wait, list, new RepairExcuse(wait, get)::covers);
    }

    /**
     * Adds the causes that pods and events give to the lines of {@link #lacking}, after a wait has failed.
     *
     * @param get returns the API's answer to a GET of a path, or an empty text
     * @return empty if kha knows no causes for the wait's condition
     */
    static Optional<List<String>> explained(Op.AwaitCondition wait, List<String> lacking, UnaryOperator<String> get) {
        return List.of(ReadyWorkloads.CONDITION, ReleaseWorkloads.CONDITION, NetworkWorkloads.CONDITION)
                        .contains(wait.condition())
                ? Optional.of(ReadyWorkloads.explained(lacking, get))
                : Optional.empty();
    }

    /** Returns whether the API is reached through the hosts, which requires an sshd that allows forwarding. The default is {@code true}. */
    default boolean throughHosts() {
        return true;
    }

    /**
     * The API steps of the standard recipe, in order. They start when the cluster has a control plane, or after the steps that they name.
     */
    List<Placement> placements();

    /**
     * The steps on the API that install an add-on's manifests and wait until they serve, in order. They run in the add-on's turn, as {@link
     * io.kha.Addons} describes it. Their ids must contain the add-on's name. The default is none; a plan then refuses the add-on.
     */
    default List<Step> steps(Manifests addon) {
        return List.of();
    }

    /** The checks that {@link io.kha.Kha#verify} makes through the API. */
    List<Check> checks();

    /** The parts of {@link io.kha.Kha#status} that read the API: nodes, apiservers and the leaders of the control plane. */
    default List<StatusPart> statusParts() {
        return List.of();
    }

    /**
     * Connects to the API. The connection executes {@code Read.Api} and {@code Op.Api}.
     *
     * @param cluster the cluster
     * @param kubeconfig the kubeconfig of an administrator
     * @param hosts open connections to masters; each can open a tunnel to the API. The caller closes them
     * @throws TransportException if the API does not answer through any of the hosts
     */
    Connection connect(Cluster cluster, Secret kubeconfig, List<Connection> hosts)
            throws TransportException, InterruptedException;
}
