/** The steps and checks that form etcd, change its members and keep it healthy. */
@NullMarked
package io.kha.internal.recipe.etcd;

import org.jspecify.annotations.NullMarked;
