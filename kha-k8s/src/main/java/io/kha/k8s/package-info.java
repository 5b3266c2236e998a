/** The Kubernetes API: for the steps and checks of kha, for clients of the official library, and for applications. */
@NullMarked
package io.kha.k8s;

import org.jspecify.annotations.NullMarked;
