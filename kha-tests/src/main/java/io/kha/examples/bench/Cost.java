package io.kha.examples.bench;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/** The CPU time of the process, with garbage collection and the compiler, and what its threads have allocated, also those that have ended. */
record Cost(double millis, double megabytes) {
    private static final OperatingSystemMXBean SYSTEM =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    private static final AtomicReference<Cost> LEFT_OUT = new AtomicReference<>(new Cost(0, 0));

    static Cost soFar() {
        return new Cost(SYSTEM.getProcessCpuTime() / 1e6, THREADS.getTotalThreadAllocatedBytes() / 1e6)
                .minus(Objects.requireNonNull(LEFT_OUT.get()));
    }

    static Cost ofThread() {
        return new Cost(THREADS.getCurrentThreadCpuTime() / 1e6, THREADS.getCurrentThreadAllocatedBytes() / 1e6);
    }

    static void leaveOut(Cost part) {
        LEFT_OUT.accumulateAndGet(part, Cost::plus);
    }

    Cost plus(Cost other) {
        return new Cost(millis + other.millis, megabytes + other.megabytes);
    }

    Cost minus(Cost other) {
        return new Cost(millis - other.millis, megabytes - other.megabytes);
    }
}
