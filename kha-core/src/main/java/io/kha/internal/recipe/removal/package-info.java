/** Hosts that leave, and resets. */
@NullMarked
package io.kha.internal.recipe.removal;

import org.jspecify.annotations.NullMarked;
