/** The objects of the simulated Kubernetes API: how they are stored, addressed, selected, patched and admitted. */
@NullMarked
package io.kha.internal.simulation.objects;

import org.jspecify.annotations.NullMarked;
