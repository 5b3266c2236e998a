package io.kha.internal.progress;

import io.kha.Cancellation;
import io.kha.Event;
import io.kha.internal.download.Watcher;
import java.util.function.Consumer;

/** Tells a listener of each download's beginning and end, and of every 20 MB between them. */
public final class DownloadEvents implements Watcher {
    private static final long PART = 20_000_000;

    private final Consumer<? super Event> listener;
    private final Cancellation cancellation;
    private Downloading last = new Downloading("", 0, 0);

    public DownloadEvents(Consumer<? super Event> listener, Cancellation cancellation) {
        this.listener = listener;
        this.cancellation = cancellation;
    }

    @Override
    public void progress(String name, long done, long total) {
        var now = new Downloading(name, done, total);
        if (!now.equals(last) && (!name.equals(last.file()) || done == total || done / PART != last.bytes() / PART)) {
            last = now;
            listener.accept(now);
        }
    }

    @Override
    public boolean isCancelled() {
        return cancellation.isCancelled();
    }
}
