/** What {@code bin/fleet} puts around the Temporal example: a test server, simulated hosts, workers that get killed, checks and figures. */
@NullMarked
package io.kha.fleet;

import org.jspecify.annotations.NullMarked;
