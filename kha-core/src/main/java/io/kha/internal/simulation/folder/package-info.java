/** Simulated hosts that a folder keeps from one program to the next. */
@NullMarked
package io.kha.internal.simulation.folder;

import org.jspecify.annotations.NullMarked;
