/** The renewal and the checks of certificates, and users' kubeconfigs. */
@NullMarked
package io.kha.internal.recipe.certificates;

import org.jspecify.annotations.NullMarked;
