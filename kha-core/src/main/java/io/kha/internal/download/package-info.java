/** Fetches files and images into a folder that processes share. It knows nothing of clusters, and keeps no thread or socket after a call. */
@NullMarked
package io.kha.internal.download;

import org.jspecify.annotations.NullMarked;
