/** The simulated etcd with its members and etcdctl, and flanneld, which keeps its leases there. */
@NullMarked
package io.kha.internal.simulation.etcd;

import org.jspecify.annotations.NullMarked;
