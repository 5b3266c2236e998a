package io.kha.k8s.internal.client;

import static io.kha.internal.util.JsonTrees.JSON;

import io.kha.internal.objects.Doc;
import io.kha.transport.ApiAnswer;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Reads all pods, or all of a namespace, in pages, because a large cluster has more of them than fit into one answer. */
final class PagedReads {
    private PagedReads() {}

    /** The whole answer for a path, or the answer for the first page that failed. */
    static ApiAnswer get(Reach reach, String path) throws InterruptedException {
        if (!path.matches("/api/v1/pods(\\?.*)?|/api/v1/namespaces/[^/]+/pods")) {
            return reach.ask(Request.get(path));
        }
        var paged = path + (path.contains("?") ? "&" : "?") + "limit=500";
        var items = JSON.createArrayNode();
        for (var next = paged; ; ) {
            var answer = reach.ask(Request.get(next));
            var page = Doc.parse(answer.body());
            if (!answer.found() || !page.at("items").node().isArray()) {
                return answer;
            }
            for (var pod : page.at("items").items()) {
                pod.at("metadata").edit().remove("managedFields"); // half of a pod's text
                items.add(pod.node());
            }
            var token = page.text("metadata", "continue");
            if (token.isEmpty()) {
                page.edit().set("items", items);
                return new ApiAnswer(answer.status(), page.toString());
            }
            next = paged + "&continue=" + URLEncoder.encode(token, StandardCharsets.UTF_8);
        }
    }
}
