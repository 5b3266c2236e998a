/** Add-ons: their order, and Helm's releases. The steps for manifests are in kha-k8s. */
@NullMarked
package io.kha.internal.recipe.addons;

import org.jspecify.annotations.NullMarked;
