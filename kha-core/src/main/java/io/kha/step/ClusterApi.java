package io.kha.step;

import io.kha.Cluster;
import io.kha.Manifests;
import io.kha.Secret;
import io.kha.transport.Connection;
import io.kha.transport.TransportException;
import java.util.List;

/**
 * The client for the Kubernetes API, with the steps and checks that use it. The module kha-k8s contains one, which {@link io.kha.Kha} finds
 * with {@link java.util.ServiceLoader}.
 */
public interface ClusterApi {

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
