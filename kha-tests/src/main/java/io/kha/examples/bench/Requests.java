package io.kha.examples.bench;

import io.kubernetes.client.util.Config;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import okhttp3.ConnectionPool;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;

/** Requests to one address, one after the other, each over a new connection. */
final class Requests implements AutoCloseable {
    /** What one came to: when it began, in seconds since the first, and how long it took; the reason is empty when it was answered. */
    record Answer(double at, double took, String failure) {
        boolean ok() {
            return failure.isEmpty();
        }
    }

    private static final Duration LIMIT = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final OkHttpClient client;
    private final Request request;
    private final List<Answer> answers = new ArrayList<>();
    private final long begun = System.nanoTime();
    private final Thread thread = new Thread(this::ask, "requests");
    private volatile boolean done;

    /** Begins to read an object through the cluster's endpoint; apiservers ask etcd for it. */
    static Requests toApi(byte[] kubeconfig) throws IOException {
        var api = Config.fromConfig(new ByteArrayInputStream(kubeconfig));
        return new Requests(api.getHttpClient(), api.getBasePath() + "/api/v1/namespaces/default");
    }

    /** Begins to ask. */
    Requests(OkHttpClient base, String url) {
        client = base.newBuilder()
                .protocols(List.of(Protocol.HTTP_1_1))
                .connectionPool(new ConnectionPool(0, 1, TimeUnit.MILLISECONDS))
                .retryOnConnectionFailure(false)
                .callTimeout(LIMIT)
                .build();
        request = new Request.Builder().url(url).header("Connection", "close").build();
        thread.start();
    }

    /** Seconds since the first. */
    double now() {
        return (System.nanoTime() - begun) / 1e9;
    }

    /** What those came to that began from then on. */
    List<Answer> since(double at) {
        synchronized (answers) {
            return answers.stream().filter(a -> a.at() >= at).toList();
        }
    }

    private void ask() {
        while (!done) {
            var at = now();
            var failure = "";
            try (var response = client.newCall(request).execute()) {
                failure = response.isSuccessful() ? "" : "HTTP " + response.code();
            } catch (IOException e) {
                failure = String.valueOf(e.getMessage());
            }
            synchronized (answers) {
                answers.add(new Answer(at, now() - at, failure));
            }
            Pause.of(PAUSE);
        }
    }

    @Override
    public void close() {
        done = true;
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
