package io.kha;

/**
 * How to reach a running cluster.
 *
 * @param kubeconfig the kubeconfig of an administrator; its server is the cluster's endpoint, or a master if only nodes reach the
 *     endpoint ({@link Endpoint#isLocal})
 */
public record Access(Secret kubeconfig) {}
