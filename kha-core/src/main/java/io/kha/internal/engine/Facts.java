package io.kha.internal.engine;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Plan;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.shell.OtherUserException;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.Fleet;
import io.kha.step.UnknownRead;
import io.kha.transport.FileState;
import io.kha.transport.Read;
import io.kha.transport.TransportException;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The hosts' answers to reads. Used only on the thread that runs the plan. */
final class Facts {
    private static final Object NONE = new Object(); // asked, and no answer
    private static final int LONG = 4096;

    /** The time when a host was asked and the time when its answer arrived, by this machine's clock. */
    record Span(Instant asked, Instant answered) {}

    private record Answer(Object value, Span span, long number) {}

    private static final class OfHost {
        /** Every read that was ever sent, in order. */
        final Map<Read<?>, Answer> answers = new LinkedHashMap<>();

        int forgotten;

        @Nullable
        String silent = "not asked yet";

        TransportException.@Nullable Kind kind;

        @Nullable
        KhaException trouble;

        @Nullable
        Diagnostic leftOut;
    }

    private final Map<Host, OfHost> hosts = new LinkedHashMap<>();
    private final Map<String, FileState> longFiles = new HashMap<>();
    final Map<Object, Map.Entry<Object, Object>> parsed = new HashMap<>();
    final MastersRecord masters = new MastersRecord();
    private final ReadErrors readErrors = new ReadErrors();
    private final Supplier<Instant> clock;
    private final Redactor redactor;
    private long count;
    private long watchedBefore;
    private BiConsumer<Host, Read<?>> watcher = (_, _) -> {};

    /** Of the plan that is being applied; null while one is made. */
    @Nullable
    PlanBounds approved;

    /** The plan that the caller passed to the apply, once its steps run. */
    @Nullable
    Plan applied;

    Facts(Supplier<Instant> clock, Redactor redactor) {
        this.clock = clock;
        this.redactor = redactor;
    }

    /** Cleans the words of hosts. Answers stay as they are, because steps decide on them. */
    Redactor redactor() {
        return redactor;
    }

    /** Errors of programs that could not answer a read. */
    ReadErrors readErrors() {
        return readErrors;
    }

    /** The time of this machine. */
    Instant now() {
        return clock.get();
    }

    private OfHost of(Host host) {
        return hosts.computeIfAbsent(host, _ -> new OfHost());
    }

    /** Keeps the answers of a host that was asked at the time {@code then}. */
    void answered(Host host, Instant then, Iterable<Read<?>> asked, Map<Read<?>, Object> answers) {
        var facts = of(host);
        var span = new Span(then, now());
        facts.silent = null;
        for (var read : asked) {
            var answer = answers.get(read);
            facts.answers.put(read, new Answer(answer == null ? NONE : shared(answer), span, count++));
        }
        masters.answered(host, this);
    }

    /** How many answers have come so far. */
    long count() {
        return count;
    }

    /** Computes something, and tells {@code used} of each answer that it takes from those before a {@link #count}. */
    <T> T watching(long before, BiConsumer<Host, Read<?>> used, Supplier<T> work) {
        watchedBefore = before;
        watcher = used;
        try {
            return work.get();
        } finally {
            watchedBefore = 0;
        }
    }

    /** Keeps a long file once, however many hosts have it: a list of all hosts would otherwise take their square. */
    private Object shared(Object answer) {
        return answer instanceof FileState file && file.text() != null && file.size() > LONG
                ? longFiles.merge(file.sha256(), file, (first, later) -> first.equals(later) ? first : later)
                : answer;
    }

    /** Forgets the answers of a host, so that they are read again. */
    void forget(Host host) {
        of(host).answers.clear();
        of(host).forgotten++;
    }

    /** To be called when a host is asked. Tells later whether its answers were forgotten meanwhile: then the new ones may be as old. */
    BooleanSupplier outdated(Host host) {
        var then = of(host).forgotten;
        return () -> of(host).forgotten != then;
    }

    /** Forgets some reads of a host, so that they are not repeated with the others. */
    void forget(Host host, Set<Read<?>> reads) {
        of(host).answers.keySet().removeAll(reads);
    }

    /** Notes that a host does not answer. */
    void silent(Host host, ErrorCode code, String why) {
        var facts = of(host);
        facts.silent = redactor.masked(why);
        facts.kind = null;
        facts.trouble = code.exception(facts.silent);
    }

    /** Notes that a host does not answer, or refuses this user. */
    void silent(Host host, TransportException trouble) {
        // Whoever shows it names the host. The API's trouble may be that of a master.
        var why = trouble.host().equals(host.name()) ? trouble.reason() : String.valueOf(trouble.getMessage());
        silent(host, trouble.code(), why);
        of(host).kind = trouble.kind();
        of(host).trouble = redactor.masked(trouble);
    }

    /** The {@link #silence}, with the details of its cause unless that is about another host, as it may be for the API. */
    Diagnostic whySilent(Host host) {
        var it = trouble(host).diagnostics().getFirst();
        var plain = Diagnostic.error(host.name(), String.valueOf(silence(host)), "");
        return it.where().equals(host.name()) && !it.details().isEmpty()
                ? plain.withText(it.what(), it.headline(), it.details())
                : plain;
    }

