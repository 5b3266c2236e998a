package io.kha.internal.simulation.objects;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.recipe.workloads.Budgets;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Admission webhooks for pods. One admits every pod while its service has a ready pod. Called with the fleet's lock held. */
public record Admission(ApiObjects objects) {
    /** The API's answer to a new pod that a webhook keeps out; empty if the pod is admitted. */
    public Optional<String> refusal(String namespace, JsonNode pod) {
        var own = Objects.requireNonNullElseGet(objects.get("namespaces", "", namespace), Json::object);
        return webhooks()
                .filter(hook -> !asText(hook.path("failurePolicy")).equals("Ignore"))
                .filter(hook -> Lists.stream(hook.path("rules")).anyMatch(Admission::isForNewPods))
                .filter(hook -> Budgets.selects(hook.path("namespaceSelector"), own)
                        && Budgets.selects(hook.path("objectSelector"), pod))
                .flatMap(hook -> silence(hook.at("/clientConfig/service")).stream()
                        .map(why -> "Internal error occurred: failed calling webhook \"" + asText(hook.path("name"))
                                + "\": failed to call webhook: " + why))
                .findFirst();
    }

    private static boolean isForNewPods(JsonNode rule) {
        return JsonTrees.texts(rule.path("operations")).stream().anyMatch(Set.of("CREATE", "*")::contains)
                && JsonTrees.texts(rule.path("apiGroups")).stream().anyMatch(Set.of("", "*")::contains)
                && JsonTrees.texts(rule.path("resources")).stream()
                        .anyMatch(Set.of("pods", "pods/*", "*", "*/*")::contains);
    }

    private Stream<JsonNode> webhooks() {
        return Stream.of("mutatingwebhookconfigurations", "validatingwebhookconfigurations")
                .flatMap(resource -> objects.list(resource, "").stream())
                .flatMap(configuration -> Lists.stream(configuration.path("webhooks")))
                .filter(hook -> hook.path("clientConfig").has("service"));
    }

    private Optional<String> silence(JsonNode service) {
        var name = asText(service.path("name"));
        if (objects.get(path(service, "services")) == null) {
            return Optional.of("service \"" + name + "\" not found");
        }
        var endpoints = objects.get(path(service, "endpoints"));
        return endpoints == null || endpoints.at("/subsets/0/addresses").isEmpty()
                ? Optional.of("no endpoints available for service \"" + name + "\"")
                : Optional.empty();
    }

    /** Lists the ready pods of the webhooks' services. */
    public void publishEndpoints() {
        for (var named :
                webhooks().map(hook -> hook.at("/clientConfig/service")).toList()) {
            var service = objects.get(path(named, "services"));
            if (service == null || service.at("/spec/selector").isEmpty()) {
                continue;
            }
            var selector = Json.object().set("matchLabels", service.at("/spec/selector"));
            var endpoints = Json.object();
            objects.list("pods", asText(named.path("namespace"))).stream()
                    .filter(pod -> Selectors.has(pod, "Ready") && Budgets.selects(selector, pod))
                    .forEach(pod -> endpoints
                            .withArray("/subsets/0/addresses")
                            .addObject()
                            .put("ip", "10.244.0.2")
                            .set("nodeName", pod.at("/spec/nodeName")));
            objects.put(path(named, "endpoints"), endpoints);
        }
    }

    private static ApiPath path(JsonNode service, String resource) {
        return new ApiPath("v1", asText(service.path("namespace")), resource, asText(service.path("name")));
    }
}
