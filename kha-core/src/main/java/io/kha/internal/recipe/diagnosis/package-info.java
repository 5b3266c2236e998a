/** What is collected from hosts for a diagnosis. */
@NullMarked
package io.kha.internal.recipe.diagnosis;

import org.jspecify.annotations.NullMarked;
