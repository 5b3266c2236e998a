/** Carries requests to the Kubernetes API, through tunnels of the hosts or with a caller's client. Not API. */
@NullMarked
package io.kha.k8s.internal.client;

import org.jspecify.annotations.NullMarked;
