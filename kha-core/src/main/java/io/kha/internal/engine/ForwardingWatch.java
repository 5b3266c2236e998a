package io.kha.internal.engine;

import io.kha.transport.OpResult;
import io.kha.transport.Read;
import io.kha.transport.Watch;
import java.util.Map;

/** Passes everything on to another watch. Subclasses change what they need. */
class ForwardingWatch implements Watch {
    private final Watch watch;

    ForwardingWatch(Watch watch) {
        this.watch = watch;
    }

    @Override
    public void begin(int index) {
        watch.begin(index);
    }

    @Override
    public void again(int index) {
        watch.again(index);
    }

    @Override
    public void end(int index, OpResult result) {
        watch.end(index, result);
    }

    @Override
    public void sent(long bytes, long total) {
        watch.sent(bytes, total);
    }

    @Override
    public void unanswered(Read<?> read, String why) {
        watch.unanswered(read, why);
    }

    @Override
    public String needless() {
        return watch.needless();
    }

    @Override
    public String hopeless(Map<String, String> lacking) throws InterruptedException {
        return watch.hopeless(lacking);
    }

    @Override
    public void sees(String what) {
        watch.sees(what);
    }

    @Override
    public boolean givesUp(String why) {
        return watch.givesUp(why);
    }
}
