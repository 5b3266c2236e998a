/** One member of etcd in each of its forms (unit, container, static pod): how it is run, asked and changed. */
@NullMarked
package io.kha.internal.recipe.etcdmember;

import org.jspecify.annotations.NullMarked;
