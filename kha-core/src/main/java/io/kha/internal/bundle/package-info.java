/** The file with programs, images, charts and manifests for a site without Internet: what goes into it, and how it is read. */
@NullMarked
package io.kha.internal.bundle;

import org.jspecify.annotations.NullMarked;
