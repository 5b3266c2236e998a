/** The pods, volumes and disruption budgets that a drain or a reset affects. */
@NullMarked
package io.kha.internal.recipe.workloads;

import org.jspecify.annotations.NullMarked;
