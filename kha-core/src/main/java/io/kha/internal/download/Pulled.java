package io.kha.internal.download;

import java.nio.file.Path;

/**
 * An image for one architecture, in the cache.
 *
 * @param file a tar archive: an OCI layout with Docker's {@code manifest.json}. The same image always gives the same bytes
 * @param name what containerd calls the image after the import, as after a pull: {@code docker.io/library/nginx:1.27}, or for an image that is
 *     pinned {@code quay.io/cilium/cilium@sha256:..}, without its tag. Docker cannot give the second kind of name to an image that it loads
 * @param digest what containerd lists for that name, with {@code sha256:}: the pinned one, or else that of this architecture's manifest
 */
public record Pulled(Path file, String name, String digest) {}
