/** Restores, and undoing them. */
@NullMarked
package io.kha.internal.recipe.restore;

import org.jspecify.annotations.NullMarked;
