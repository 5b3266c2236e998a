package io.kha.testing;

import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/** Does something for each of many seeds, on as many threads as there are processors. */
final class Seeds {
    private Seeds() {}

    /**
     * The first seed from a known one on that finds a planted bug. Only the known one is tried, unless {@code -Dkha.search} allows more.
     *
     * @param test its class and method, for the command that searches
     */
    static long finding(Object bug, long known, String test, LongPredicate finds) {
        long count = Long.getLong("kha.search", 1);
        for (long seed = known; seed < known + count; seed++) {
            if (finds.test(seed)) {
                return seed;
            }
            System.out.println("Seed " + seed + " does not find " + bug);
        }
        throw new AssertionError(
                count > 1
                        ? "none of " + count + " seeds from " + known + " finds " + bug
                        : "seed " + known + " no longer finds " + bug
                                + ". If the recipe has changed, search for one that does, "
                                + "and write it into the test: mvn -pl kha-core test -Dtest='" + test
                                + "' -Dkha.search=2000");
    }

    /** Tells each minute how far it is, and returns how long it took. */
    static String each(long first, long count, LongConsumer work) throws Exception {
        int processors = Runtime.getRuntime().availableProcessors();
        var next = new AtomicLong(first);
        long began = System.nanoTime();
        var told = new AtomicLong();
        var threads = Executors.newFixedThreadPool(processors);
        try {
            Callable<Void> task = () -> {
                for (long seed = next.getAndIncrement(); seed < first + count; seed = next.getAndIncrement()) {
                    work.accept(seed);
                    long minutes = Duration.ofNanos(System.nanoTime() - began).toMinutes();
                    if (minutes > told.getAndAccumulate(minutes, Math::max)) {
                        System.out.printf("Seed %d is done, about %d of %d%n", seed, seed - first + 1, count);
                    }
                }
                return null;
            };
            for (var done : threads.invokeAll(Collections.nCopies(processors, task))) {
                done.get();
            }
        } finally {
            threads.shutdownNow();
        }
        double seconds = (System.nanoTime() - began) / 1e9;
        return String.format("%.1f s: %.0f a second", seconds, count / seconds);
    }
}
