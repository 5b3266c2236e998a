/** A simulated host with its files, units, packages, containers and the programs of a bare Debian, and what the hosts of a fleet share. */
@NullMarked
package io.kha.internal.simulation.host;

import org.jspecify.annotations.NullMarked;
