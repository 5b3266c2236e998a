/** Turns manifests into objects, and changes of objects into operations. Not API. */
@NullMarked
package io.kha.k8s.internal.objects;

import org.jspecify.annotations.NullMarked;
