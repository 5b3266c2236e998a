package io.kha.internal.simulation.kubernetes;

import io.kha.internal.simulation.etcd.EtcdCluster;
import io.kha.testing.SimulatedHost;

/**
 * An apiserver that runs and answers.
 *
 * @param host where
 * @param port the port it listens on
 * @param etcd where it keeps its objects
 * @param version of Kubernetes, as {@code v1.36.2}
 */
public record ApiServer(SimulatedHost host, int port, EtcdCluster etcd, String version) {}
