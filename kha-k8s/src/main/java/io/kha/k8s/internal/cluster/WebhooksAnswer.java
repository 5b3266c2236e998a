package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.DryRun;
import io.kha.internal.recipe.workloads.Budgets;
import io.kha.internal.recipe.workloads.Webhooks;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Shown;
import io.kha.step.Seen;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * {@code api/webhooks}: the API can call each admission webhook without which it creates no pod. A dry run of a pod makes it call them, and
 * stores nothing. A webhook that denies this pod works.
 */
final class WebhooksAnswer extends ApiCheck {
    private static final List<String> KINDS = List.of("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration");

    /** Passes the restricted Pod Security Standard, whose seccompProfile is a field from 1.19 on. No registry has its image. */
    private static final Doc POD = Doc.parse("""
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "kha-dry-run", "labels": {"io.kha/verify": "dry-run"}},
             "spec": {"automountServiceAccountToken": false,
              "securityContext": {"runAsNonRoot": true, "seccompProfile": {"type": "RuntimeDefault"}},
              "containers": [{"name": "none", "image": "kha.invalid/none:1",
               "securityContext": {"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}}}]}}
            """);

    WebhooksAnswer() {
        super("api/webhooks", cluster -> cluster.kubernetes().atLeast(1, 19));
    }

    static String path(String kind) {
        return "/apis/admissionregistration.k8s.io/v1/" + kind.toLowerCase(Locale.ROOT) + "s";
    }

    @Override
    List<String> paths(Cluster cluster) {
        return KINDS.stream().map(WebhooksAnswer::path).toList();
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        for (var kind : KINDS) {
            for (var configuration : Doc.list(api, path(kind))) {
                var object = kind.toLowerCase(Locale.ROOT) + " " + configuration.name();
                for (var hook : configuration.at("webhooks").items()) {
                    namespace(hook, api)
                            .flatMap(namespace -> failure(hook, namespace, api))
                            .ifPresent(why -> findings.error(
                                    "",
                                    "the API refuses new pods, because it cannot call the webhook " + hook.text("name")
                                            + " of the " + kind + " " + configuration.name() + ": " + why,
                                    Remedies.of(
                                                    "repair the webhook's server, which ",
                                                    Remedies.inspect(List.of(), "kubectl describe " + object),
                                                    " names")
                                            .or(
                                                    "if it is gone for good, run ",
                                                    Remedies.command(List.of(), "kubectl delete " + object))));
                }
            }
        }
    }

    /** A namespace in which the pod needs this webhook. Webhooks share {@code default} if they can, so that one dry run does for them. */
    private static Optional<String> namespace(Doc hook, Seen api) {
        if (!Webhooks.guardsPods(hook.node())
                || !Budgets.selects(hook.at("objectSelector").node(), POD.node())) {
            return Optional.empty();
        }
        return Doc.list(api, "/api/v1/namespaces").stream()
                .filter(it -> !it.has("metadata", "deletionTimestamp"))
                .filter(it -> Budgets.selects(hook.at("namespaceSelector").node(), it.node()))
                .map(Doc::name)
                .min(Comparator.comparing(name -> !name.equals("default")));
    }

    /** A server-side apply of a pod that does not exist is admitted as a CREATE. */
    static DryRun dryRun(String namespace) {
        var target = "/api/v1/namespaces/" + namespace + "/pods/" + POD.name() + "?fieldManager=kha-dry-run";
        return new DryRun(target, "application/apply-patch+yaml", POD.node().toString());
    }

    /** Why the API cannot call the webhook; empty if it can, or if that is unknown. */
    private static Optional<String> failure(Doc hook, String namespace, Seen api) {
        var answer = dryRun(namespace).answer(api);
        if (answer.found()) {
            return Optional.empty();
        }
        var message = new Doc(JsonTrees.orMissing(answer.body())).text("message");
        var failed = "failed calling webhook \"" + hook.text("name") + "\": ";
        if (answer.status() == 500 && message.contains(failed)) {
            return Optional.of(Shown.reason(message.substring(message.indexOf(failed) + failed.length())));
        }
        if (answer.status() == 504 && hook.number("timeoutSeconds") >= DryRun.SECONDS) {
            return Optional.of("it or another webhook did not answer within " + DryRun.SECONDS + " seconds");
        }
        // The API tells only the first refusal, and calls no webhook with side effects in a dry run.
        var service = hook.at("clientConfig", "service");
        var path = "/api/v1/namespaces/" + service.text("namespace") + "/services/" + service.text("name");
        return service.has("name")
                        && !hook.has("matchConditions")
                        && Doc.object(api, path).isEmpty()
                ? Optional.of("its Service " + service.text("namespace") + "/" + service.text("name") + " is missing")
                : Optional.empty();
    }
}
