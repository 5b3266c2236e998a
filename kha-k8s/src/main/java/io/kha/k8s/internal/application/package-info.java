/** Deploys and rolls a user's application, and explains why its pods are not ready. Not API. */
@NullMarked
package io.kha.k8s.internal.application;

import org.jspecify.annotations.NullMarked;
