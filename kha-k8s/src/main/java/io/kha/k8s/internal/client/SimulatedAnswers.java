package io.kha.k8s.internal.client;

import io.kha.Cluster;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.ApiAnswer;
import io.kha.transport.TransportException;
import java.io.IOException;
import java.util.Objects;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.Protocol;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okio.Buffer;

/** Answers the requests of a client from a simulated cluster. Sends nothing. */
public record SimulatedAnswers(SimulatedFleet fleet, Cluster cluster) implements Interceptor {
    @Override
    @SuppressWarnings("deprecation") // OkHttp 3, which fabric8 6 brings, has only this order of arguments
    public Response intercept(Chain chain) throws IOException {
        var request = chain.request();
        var url = request.url();
        var query = url.encodedQuery();
        var body = request.body();
        var text = new Buffer();
        if (body != null) {
            body.writeTo(text);
        }
        ApiAnswer answer;
        try {
            answer = fleet.ask(
                    cluster,
                    request.method(),
                    url.encodedPath() + (query == null ? "" : "?" + query),
                    body == null ? "" : Objects.toString(body.contentType(), ""),
                    text.readUtf8());
        } catch (TransportException e) {
            throw new IOException(e.getMessage(), e);
        }
        return new Response.Builder()
                .request(request)
                .protocol(Protocol.HTTP_1_1)
                .code(answer.status())
                .message("")
                .body(ResponseBody.create(MediaType.get("application/json"), answer.body()))
                .build();
    }
}
