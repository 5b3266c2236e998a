package io.kha.k8s.internal.client;

import io.kha.step.Fleet;
import io.kha.transport.ApiAnswer;
import io.kha.transport.TransportException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Asks again, five times, when an apiserver answers as one that has just started or is overloaded does: it forbids what it will allow
 * once it has read the roles, has no time, or has lost its etcd. What it refused that way was not done; what it failed at may have been,
 * and is repeated where twice is once: a GET, a merge patch (RFC 7386), a server-side apply. It is left alone
 * for as long as it says. Whoever asked is heard before each time.
 */
public final class RetriedRequests implements Reach {
    private static final int TRIES = 6;

    /** An add-on's pod is often Ready before its webhook listens. */
    private static final int WEBHOOK_PAUSES = 120;

    private static final Set<Integer> REFUSED = Set.of(403, 429);
    private static final Set<Integer> FAILED = Set.of(500, 502, 503, 504);
    private static final Set<String> TWICE_IS_ONCE =
            Set.of("application/merge-patch+json", "application/apply-patch+yaml");

    private final Reach reach;
    private final Duration pause;

    public RetriedRequests(Reach reach, Duration pause) {
        this.reach = reach;
        this.pause = pause;
    }

    @Override
    public ApiAnswer ask(Request request) throws InterruptedException {
        return ask(request, () -> {});
    }

    /** The same; {@code again} is run each time before the request is sent once more, and keeps it back by an exception. */
    ApiAnswer ask(Request request, Runnable again) throws InterruptedException {
        var answer = reach.ask(request);
        var end = System.nanoTime() + pause.multipliedBy(WEBHOOK_PAUSES).toNanos();
        for (int i = 1;
                isWebhooks(answer)
                        ? !request.isRead() && (i < TRIES || System.nanoTime() - end < 0)
                        : i < TRIES && passing(request, answer);
                i++) {
            TimeUnit.NANOSECONDS.sleep(Math.max(pause.toNanos(), request.later().toNanos()));
            again.run();
            if (REFUSED.contains(answer.status()) || isWebhooks(answer)) {
                request.refused();
            }
            answer = reach.ask(request);
        }
        return answer;
    }

    /**
     * Finds an apiserver that has its etcd. One without lets each request wait for a minute; if it has started so, it has not read the
     * roles, and forbids everything, even the paths that are open to all. Other failed checks leave an apiserver of use.
     *
     * @return whether the first that was asked had none
     * @throws TransportException if none has answered so after some seconds
     */
    public boolean awaitEtcd() throws InterruptedException {
        var end = System.nanoTime() + pause.multipliedBy(3L * TRIES / 2).toNanos();
        for (int i = 1; ; i++) {
            var next = System.nanoTime() + pause.toNanos(); // an apiserver without etcd takes two seconds to say so
            var health = reach.ask(Request.get("/healthz"));
            // A gateway in front of a caller's client may forbid the first path, but not the second.
            var noRoles =
                    health.status() == 403 && reach.ask(Request.get("/version")).status() == 403;
            if (!noRoles && !health.body().contains("[-]etcd ")) {
                return i > 1;
            }
            if (i == TRIES || (i > 1 && !pause.isZero() && System.nanoTime() - end > 0)) {
                // After a timeout no other master's kubeconfig is tried, which could help only against a refusal.
                throw new TransportException(
                        noRoles ? TransportException.Kind.UNREACHABLE : TransportException.Kind.TIMEOUT,
                        Fleet.API.name(),
                        "the apiserver runs, but gets no answers from etcd");
            }
            reach.next();
            TimeUnit.NANOSECONDS.sleep(next - System.nanoTime());
        }
    }

    /** Whether a webhook could not be called, so that nothing was done. */
    private static boolean isWebhooks(ApiAnswer answer) {
        return answer.status() == 500 && answer.body().contains("failed calling webhook");
    }

    private static boolean passing(Request request, ApiAnswer answer) {
        return REFUSED.contains(answer.status())
                || (FAILED.contains(answer.status()) && repeatable(request) && !request.isDryRun());
    }

    private static boolean repeatable(Request request) {
        return request.isRead()
                || (request.method().equals("PATCH") && TWICE_IS_ONCE.contains(String.valueOf(request.contentType())));
    }

    @Override
    public ApiAnswer askThere(Request request) throws InterruptedException {
        return reach.askThere(request);
    }

    @Override
    public void close() {
        reach.close();
    }
}
