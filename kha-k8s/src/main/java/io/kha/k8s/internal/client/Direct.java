package io.kha.k8s.internal.client;

import io.kha.transport.ApiAnswer;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.ApiException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import okhttp3.Call;
import okhttp3.Callback;
import okhttp3.EventListener;
import okhttp3.OkHttpClient;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * With a client that the caller brings and keeps: its pool and threads are used, and left open; only what it carries here is ended. Nothing
 * else of kha's needs client-java or OkHttp.
 */
public final class Direct implements Reach {
    /** OkHttp's own clock ends a request in time, but runs only from when its dispatcher, which may be a caller's, begins it. */
    private static final Duration LATER = Duration.ofSeconds(1);

    private final ApiClient client;
    private final OkHttpClient http;

    /** A connection that the server ended meanwhile is found out by a request, which a read may be: OkHttp takes the next. */
    private final OkHttpClient reading;

    private final Duration limit;
    private volatile @Nullable Call running;
    private volatile boolean closed;

    public Direct(ApiClient client, Deadlines deadlines) {
        this.client = client;
        http = client.getHttpClient()
                .newBuilder()
                .retryOnConnectionFailure(false)
                .eventListenerFactory(Direct::listener)
                .build();
        reading = http.newBuilder().retryOnConnectionFailure(true).build();
        limit = deadlines.call();
    }

    private static EventListener listener(Call call) {
        var request = call.request().tag(Request.class);
        return new EventListener() {
            @Override
            public void requestHeadersStart(Call c) {
                if (request != null) {
                    request.sending();
                }
            }
        };
    }

    @Override
    public ApiAnswer ask(Request request) throws InterruptedException {
        try {
            return carry(request);
        } catch (IOException e) {
            throw Failure.exception(request, List.of(new Failure("", e)));
        }
    }

    @Override
    public ApiAnswer askThere(Request request) throws InterruptedException {
        try {
            return carry(request);
        } catch (IOException e) {
            return new ApiAnswer(0, new Failure("", e).toString());
        }
    }

    private ApiAnswer carry(Request request) throws IOException, InterruptedException {
        var call = (request.isRead() ? reading : http).newCall(withCredentials(request));
        running = call; // first: who closes from now on cancels it
        try {
            if (closed) {
                throw new IOException("the connection is closed");
            }
            return carry(request, call);
        } finally {
            running = null;
        }
    }

    /** The same request as the caller's client sends it. A program in the cluster, asked without TLS, gets no credentials. */
    okhttp3.Request withCredentials(Request request) {
        if (!request.anywhere() && !Server.of(request.target()).tls()) {
            return new okhttp3.Request.Builder()
                    .url(request.target())
                    .tag(Request.class, request)
                    .build();
        }
        var headers = new HashMap<String, String>();
        headers.put("Accept", "application/json");
        if (request.contentType() != null) {
            headers.put("Content-Type", request.contentType());
        }
        try {
            return client.buildRequest(
                            request.anywhere() ? client.getBasePath() : "",
                            request.target(),
                            request.method(),
                            new ArrayList<>(),
                            new ArrayList<>(),
                            request.body().length == 0 ? null : request.body(),
                            headers,
                            new HashMap<>(),
                            new HashMap<>(),
                            new String[] {"BearerToken"},
                            null)
                    .newBuilder()
                    .tag(Request.class, request)
                    .build();
        } catch (ApiException e) {
            throw new IllegalArgumentException("not a request: " + request.method() + " " + request.target(), e);
        }
    }

    private ApiAnswer carry(Request request, Call call) throws IOException, InterruptedException {
        var answer = new CompletableFuture<ApiAnswer>();
        call.timeout().timeout(limit.toNanos(), TimeUnit.NANOSECONDS);
        call.enqueue(new Callback() {
            @Override
            public void onFailure(Call c, IOException e) {
                answer.completeExceptionally(e);
            }

            @Override
            public void onResponse(Call c, Response response) {
                try (response) {
                    request.answered(response.header("Retry-After"));
                    answer.complete(answer(response));
                } catch (Throwable e) { // nobody else is told of it any more: OkHttp calls back once
                    answer.completeExceptionally(e);
                }
            }
        });
        try {
            return answer.get(limit.plus(LATER).toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            call.cancel();
            throw e;
        } catch (TimeoutException _) {
            call.cancel();
            throw new InterruptedIOException("timeout: other requests of the same client may have kept it waiting");
        } catch (ExecutionException e) {
            throw Failure.cause(e);
        }
    }

    private static ApiAnswer answer(Response response) throws IOException {
        var body = response.body();
        if (body.source().request(TooLarge.LIMIT + 1)) {
            var url = response.request().url();
            throw new TooLarge(url.encodedPath() + (url.encodedQuery() == null ? "" : "?" + url.encodedQuery()));
        }
        return new ApiAnswer(response.code(), body.string());
    }

    @Override
    public void close() {
        closed = true;
        var call = running;
        if (call != null) {
            call.cancel();
        }
    }
}
