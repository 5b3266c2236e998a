/** What all of the simulation needs: documents and templates, flags, the clock, cheap keys, and the count of changes. */
@NullMarked
package io.kha.internal.simulation.base;

import org.jspecify.annotations.NullMarked;
