/** File modes and the user of etcd in a hardened cluster, and what has drifted from the benchmark. */
@NullMarked
package io.kha.internal.recipe.hardening;

import org.jspecify.annotations.NullMarked;