    /** The {@link #silence} as an exception. */
    KhaException trouble(Host host) {
        return Objects.requireNonNullElseGet(
                of(host).trouble, () -> ErrorCode.INVALID_RECIPE.exception("not asked yet"));
    }

    /** Treats a host that answers like one that does not. It is neither asked nor locked again. */
    void leaveOut(Host host, Diagnostic warning) {
        // Only a host of another cluster is left out with an error.
        var code = warning.isError() ? ErrorCode.OTHER_CLUSTER : ErrorCode.HOST_LEFT_OUT;
        silent(host, code, warning.what());
        of(host).leftOut = Diagnostics.coded(code, warning);
        masters.leaveOut(host);
    }

    /** Why a host is left out, which is an error if another cluster has it; null for any other host. */
    @Nullable
    Diagnostic leftOut(Host host) {
        return of(host).leftOut;
    }

    /** Whether the host answered, but not as it should or not to this user. */
    boolean refuses(Host host) {
        return isRefusal(of(host).kind);
    }

    private static boolean isRefusal(TransportException.@Nullable Kind kind) {
        return kind == TransportException.Kind.HOST_KEY
                || kind == TransportException.Kind.AUTHENTICATION
                || kind == TransportException.Kind.REFUSED;
    }

    /** Whether the host was asked, and its silence may end by itself. */
    boolean isOutOfReach(Host host) {
        var facts = of(host);
        return facts.silent != null && mayPass(facts.kind);
    }

    /** Whether a later try can succeed although nobody mends anything. */
    static boolean mayPass(TransportException.@Nullable Kind kind) {
        return kind == TransportException.Kind.UNREACHABLE || kind == TransportException.Kind.TIMEOUT;
    }

    /** What to do about a host that is silent. */
    Remedies remedy(Host host) {
        return remedy(host, of(host).trouble);
    }

    static Remedies remedy(Host host, @Nullable Throwable trouble) {
        if (trouble instanceof OtherUserException it) {
            return Remedies.of(it.diagnostics().getFirst());
        }
        var kind = trouble instanceof TransportException it ? it.kind() : null;
        if (kind == TransportException.Kind.HOST_KEY) {
            return Remedies.manual("find out which machine answers at this address before you do anything else");
        }
        if (!isRefusal(kind) || host.equals(Fleet.API)) {
            return FailureRemedies.reach(host);
        }
        return kind == TransportException.Kind.AUTHENTICATION
                ? Remedy.FIX_LOGIN.on(host)
                : Remedies.manual("fix the cause of this error");
    }

    boolean refusesLogin(Host host) {
        return of(host).kind == TransportException.Kind.AUTHENTICATION;
    }

    /** Why the host does not answer; null when it does. */
    @Nullable
    String silence(Host host) {
        return of(host).silent;
    }

    private Answer answer(Host host, Read<?> read) {
        var facts = of(host);
        var answer = facts.answers.get(read);
        if (facts.silent != null) {
            var words = refuses(host) ? facts.silent : "";
            throw new UnknownRead(host, read, UnknownRead.Why.UNREACHABLE, words, trouble(host));
        }
        if (answer == null) {
            throw new UnknownRead(host, read, UnknownRead.Why.UNASKED).with(unaskedUnderKeptNames(host));
        }
        if (answer.number() < watchedBefore) {
            watcher.accept(host, read);
        }
        if (answer.value() == NONE) {
            throw new UnknownRead(
                    host, read, UnknownRead.Why.UNANSWERED, redactor.masked(readErrors.words(host, read)));
        }
        return answer;
    }

    /** When the read was sent and answered. */
    Span span(Host host, Read<?> read) {
        return answer(host, read).span();
    }

    /** The answer, which is never null. */
    Object get(Host host, Read<?> read) {
        var answer = answer(host, read).value();
        if (answer instanceof FileState f && f.isFile() && f.text() == null && f.secret() == null) {
            if (read instanceof Read.File r && r.depth() != Read.Depth.DIGEST) {
                throw new UnknownRead(host, read, UnknownRead.Why.TOO_LARGE);
            }
        }
        return answer;
    }

    /** The answer if there is one. */
    @Nullable
    Object find(Host host, Read<?> read) {
        var facts = of(host);
        var answer = facts.silent == null ? facts.answers.get(read) : null;
        return answer == null || answer.value() == NONE ? null : answer.value();
    }

    /** Every read that was ever sent to the host, in order. */
    Set<Read<?>> asked(Host host) {
        return Collections.unmodifiableSet(of(host).answers.keySet());
    }

    /** See {@link MastersRecord#underKeptNames}. */
    List<Read<?>> unaskedUnderKeptNames(Host host) {
        return masters.underKeptNames(asked(host)).stream()
                .filter(read -> !asked(host).contains(read))
                .toList();
    }

    /** A plan's problems, each once and without secrets. Those that got no code are about the recipe itself. */
    List<Diagnostic> diagnostics(List<Diagnostic> problems, Collection<Host> hosts) {
        var all = Lists.grouped(problems, it -> List.of(it.severity(), it.message())).values().stream()
                .map(equal -> Diagnostics.coded(ErrorCode.INVALID_RECIPE, equal.getFirst()))
                .map(it -> it.redacted(redactor()::clean))
                .toList();
        return Diagnostics.withHosts(
                all, hosts.stream().filter(it -> !it.equals(Fleet.API)).toList());
    }
}
