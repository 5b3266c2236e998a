package io.kha.internal.download;

import io.kha.ErrorCode;
import io.kha.internal.util.Shown;
import java.net.URI;
import java.util.Optional;

/**
 * A file to download, and what tells its SHA-256.
 *
 * @param address an http or https address without a login
 * @param pinned the digest, in lower case; if there is one, no checksum file is read
 * @param checksums the address of a checksum file with a digest alone, or with a line for the last name in {@code address}
 */
public record Wanted(URI address, Optional<String> pinned, Optional<URI> checksums) {
    public Wanted {
        Addresses.require(address);
        checksums.ifPresent(Addresses::require);
        if (pinned.isPresent() == checksums.isPresent()) {
            throw new IllegalArgumentException("either a digest or a checksum file, for " + address);
        }
        if (pinned.isPresent() && !pinned.get().matches("[0-9a-f]{64}")) {
            throw ErrorCode.INVALID_DEFINITION.exception(
                    Shown.quoted(pinned.get()) + " is not a SHA-256", "give 64 digits of 0-9 and a-f");
        }
    }

    /** A file whose digest is known. */
    public static Wanted pinned(URI address, String sha256) {
        return new Wanted(address, Optional.of(sha256), Optional.empty());
    }

    /** A file whose digest is in a checksum file. */
    public static Wanted listed(URI address, URI checksums) {
        return new Wanted(address, Optional.empty(), Optional.of(checksums));
    }

    /** The last name in the address. */
    public String name() {
        return address.getPath().substring(address.getPath().lastIndexOf('/') + 1);
    }
}
