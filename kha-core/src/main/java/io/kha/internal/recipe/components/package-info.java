/** Restarts of the control plane's programs, as static pods and as units. */
@NullMarked
package io.kha.internal.recipe.components;

import org.jspecify.annotations.NullMarked;
