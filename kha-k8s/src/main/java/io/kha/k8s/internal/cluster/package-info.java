/** The steps, checks and parts of a status that kha runs on the Kubernetes API. Not API. */
@NullMarked
package io.kha.k8s.internal.cluster;

import org.jspecify.annotations.NullMarked;
