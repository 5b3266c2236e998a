package io.kha.internal.shell;

import io.kha.internal.handover.Link;
import io.kha.internal.handover.Receiver;
import io.kha.internal.handover.Share;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.regex.Pattern;

/** Talks with a script about one file that hosts hand on (handover.sh). Works on the thread that writes the script's input. */
final class HandedFile implements Receiver {
    /** The keys go to other hosts, so a host can say nothing else in their place. */
    private static final Pattern KEYS = Pattern.compile("([A-Za-z0-9+/=]{1,2000}) ([A-Za-z0-9+/=]{1,2000})");

    /** Writes the file's bytes. */
    interface Bytes {
        void write(Link link) throws IOException;
    }

    private final Share share;
    private final OutputStream out;
    private final BlockingQueue<String> said;
    private final Bytes bytes;
    private final Room room;

    /** Waits until the script needs the file. */
    HandedFile(Share share, OutputStream out, BlockingQueue<String> said, Bytes bytes) throws IOException {
        this.share = share;
        this.out = out;
        this.said = said;
        this.bytes = bytes;
        this.room = switch (next()) {
            case "keep" -> Room.KEEP;
            case "pass" -> Room.PASS;
            default -> Room.NONE;
        };
    }

    @Override
    public Room room() {
        return room;
    }

    @Override
    public void stream(Link link) throws IOException {
        tell("send", false, "- - -");
        bytes.write(link);
    }

    @Override
    public Answer send(Link link) throws IOException {
        tell("send", true, "- - -");
        bytes.write(link);
        return answer();
    }

    @Override
    public Answer fetch(String address, Keys keys, boolean keep) throws IOException {
        tell("fetch", keep, address + " " + keys.host() + " " + keys.login());
        return answer();
    }

    private void tell(String how, boolean keep, String peer) throws IOException {
        var line = keep ? how + " yes " + peer + " " + String.join(" ", share.peers()) : how + " no " + peer;
        out.write((line + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    private Answer answer() throws IOException {
        out.flush();
        var words = (next() + " ").split(" ", 2);
        var rest = words[1].strip();
        var keys = KEYS.matcher(rest);
        return switch (words[0]) {
            case "serves" ->
                new Answer(State.SERVES, keys.matches() ? new Keys(keys.group(1), keys.group(2)) : null, "");
            case "has" -> new Answer(State.HAS, null, rest);
            default -> new Answer(State.FAILED, null, rest.isEmpty() ? "the transfer took too long" : rest);
        };
    }

    private String next() throws InterruptedIOException {
        try {
            return said.take();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            var last = said.poll(); // the batch may have ended right after the answer, for which other hosts wait
            if (last == null) {
                throw new InterruptedIOException("the batch has ended");
            }
            return last;
        }
    }
}
