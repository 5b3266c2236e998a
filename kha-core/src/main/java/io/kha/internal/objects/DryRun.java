package io.kha.internal.objects;

import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.orMissing;

import io.kha.internal.remedy.Retry;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A PATCH that the API answers without storing it, so a plan may send it.
 *
 * @param target the object's path with a query
 */
public record DryRun(String target, String contentType, String body) {
    /** How long the API may take. */
    public static final int SECONDS = 20;

    private static final Pattern IMMUTABLE = Pattern.compile(
            "is immutable|Forbidden: updates to|may not change once set|cannot change roleRef|may not be changed");

    /** The request has a time limit, because a webhook that hangs would make the whole API seem unreachable. */
    public Read.Api read() {
        return new Read.Api(target + "&timeout=" + SECONDS + "s&dryRun=All", new Read.Patch(contentType, body));
    }

    public ApiAnswer answer(Seen api) {
        return api.get(read());
    }

    /** The fields that the API does not let change. */
    public List<String> immutable(Seen api) {
        return refused(api, IMMUTABLE.asPredicate());
    }

    /** Only their names, because the API's message quotes their values. */
    private List<String> refused(Seen api, Predicate<String> message) {
        var answer = answer(api);
        return Lists.stream(orMissing(answer.body()).at("/details/causes"))
                .filter(cause -> answer.status() == 422 && message.test(asText(cause.path("message"))))
                .map(cause -> asText(cause.path("field")))
                .distinct()
                .toList();
    }

    /** Why the API would not do this; empty if it would. */
    public Optional<String> failure(Seen api) {
        var fields = refused(api, _ -> true);
        return answer(api).found()
                ? Optional.empty()
                : Optional.of(
                        fields.isEmpty()
                                ? "the API answers a dry run with HTTP "
                                        + answer(api).status()
                                : "the API would refuse the add-on's " + Lists.few(fields));
    }

    /** Refuses a change of such fields. */
    public Optional<Decision> refusal(String addon, String object, Seen api) {
        var fields = immutable(api);
        var remedy = target.contains("/jobs/")
                ? "delete the Job"
                : target.contains("/statefulsets/")
                        ? "delete it with `kubectl delete --cascade=orphan`, which leaves its pods and PVCs"
                        : "delete the object if it holds no data";
        return fields.isEmpty()
                ? Optional.empty()
                : Optional.of(Retry.after(Decision.refused(
                        "add-on " + addon,
                        object + " would get new values in " + Lists.few(fields) + ", but these fields are immutable",
                        "revert that change; or " + remedy + ", then plan again")));
    }

    @Override
    public String toString() {
        return read().path();
    }
}
