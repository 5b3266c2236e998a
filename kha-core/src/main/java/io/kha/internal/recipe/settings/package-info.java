/** Changed settings on a running cluster of kubeadm. */
@NullMarked
package io.kha.internal.recipe.settings;

import org.jspecify.annotations.NullMarked;
