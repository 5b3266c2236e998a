package io.kha.internal.objects;

import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.orMissing;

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
 * A PATCH that the API answers without storing it, so a plan may send it. It travels as a read whose path has the request after a {@code #}.
 *
 * @param target the object's path with a query
 */
public record DryRun(String target, String contentType, String body) {
    private static final String LIMIT = "&timeout=20s";
    private static final String QUERY = "&dryRun=All";
    private static final Pattern IMMUTABLE = Pattern.compile(
            "is immutable|Forbidden: updates to|may not change once set|cannot change roleRef|may not be changed");

    public Read.Api read() {
        return new Read.Api(path() + "#" + contentType + " " + body);
    }

    /** With a limit, because a webhook that hangs would make the whole API seem silent. */
    public String path() {
        return target + LIMIT + QUERY;
    }

    public static Optional<DryRun> of(Read<?> read) {
        if (!(read instanceof Read.Api api) || !api.path().contains(LIMIT + QUERY + "#")) {
            return Optional.empty();
        }
        var parts = api.path().split(LIMIT + QUERY + "#", 2);
        var request = parts[1].split(" ", 2);
        return Optional.of(new DryRun(parts[0], request[0], request[1]));
    }

    /** The path of a read without a request, which may have secrets. */
    public static String shown(Read.Api read) {
        return of(read).map(DryRun::path).orElse(read.path());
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
                : Optional.of(Decision.refused(
                        "add-on " + addon,
                        object + " would get new values in " + Lists.few(fields) + ", but these fields are immutable",
                        "revert that change; or " + remedy + ", then plan again"));
    }

    @Override
    public String toString() {
        return path();
    }
}
