package io.kha.k8s.internal.application;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.Version;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Kinds;
import io.kha.internal.step.ErrorCodes;
import io.kha.k8s.internal.client.Change;
import io.kha.k8s.internal.client.Deadlines;
import io.kha.k8s.internal.client.Direct;
import io.kha.k8s.internal.client.Request;
import io.kha.k8s.internal.client.RetriedRequests;
import io.kha.k8s.internal.client.Wait;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Op;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Reads and changes objects with a caller's client, which stays open. Each problem becomes a {@link KhaException}. */
public final class Api {
    private final RetriedRequests reach;

    public Api(ApiClient client) {
        reach = new RetriedRequests(new Direct(client, Deadlines.DEFAULT), Duration.ofSeconds(1));
    }

    private interface Work<T> {
        T run() throws InterruptedException;
    }

    private static <T> T interruptible(Work<T> work) {
        try {
            return work.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ErrorCode.INTERRUPTED.exception(
                    "interrupted; the cluster keeps rolling out the changes that it has already received", e);
        }
    }

    private ApiAnswer ask(String path) {
        var answer = interruptible(() -> reach.ask(Request.get(path)));
        if (!answer.found() && answer.status() != 404) {
            throw ErrorCodes.ofStatus(answer.status())
                    .exception("GET " + path + " answered " + answer.status() + ": "
                            + Doc.parse(answer.body()).text("message"));
        }
        return answer;
    }

    /** An object; empty if there is none. */
    public Optional<Doc> object(String path) {
        var answer = ask(path);
        return answer.found() ? Optional.of(Doc.parse(answer.body())) : Optional.empty();
    }

    /** The items of a list. */
    public List<Doc> list(String path) {
        return object(path).map(list -> list.at("items").items()).orElse(List.of());
    }

    /** An answer that is no object, such as a log; empty if the API cannot give it. */
    String text(String path) {
        var answer = interruptible(() -> reach.ask(Request.get(path)));
        return answer.found() ? answer.body() : "";
    }

    /** The version of Kubernetes. */
    public Version version() {
        var version = object("/version").map(v -> v.text("gitVersion")).orElse("");
        return Version.parse(version.replaceFirst("^(v?\\d+\\.\\d+\\.\\d+).*", "$1"));
    }

    /** Carries out a request that changes something, or waits. */
    public void carryOut(Op op) {
        var result = interruptible(() -> switch (op) {
            case Op.Api api -> new Change(reach).carryOut(api, () -> {});
            case Op.AwaitCondition await -> new Wait(reach).carryOut(await, Watch.NONE);
            default -> throw new IllegalArgumentException(op.describe() + " is not for the API");
        });
        if (!result.ok()) {
            throw ErrorCodes.ofFailed(op, result).exception("cannot " + op.describe() + ": " + result.err());
        }
    }

    /** Lets time pass between two looks. */
    static void pause(Duration time) {
        interruptible(() -> {
            TimeUnit.NANOSECONDS.sleep(time.toNanos());
            return true;
        });
    }

    /** The objects of a kind, as the API itself says. */
    Kinds.Resource resource(Kinds kinds, Doc object) {
        var version = object.text("apiVersion");
        var kind = object.text("kind");
        return kinds.defined(version, kind).or(() -> served(version, kind)).orElseThrow(() -> {
            var others = versions(Kinds.group(version)).stream()
                    .filter(other -> served(other, kind).isPresent())
                    .toList();
            return ErrorCode.NOT_FOUND.exception("the cluster has no " + kind + " of " + version + ": "
                    + (others.isEmpty()
                            ? "install the CRD of this kind, or remove the object from the manifest"
                            : "write apiVersion: " + others.getFirst()));
        });
    }

    private Optional<Kinds.Resource> served(String version, String kind) {
        return object(Kinds.discovery(version)).flatMap(list -> Kinds.served(list, kind));
    }

    /** The versions of a group; of the first group when it is empty. */
    private List<String> versions(String group) {
        return group.isEmpty()
                ? List.of("v1")
                : object("/apis/" + group).stream()
                        .flatMap(g -> g.at("versions").items().stream())
                        .map(v -> v.text("groupVersion"))
                        .toList();
    }

    /** Whether an exception is only about this moment: nothing answers. */
    static boolean passing(KhaException e) {
        return e instanceof TransportException t
                && (t.kind() == TransportException.Kind.UNREACHABLE || t.kind() == TransportException.Kind.TIMEOUT);
    }
}
