/** The connections to simulated hosts and to their cluster, which carry out operations and answer reads. */
@NullMarked
package io.kha.internal.simulation.transport;

import org.jspecify.annotations.NullMarked;
