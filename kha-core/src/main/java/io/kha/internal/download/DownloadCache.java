package io.kha.internal.download;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.TextDigest;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * A folder of downloaded files that threads and processes share. It holds nothing open between calls, so there is nothing to close. Every
 * failure is a {@link KhaException} that says what to do.
 *
 * <ul>
 *   <li>A file is {@code files/SHA256/NAME}, and gets that name only after its digest was compared. It is compared again when its size or time
 *       has changed, and fetched again if it is damaged.
 *   <li>A file that is there costs no request, even if its digest came from a checksum file.
 *   <li>A download has four attempts, 1, 2 and 4 seconds apart; one that brings a MiB or more is not counted. A server may be silent for 30
 *       seconds, and ask for a wait of up to 30 seconds. What was cut off or cancelled stays in {@code partial}, and the next call continues it.
 *   <li>A file may have 4 GiB, a checksum file 1 MiB, a Helm repository's index 16; {@link Tar#unpack} has the limits of archives. Ten redirects are followed, none from https
 *       to http.
 *   <li>kha deletes nothing that is whole. The folder can be deleted whenever no plan or apply uses it.
 * </ul>
 */
@SuppressWarnings("try") // locks are held, not used
public final class DownloadCache {
    private final Store store;
    private final Watcher watcher;
    private final Transfers transfers;

    /** The folder is made when the first file is fetched. */
    public DownloadCache(Path folder, Network network, Watcher watcher) {
        this.store = new Store(folder, watcher);
        this.watcher = watcher;
        this.transfers = new Transfers(network, watcher);
    }

    /** Whether the cache has a file, which it has not compared yet. */
    public boolean has(Wanted wanted) {
        try {
            var known = wanted.pinned().isPresent() ? wanted.pinned() : Store.note(checksumNote(wanted));
            return known.isPresent() && Files.isRegularFile(file(wanted, known.get()));
        } catch (IOException _) {
            return false; // fetch says why
        }
    }

    /** Returns a file, which is downloaded unless the cache has it. */
    public Fetched fetch(Wanted wanted) throws InterruptedException {
        try {
            var known = wanted.pinned().isPresent() ? wanted.pinned() : Store.note(checksumNote(wanted));
            if (known.isPresent() && store.isUntouched(file(wanted, known.get()))) {
                return new Fetched(file(wanted, known.get()), known.get(), wanted.checksums());
            }
            var sha256 = known.isPresent() && (wanted.pinned().isPresent() || Files.exists(file(wanted, known.get())))
                    ? known.get()
                    : listed(wanted);
            var file = file(wanted, sha256);
            try (var _ = store.lock(sha256, wanted.name())) {
                if (!store.isUntouched(file)) {
                    if (!Files.isRegularFile(file) || !Disk.sha256(file).equals(sha256)) {
                        Disk.delete(file);
                        download(wanted, sha256, file);
                    }
                    store.checked(file, sha256);
                }
                if (wanted.checksums().isPresent()) {
                    store.write(checksumNote(wanted), sha256, sha256);
                }
            }
            return new Fetched(file, sha256, wanted.checksums());
        } catch (IOException e) {
            throw store.unusable(Addresses.shown(wanted.address()), e);
        }
    }

    /** The address at which the server has nothing, if that is why {@link #fetch} has failed. */
    public static Optional<URI> missing(KhaException e) {
        return e.getCause() instanceof Failed failed ? failed.missing() : Optional.empty();
    }

    /** Writes a file's content, and tells whether that had the digest which it is known by. */
    public interface Origin {
        boolean copy(OutputStream out) throws IOException;
    }

    /** Returns a file, which is taken from elsewhere on this machine unless the cache has it; empty if it is damaged there. */
    public Optional<Fetched> take(String name, String sha256, long size, Origin origin) throws InterruptedException {
        var file = file(name, sha256);
        try {
            Stop.check(watcher);
            if (!store.isUntouched(file)) {
                try (var _ = store.lock(sha256, name)) {
                    if (!store.isUntouched(file)) {
                        watcher.unpacking(name, size);
                        if (!copied(origin, sha256, size, file)) {
                            return Optional.empty();
                        }
                    }
                }
            }
            return Optional.of(new Fetched(file, sha256, Optional.empty()));
        } catch (IOException e) {
            throw store.unusable(String.valueOf(file.getFileName()), e);
        }
    }

