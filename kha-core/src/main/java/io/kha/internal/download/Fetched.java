package io.kha.internal.download;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file in the cache.
 *
 * @param file its path, which ends with the name that it has in its address
 * @param sha256 its digest
 * @param checksums the checksum file that gave the digest, now or earlier; empty if the digest was pinned
 */
public record Fetched(Path file, String sha256, Optional<URI> checksums) {}
