/** Tables of what differs between the releases of Kubernetes and of the programs beside it, and where they are published. */
@NullMarked
package io.kha.internal.releases;

import org.jspecify.annotations.NullMarked;
