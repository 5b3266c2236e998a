/** Stand-ins for kha's scripts, and the list of the programs that clusters are made with. */
@NullMarked
package io.kha.internal.simulation.scripts;

import org.jspecify.annotations.NullMarked;