    private boolean copied(Origin origin, String sha256, long size, Path file) throws IOException {
        var part = store.partial(sha256 + ".copy");
        try {
            try (var out = Files.newOutputStream(part)) {
                Disk.requireRoom(part, size);
                if (!origin.copy(Stop.watched(out, watcher))) {
                    return false;
                }
            }
            Disk.publish(part, file);
            store.checked(file, sha256);
            return true;
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /** Returns a folder with the content of a tar archive, as {@link Tar#unpack} leaves it. It is unpacked again only if it was changed. */
    public Path unpacked(Fetched archive) throws InterruptedException {
        var into = store.folder("unpacked").resolve(archive.sha256());
        try {
            if (store.isUntouched(into)) {
                return into;
            }
            try (var _ =
                    store.lock(archive.sha256(), String.valueOf(archive.file().getFileName()))) {
                if (!store.isUntouched(into)) {
                    var part = store.partial(archive.sha256() + ".unpacked");
                    try {
                        Disk.delete(part); // of a process that was killed
                        Tar.unpack(archive.file(), Files.createDirectory(part));
                        Disk.publish(part, into);
                    } finally {
                        Disk.delete(part);
                    }
                    store.checked(into, archive.sha256());
                }
            }
            return into;
        } catch (IOException e) {
            throw store.unusable("the content of " + archive.file().getFileName(), e);
        }
    }

    /** Asks the checksum file of a file that is wanted by one. */
    public String listed(Wanted wanted) throws InterruptedException {
        var address = wanted.checksums().orElseThrow();
        int largest = ChecksumFile.isIndex(address.getPath()) ? ChecksumFile.LARGEST_INDEX : ChecksumFile.LARGEST;
        var text = new String(transfers.read(address, largest), StandardCharsets.UTF_8);
        return ChecksumFile.digest(text, wanted.name(), Addresses.shown(address));
    }

    private void download(Wanted wanted, String sha256, Path file) throws IOException, InterruptedException {
        var part = store.partial(sha256);
        var validator = store.partial(sha256 + ".version");
        var continuable = true;
        try {
            var pieced = transfers.complete(wanted, part, validator);
            var found = Disk.sha256(part);
            if (!found.equals(sha256) && pieced) { // the older piece may be the wrong one
                Files.delete(part);
                transfers.complete(wanted, part, validator);
                found = Disk.sha256(part);
            }
            continuable = false;
            if (!found.equals(sha256)) {
                throw wrong(wanted, sha256, found, part);
            }
            Disk.publish(part, file);
        } catch (IOException e) {
            continuable = Stop.isAsked(watcher); // a full disk gets its room back
            throw e;
        } finally {
            if (!continuable || !Files.exists(part) || Files.size(part) == 0) {
                Files.deleteIfExists(part);
                Files.deleteIfExists(validator);
            }
        }
    }

    private static KhaException wrong(Wanted wanted, String sha256, String found, Path part) throws IOException {
        String head;
        try (var in = Files.newInputStream(part)) {
            head = new String(in.readNBytes(512), StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
        }
        var address = Addresses.shown(wanted.address());
        if (head.contains("<html") || head.contains("<!doctype html")) {
            return ErrorCode.DOWNLOAD_REFUSED.exception(
                    address + " gives a web page instead of the file",
                    "check the address, and whether a" + " proxy or a login page answers in its place");
        }
        var expected =
                wanted.checksums().map(list -> Addresses.shown(list) + " says ").orElse("the pinned one is ");
        return KhaException.about(Diagnostics.of(address + " has the SHA-256 " + found)
                .withDetail(", ", "but " + expected + sha256)
                .withDetail(". ", "kha has discarded the file")
                .withDetail(". ", "Check that the server has the original file")
                .withDetail(". ", "If you built the file yourself, put its digest in downloads.digests")
                .withCode(ErrorCode.CHECKSUM_MISMATCH));
    }

    private Path file(Wanted wanted, String sha256) {
        return file(wanted.name(), sha256);
    }

    private Path file(String name, String sha256) {
        return store.folder("files").resolve(sha256).resolve(name.matches("\\w[\\w.+-]{0,200}") ? name : "file");
    }

    private Path checksumNote(Wanted wanted) {
        return store.folder("checksums")
                .resolve(TextDigest.of(wanted.checksums().orElseThrow() + " " + wanted.name()));
    }
}
