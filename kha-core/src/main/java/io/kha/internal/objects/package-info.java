/** Kubernetes objects, and the rules about them that charts and manifests share. */
@NullMarked
package io.kha.internal.objects;

import org.jspecify.annotations.NullMarked;
