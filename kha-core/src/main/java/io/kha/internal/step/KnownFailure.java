package io.kha.internal.step;

import io.kha.ErrorCode;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The causes that a failed program's output shows, and that callers react to differently. The first match counts. */
public enum KnownFailure {
    DISK_FULL(
            ErrorCode.DISK_FULL,
            false,
            "no space left on device|disk quota exceeded|enough free space in|more space needed on the",
            "free space on the host"),
    READ_ONLY(ErrorCode.OPERATION_FAILED, false, "read-only file system", "make the file system writable"),
    PACKAGE_LOCK(
            ErrorCode.HOST_BUSY,
            false,
            "could not get lock /var|unable to acquire the dpkg|(obtain the|can't create) transaction lock"
                    + "|dpkg: error: .* locked by another process|waiting for process with pid \\d+ to finish\\.\\s*\\z",
            "wait until the other package manager on the host has finished, such as unattended-upgrades or cloud-init"),
    DNS(
            ErrorCode.DNS_FAILED,
            true,
            "temporary failure (resolving|in name resolution)|could(n't| not) resolve (host|proxy|')"
                    + "|dial tcp: lookup \\S+.*(no such host|server misbehaving|i/o timeout|connection refused)",
            "wait until DNS works again, or check the name shown above and the host's DNS servers"),
    SITE_UNAVAILABLE(
            ErrorCode.DOWNLOAD_FAILED,
            true,
            "toomanyrequests|\\b(429|5\\d\\d):? +(too many|internal server|bad gateway|service|gateway time)"
                    + "|status( code)?:? (429|5\\d\\d)\\b",
            "wait until the registry or repository has recovered or its rate limit has passed, or use a mirror"),
    SITE_UNREACHABLE(
            ErrorCode.DOWNLOAD_FAILED,
            true,
            "(/v2/|failed to fetch ).*(timeout|timed out|connection refused|connection reset|unreachable|no route to host)"
                    + "|curl error \\((7|28)\\)",
            "check that the host can reach the registry or repository shown above"),
    IMAGE_MISSING(
            ErrorCode.DOWNLOAD_REFUSED,
            true,
            "manifest unknown|pull access denied|no match(ing manifest| for platform)"
                    + "|failed to resolve (reference|image).*(not found|401 unauthorized|403 forbidden)",
            "check the image's name and tag, that the registry has it, and the credentials for that registry");

    private static final Pattern DOWNLOAD = Pattern.compile(
            "(?i)pull|failed to (fetch|download)|failure resolving '|curl error|curl: \\(6\\)|chart repository");

    /** kubeadm and apt go on after these, for example if a node's name is not in DNS. */
    private static final Pattern WARNING =
            Pattern.compile("(?m)^[ \\t]*(\\[WARNING |W\\d{4} |Waiting for cache lock).*");

    @SuppressWarnings("ImmutableEnumChecker") // codes are immutable
    private final ErrorCode code;

    private final boolean ofDownloads;
    private final Pattern output;
    private final String remedy;

    KnownFailure(ErrorCode code, boolean ofDownloads, String output, String remedy) {
        this.code = code;
        this.ofDownloads = ofDownloads;
        this.output = Pattern.compile(output, Pattern.CASE_INSENSITIVE);
        this.remedy = remedy;
    }

    public static Optional<KnownFailure> of(Op op, OpResult result) {
        var said = WARNING.matcher(result.err() + "\n" + result.out()).replaceAll("");
        if (said.contains("E: Sub-process /")) { // dpkg ran, so apt-get had its locks and its packages
            return Stream.of(DISK_FULL, READ_ONLY)
                    .filter(it -> it.isIn(said, false))
                    .findFirst();
        }
        if (!op.changes() || op instanceof Op.Api) {
            return inLog(said);
        }
        boolean downloads = switch (op) {
            case Op.Install _, Op.RunContainer _ -> true;
            case Op.Exec exec -> exec.argv().stream().anyMatch(word -> word.startsWith("pull-"));
            default -> false;
        };
        return Stream.of(values())
                .filter(it -> it.isIn(said, it.ofDownloads && !downloads))
                .findFirst();
    }

    /** Services log network errors all the time, so these count only in a line about a pull. */
    public static Optional<KnownFailure> inLog(String log) {
        return Stream.of(values())
                .filter(it -> it.isIn(log, it != DISK_FULL && it != READ_ONLY))
                .findFirst();
    }

    private boolean isIn(String text, boolean onlyAboutDownloads) {
        var parts = onlyAboutDownloads ? text.lines().filter(DOWNLOAD.asPredicate()) : Stream.of(text);
        return parts.anyMatch(output.asPredicate());
    }

    public ErrorCode code() {
        return code;
    }

    public Remedies remedies() {
        return this == READ_ONLY ? Remedy.REPAIR_DISK.as(remedy) : Remedies.manual(remedy);
    }
}
