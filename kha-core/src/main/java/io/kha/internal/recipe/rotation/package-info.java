/** The stages in which authorities and keys are replaced. */
@NullMarked
package io.kha.internal.recipe.rotation;

import org.jspecify.annotations.NullMarked;
