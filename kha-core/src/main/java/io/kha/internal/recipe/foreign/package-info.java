/** Parts of a cluster that kha does not run: an existing etcd, and the proxies and kubelets that other installers leave. */
@NullMarked
package io.kha.internal.recipe.foreign;

import org.jspecify.annotations.NullMarked;
