/** The renewal of certificates without an apply. */
@NullMarked
package io.kha.internal.recipe.renewal;

import org.jspecify.annotations.NullMarked;
