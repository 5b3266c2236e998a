/** The checks of a definition, behind {@link io.kha.Cluster}. */
@NullMarked
package io.kha.internal.checks;

import org.jspecify.annotations.NullMarked;
