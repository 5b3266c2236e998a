package io.kha.internal.download;

import io.kha.DownloadFailedException;
import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.util.RetryAfter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Brings the content of addresses here, in several attempts if need be. An IOException that leaves this class is one of the disk. */
public final class Transfers {
    static final long LARGEST = 4L << 30;

    private static final Logger LOG = LoggerFactory.getLogger(Transfers.class);
    private static final int BUFFER = 64 << 10;
    private static final long REPORT_NANOS = 200_000_000;

    /** An attempt that brings this much is not counted, so that a large file also comes over a line that breaks often. */
    private static final long HEADWAY = 1 << 20;

    private static final Pattern RANGE = Pattern.compile("bytes (\\d{1,18})-\\d+/(\\d{1,18}|\\*)");

    private final Network network;
    private final Watcher watcher;
    private final Routes routes;

    public Transfers(Network network, Watcher watcher) {
        this.network = network;
        this.watcher = watcher;
        this.routes = new Routes(network, watcher);
    }

    /** Returns a small file. */
    public byte[] read(URI address, int largest) throws InterruptedException {
        Addresses.require(address);
        for (int attempt = 1; ; attempt++) {
            try {
                return routes.<byte[], Failed>send(address, route -> readOnce(address, largest, route));
            } catch (Failed e) {
                awaitNext(address, attempt, e);
            }
        }
    }

    private byte[] readOnce(URI address, int largest, Network route) throws Failed {
        try (var get = new Get(address, route, watcher)) {
            get.send(Map.of());
            var all = new ByteArrayOutputStream();
            var some = new byte[BUFFER];
            for (int n = get.read(some); n >= 0; n = get.read(some)) {
                all.write(some, 0, n);
                requireAtMost(all.size(), largest);
            }
            return all.toByteArray();
        }
    }

    /**
     * Completes a file, of which a part may be there (RFC 9110, 14.2 and 13.1.5).
     *
     * @param validator the file that keeps what the server called the version of which the part is
     * @return whether the file was put together from several answers
     */
    boolean complete(Wanted wanted, Path part, Path validator) throws IOException, InterruptedException {
        try (var file = FileChannel.open(part, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            var most = file.size();
            for (int attempt = 1; ; attempt++) {
                try {
                    return routes.send(wanted.address(), route -> completeOnce(wanted, file, part, validator, route));
                } catch (Failed e) {
                    if (file.size() >= most + HEADWAY) {
                        most = file.size();
                        attempt = 1;
                    }
                    awaitNext(wanted.address(), attempt, e);
                }
            }
        }
    }

    private boolean completeOnce(Wanted wanted, FileChannel file, Path part, Path validator, Network route)
            throws IOException {
        try (var get = new Get(wanted.address(), route, watcher)) {
            var answer = get.send(range(file.size(), validator));
            if (answer.status() == 416) {
                return true; // nothing is missing, or the part is of another file: the digest tells
            }
            var total = prepare(answer, file, validator);
            requireAtMost(total, LARGEST);
            Disk.requireRoom(part, total - file.size());
            copy(get, file, wanted.name(), total);
            return answer.status() == 206;
        }
    }

    private static Map<String, String> range(long have, Path validator) throws IOException {
        var headers = new HashMap<String, String>();
        if (have > 0) {
            headers.put("Range", "bytes=" + have + "-");
            var version = Files.exists(validator) ? Files.readString(validator, StandardCharsets.ISO_8859_1) : "";
            if (version.matches("[ -~]+")) {
                headers.put("If-Range", version);
            }
        }
        return headers;
    }

    /** Makes the file end where the answer begins, and returns the size of the whole; -1 if it is not known. */
    private static long prepare(Exchange answer, FileChannel file, Path validator) throws IOException {
        if (answer.status() == 200) {
            file.truncate(0);
            var tag = answer.header("etag"); // a weak one is not allowed in If-Range
            Files.writeString(
                    validator,
                    tag.startsWith("\"") ? tag : tag.isEmpty() ? answer.header("last-modified") : "",
                    StandardCharsets.ISO_8859_1);
            return answer.length();
        }
        var range = RANGE.matcher(answer.header("content-range"));
        if (!range.matches() || Long.parseLong(range.group(1)) > file.size()) {
            file.truncate(0);
            throw Failed.passing("the server sent a different range of the file than kha requested", "", "try again");
        }
        file.truncate(Long.parseLong(range.group(1)));
        return range.group(2).equals("*") ? -1 : Long.parseLong(range.group(2));
    }

    private void copy(Get get, FileChannel file, String name, long total) throws IOException {
        var done = file.size();
        file.position(done);
        watcher.progress(name, done, total);
        var reported = System.nanoTime();
        var some = new byte[BUFFER];
        for (int n = get.read(some); n >= 0; n = get.read(some)) {
            done += n;
            requireAtMost(done, LARGEST);
            for (var bytes = ByteBuffer.wrap(some, 0, n); bytes.hasRemaining(); ) {
                file.write(bytes);
            }
            if (System.nanoTime() - reported > REPORT_NANOS && done != total) {
                reported = System.nanoTime();
                watcher.progress(name, done, total);
            }
        }
        if (done < total) {
            throw Failed.passing("the server sends only a part of the file", "", "try again");
        }
        watcher.progress(name, done, done);
    }

    private static void requireAtMost(long size, long largest) throws Failed {
        if (size > largest) {
            throw Failed.lasting("it is larger than the limit of " + (largest >> 20) + " MiB", "check the address");
        }
    }

    private void awaitNext(URI address, int attempt, Failed e) throws InterruptedException {
        Stop.check(watcher);
        if (!e.isPassing() || attempt == Network.ATTEMPTS) {
            var headline = "cannot download " + Addresses.shown(address);
            var error = e.addedTo(ErrorCode.DOWNLOAD_REFUSED.error("", headline, ""), "");
            var message = headline + ": " + e.getMessage();
            throw e.isPassing()
                    ? new DownloadFailedException(error, message, e)
                    : KhaException.about(error, message, e);
        }
        LOG.debug("attempt {} at {}: {}", attempt, Addresses.shown(address), e.getMessage());
        if (!e.notBefore().isZero()) {
            watcher.notice(RetryAfter.notice(e.notBefore(), address));
        }
        var pause = network.pauseAfter(attempt);
        Stop.pause(pause.compareTo(e.notBefore()) > 0 ? pause : e.notBefore(), watcher);
    }
}
