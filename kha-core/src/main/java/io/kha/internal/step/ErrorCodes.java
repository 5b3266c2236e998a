package io.kha.internal.step;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Fix;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Wording;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Shown;
import io.kha.step.Decision;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.Read;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The codes of what kha's steps and checks report. A step's usual one is in {@link StepId}, a check's in the resource {@code codes.properties}. */
public final class ErrorCodes {
    private static final Map<String, ErrorCode> USUAL = read();

    /** The form that {@link OpResult#err()} prescribes. */
    private static final Pattern HTTP_STATUS = Pattern.compile("HTTP (\\d{3})");

    private ErrorCodes() {}

    public static ErrorCode ofStep(String id) {
        return Declaration.of(id).code();
    }

    static ErrorCode usual(String id) {
        return StepId.of(id).isPresent()
                ? ofStep(id)
                : USUAL.getOrDefault(id, USUAL.getOrDefault(id.split("/", -1)[0], ErrorCode.CUSTOM));
    }

    /** For an HTTP status of the API that is an error; 0 stands for no answer. */
    public static ErrorCode ofStatus(int status) {
        return status == 0 || status == 429 || status >= 500 ? ErrorCode.API_UNAVAILABLE : ErrorCode.API_REJECTED;
    }

    public static ErrorCode ofFailed(Op op, OpResult result) {
        if (result.exit() == OpResult.FENCED) {
            return ErrorCode.TAKEN_OVER;
        }
        if (op instanceof Op.Api) {
            var status = HTTP_STATUS.matcher(result.err());
            return status.lookingAt() ? ofStatus(Integer.parseInt(status.group(1))) : ErrorCode.API_REJECTED;
        }
        boolean waited = op instanceof Op.Await || (op instanceof Op.AwaitCondition && result.exit() == 137);
        return KnownFailure.of(op, result)
                .map(KnownFailure::code)
                .orElse(waited ? ErrorCode.WAIT_TIMED_OUT : ErrorCode.OPERATION_FAILED);
    }

    /** For a read that the API has answered with an error. */
    public static UnknownRead unanswered(Read.Api read, int status, String words) {
        var cause = ofStatus(status).exception(words);
        return new UnknownRead(Fleet.API, read, UnknownRead.Why.UNANSWERED, words, cause);
    }

    /** A refusal with another code than its step's usual one. */
    public static Decision refused(ErrorCode code, String where, String what, String remedy) {
        return new Decision.Refused(Diagnostic.error(where, what, remedy).withCode(code));
    }

    public static Decision refused(Fleet fleet, ErrorCode code, String where, String what, Remedies remedies) {
        return new Decision.Refused(remedies.error(code, fleet.cluster().wording(), where, what));
    }

    /** The exception for something that some hosts lack. Those that do not answer may have it, so they are then the cause. */
    public static KhaException lacking(
            Fleet fleet, List<Host> hosts, ErrorCode otherwise, String what, Remedies remedies) {
        var wording = fleet.cluster().wording();
        var causes = hosts.stream()
                .flatMap(host -> fleet.connectionError(host).stream())
                .toList();
        if (causes.isEmpty()) {
            return remedies.isEmpty() ? otherwise.exception(what) : remedies.exception(otherwise, wording, what);
        }
        var lines = causes.stream().map(it -> "\n  - " + it.getMessage()).collect(Collectors.joining());
        // Hosts that refuse the login are reachable already.
        var help = remedies.when(!actions(remedies, wording).allMatch(Remedy.REACH::is)
                || !causes.stream().allMatch(it -> it.code().equals(ErrorCode.AUTHENTICATION_FAILED)));
        var message = what + (help.isEmpty() ? "" : ": " + help.text(wording)) + Shown.lines(lines);
        return causedBy(causes, message, it -> forSilent(it, help, wording));
    }

    private static Stream<Fix.Action> actions(Remedies remedies, Wording wording) {
        return remedies.fixes(wording).stream().flatMap(it -> it.actions().stream());
    }

    /** Bringing the host back comes first, unless the help has that already. */
    private static Diagnostic forSilent(Diagnostic host, Remedies remedies, Wording wording) {
        var back = host.code().retryable() ? Remedy.REACH : Remedy.FIX_LOGIN;
        boolean fits = host.code().retryable() || host.code().equals(ErrorCode.AUTHENTICATION_FAILED);
        boolean has = actions(remedies, wording).anyMatch(back::is);
        var first = host.remedies().isEmpty() ? back.on(host.where()).when(fits && !has) : Remedies.of(host);
        return first.or(remedies).to(host, wording).withHosts(List.of(host.where()));
    }

    /** Fails if something was not found while one of the hosts that may have it could not be asked. */
    public static void requireAnswers(Fleet fleet, List<Host> hosts, String what) {
        if (hosts.stream().anyMatch(host -> fleet.connectionError(host).isPresent())) {
            var silent = hosts.stream().filter(host -> !fleet.answers(host)).toList();
            var remedies = Remedy.REACH.on(silent).as("make these hosts reachable, then try again");
            throw lacking(fleet, hosts, ErrorCode.HOST_UNREACHABLE, what, remedies);
        }
    }

    /** The exception for something that every master of a built cluster has. */
    public static KhaException noMasterHas(Fleet fleet, String thing) {
        var cluster = fleet.cluster();
        boolean some = cluster.masters().stream().anyMatch(fleet::answers);
        var remedies = some
                ? Remedy.APPLY.as("apply a plan first").orAfter(", ", "or check the masters")
                : Remedy.REACH.on(cluster.masters()).as("make one reachable, then try again");
        var what = some ? "no master of " + cluster.name() + " that answers has " + thing : noMaster(fleet);
        return lacking(fleet, cluster.masters(), ErrorCode.NOT_BUILT, what, remedies);
    }

    /** Says that no master could be read. */
    public static String noMaster(Fleet fleet) {
        return "no master of " + fleet.cluster().name()
                + (fleet.cluster().masters().stream().anyMatch(fleet::refuses) ? " can be accessed" : " answers");
    }

    public static KhaException causedBy(
            List<? extends KhaException> causes, String message, UnaryOperator<Diagnostic> helped) {
        var all = causes.stream()
                .flatMap(it -> it.diagnostics().stream())
                .map(helped)
                .toList();
        var code = ErrorCode.likelyCause(all);
        var cause = causes.stream().filter(it -> it.code().equals(code)).findFirst();
        return new KhaException(all, message, cause.orElse(null));
    }

    private static Map<String, ErrorCode> read() {
        var table = new Properties();
        try (var in = Objects.requireNonNull(ErrorCodes.class.getResourceAsStream("codes.properties"))) {
            table.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return table.stringPropertyNames().stream()
                .flatMap(code -> Stream.of(table.getProperty(code).split(" ")).map(id -> Map.entry(id, code)))
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, it -> ErrorCode.of(it.getValue())));
    }
}
