/** Readers of the files that a definition names: manifests, values, keys, signed certificates and folders of programs. */
@NullMarked
package io.kha.internal.userfiles;

import org.jspecify.annotations.NullMarked;
