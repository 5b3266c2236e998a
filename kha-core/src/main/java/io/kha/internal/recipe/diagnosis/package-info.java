/** What is collected from hosts for a diagnosis, and what the check of hosts tries there. */
@NullMarked
package io.kha.internal.recipe.diagnosis;

import org.jspecify.annotations.NullMarked;
