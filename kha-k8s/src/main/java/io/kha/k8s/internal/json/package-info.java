/** Reads the answers of the Kubernetes API and YAML texts as documents. Not API. */
@NullMarked
package io.kha.k8s.internal.json;

import org.jspecify.annotations.NullMarked;
