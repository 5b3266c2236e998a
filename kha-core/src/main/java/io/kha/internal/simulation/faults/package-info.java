/** What goes wrong on a simulated fleet and where, and what watches and counts its operations. */
@NullMarked
package io.kha.internal.simulation.faults;

import org.jspecify.annotations.NullMarked;
