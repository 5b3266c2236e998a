package io.kha;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.io.Serializable;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The kind of an error or warning. Unlike messages, ids never change. Later versions may add codes, so this is not an enum. Each code has
 * one instance. Immutable.
 */
public final class ErrorCode implements Serializable {
    private static final long serialVersionUID = 1L;
    private static final Map<String, ErrorCode> ALL = new LinkedHashMap<>();

    /** A host cannot be reached, its DNS name does not resolve, or the connection broke. */
    public static final ErrorCode HOST_UNREACHABLE = code("host-unreachable", true);
    /** A host's SSH host key is unknown or has changed. */
    public static final ErrorCode HOST_KEY = code("host-key", false);
    /** A host rejected the SSH user, the key or the password. */
    public static final ErrorCode AUTHENTICATION_FAILED = code("authentication-failed", false);
    /** A host did not answer in time. The running operation may have taken effect. */
    public static final ErrorCode HOST_TIMEOUT = code("host-timeout", true);
    /** A host refused sudo, forwarding or a shell. */
    public static final ErrorCode HOST_REFUSED = code("host-refused", false);
    /** Another run holds the lock. */
    public static final ErrorCode LOCKED = code("locked", true);
    /** Another run has taken over the lock that this run held on a host. */
    public static final ErrorCode TAKEN_OVER = code("taken-over", false);
    /** An operation of an earlier run is still running on a host, or another package manager holds its lock. */
    public static final ErrorCode HOST_BUSY = code("host-busy", true);
    /** A host sent an answer that kha does not understand. */
    public static final ErrorCode PROTOCOL_ERROR = code("protocol-error", false);
    /** The Kubernetes API does not answer, or is overloaded. */
    public static final ErrorCode API_UNAVAILABLE = code("api-unavailable", true);
    /** The Kubernetes API rejected a request. */
    public static final ErrorCode API_REJECTED = code("api-rejected", false);
    /** A file or an object of the cluster cannot be read, or is damaged. */
    public static final ErrorCode UNREADABLE_STATE = code("unreadable-state", false);
    /** The definition has a mistake or, as a warning, a risky setting. */
    public static final ErrorCode INVALID_DEFINITION = code("invalid-definition", false);
    /** A kubelet field has a value of the wrong type. This is a warning of reading a definition: validating and applying refuse the value. */
    public static final ErrorCode INVALID_KUBELET_VALUE = code("invalid-kubelet-value", false);
    /** The definition names a file, variable or address that the caller does not allow. */
    public static final ErrorCode NOT_ALLOWED = code("not-allowed", false);
    /** An argument or option is wrong, or the call is not possible now, as on a closed Kha. */
    public static final ErrorCode INVALID_CALL = code("invalid-call", false);
    /** A plan, backup, bundle, archive, manifest or key is damaged, or is of the wrong kind. */
    public static final ErrorCode INVALID_FILE = code("invalid-file", false);
    /** The steps of a recipe do not fit together, or a step or check breaks its contract. */
    public static final ErrorCode INVALID_RECIPE = code("invalid-recipe", false);
    /** A file or directory on the machine that runs kha cannot be read or written. */
    public static final ErrorCode LOCAL_IO = code("local-io", false);
    /** A library or binary on the machine that runs kha is missing or incompatible. */
    public static final ErrorCode MISSING_DEPENDENCY = code("missing-dependency", false);
    /** kha does not support this operation on this kind of cluster. */
    public static final ErrorCode UNSUPPORTED = code("unsupported", false);
    /** The snapshot, revision or object that was asked for does not exist. */
    public static final ErrorCode NOT_FOUND = code("not-found", false);
    /** A download site, registry or package repository is unreachable or overloaded, or the transfer broke off. */
    public static final ErrorCode DOWNLOAD_FAILED = code("download-failed", true);
    /** A site, registry or bundle lacks a file or image, or the site rejects the credentials or is not trusted. */
    public static final ErrorCode DOWNLOAD_REFUSED = code("download-refused", false);
    /** A download does not have the expected checksum. */
    public static final ErrorCode CHECKSUM_MISMATCH = code("checksum-mismatch", false);
    /** The cluster has changed since the plan was made, or the plan was saved with errors. Plan again. */
    public static final ErrorCode STALE_PLAN = code("stale-plan", false);
    /** A definition's file has a change that the cluster to be written has not seen. Read it again, and repeat the edit. */
    public static final ErrorCode STALE_DEFINITION = code("stale-definition", false);
    /** The plan was made for another definition. */
    public static final ErrorCode OTHER_DEFINITION = code("other-definition", false);
    /** A host, plan or backup belongs to another cluster. */
    public static final ErrorCode OTHER_CLUSTER = code("other-cluster", false);
    /** The hosts have no cluster yet. */
    public static final ErrorCode NOT_BUILT = code("not-built", false);
    /** Other work has to be finished first, such as a restore, a rotation or a repair. */
    public static final ErrorCode UNFINISHED_WORK = code("unfinished-work", false);
    /** The change puts data, workloads or nodes at risk. */
    public static final ErrorCode UNSAFE_CHANGE = code("unsafe-change", false);
    /** The plan destroys something that the program has not accepted. */
    public static final ErrorCode LOSS_NOT_ACCEPTED = code("loss-not-accepted", false);
    /** Versions are incompatible, or would be after an upgrade. */
    public static final ErrorCode VERSION_SKEW = code("version-skew", false);
    /** kha's default versions are old, or a cluster lacks protections that new ones have by default. */
    public static final ErrorCode OUTDATED_DEFAULTS = code("outdated-defaults", false);
    /** A host is left out, because it is unreachable, does not meet the requirements, or is out for repair. */
    public static final ErrorCode HOST_LEFT_OUT = code("host-left-out", false);
    /** A host's operating system, disk, clock or software does not meet the cluster's requirements. */
    public static final ErrorCode HOST_UNFIT = code("host-unfit", false);
    /** etcd has no quorum, or would lose it. */
    public static final ErrorCode ETCD_QUORUM = code("etcd-quorum", false);
    /** An etcd member is unhealthy, or etcd's data needs attention. */
    public static final ErrorCode ETCD_PROBLEM = code("etcd-problem", false);
    /** A component of the control plane, or the endpoint in front of it, does not work. */
    public static final ErrorCode CONTROL_PLANE_PROBLEM = code("control-plane-problem", false);
    /** A node, its kubelet, its container runtime or its images need attention. */
    public static final ErrorCode NODE_PROBLEM = code("node-problem", false);
    /** The network between hosts or pods, a port or DNS needs attention. */
    public static final ErrorCode NETWORK_PROBLEM = code("network-problem", false);
    /** A certificate, CA or key is missing, does not match, has expired or expires soon. */
    public static final ErrorCode CERTIFICATE_PROBLEM = code("certificate-problem", false);
    /** A chart or manifest cannot be installed, or does not work. */
    public static final ErrorCode ADDON_PROBLEM = code("addon-problem", false);
    /** A backup or snapshot cannot be taken or restored, or is overdue. */
    public static final ErrorCode BACKUP_PROBLEM = code("backup-problem", false);
    /** The cluster differs from its definition. */
    public static final ErrorCode DRIFT = code("drift", false);
    /** A PodDisruptionBudget or a pod keeps a node from being drained. */
    public static final ErrorCode DRAIN_BLOCKED = code("drain-blocked", false);
    /** A maintenance gate did not pass. */
    public static final ErrorCode GATE_FAILED = code("gate-failed", false);
    /** An operation on a host failed, or did not have its effect. */
    public static final ErrorCode OPERATION_FAILED = code("operation-failed", false);
    /** An operation on a host failed because a disk is full. */
    public static final ErrorCode DISK_FULL = code("disk-full", false);
    /** An operation on a host failed because the host could not resolve a DNS name. */
    public static final ErrorCode DNS_FAILED = code("dns-failed", true);
    /** Something did not become ready in time, and kha found no lasting cause. */
    public static final ErrorCode WAIT_TIMED_OUT = code("wait-timed-out", true);
    /** The caller cancelled the call, or did not approve the plan. */
    public static final ErrorCode CANCELLED = code("cancelled", false);
    /** The calling thread was interrupted. */
    public static final ErrorCode INTERRUPTED = code("interrupted", true);
    /** The caller's deadline has passed. */
    public static final ErrorCode DEADLINE_EXCEEDED = code("deadline-exceeded", true);
    /** The maintenance window is closed. */
    public static final ErrorCode WINDOW_CLOSED = code("window-closed", true);
    /** Work has to wait for a later plan. */
    public static final ErrorCode POSTPONED = code("postponed", false);
    /** A custom step refused to run, or a custom check found a problem. */
    public static final ErrorCode CUSTOM = code("custom", false);
    /** The error is unexpected, or comes from a program or saved plan that gave no known code. */
    public static final ErrorCode UNKNOWN = code("unknown", false);

    private final String id;
    private final boolean retryable;

    private ErrorCode(String id, boolean retryable) {
        this.id = id;
        this.retryable = retryable;
    }

    private static ErrorCode code(String id, boolean retryable) {
        return ALL.computeIfAbsent(id, _ -> new ErrorCode(id, retryable));
    }

    /** Returns the code with this id, or {@link #UNKNOWN} if this version of kha has none. */
    @JsonCreator
    public static ErrorCode of(String id) {
        return ALL.getOrDefault(id, UNKNOWN);
    }

    /** Returns all codes of this version of kha. */
    public static List<ErrorCode> values() {
        return List.copyOf(ALL.values());
    }

    /** The stable name, such as {@code host-unreachable}. */
    public String id() {
        return id;
    }

    /** Whether the cause may be temporary, so that the same call may succeed later. */
    public boolean retryable() {
        return retryable;
    }

    /** Returns an exception with this code. */
    public KhaException exception(String message) {
        return new KhaException(this, message);
    }

    /** Returns an exception with the code of its cause, or with this code if the cause has none. */
    public KhaException exception(String message, Throwable cause) {
        return new KhaException(unlessIn(cause), message, cause);
    }

    /** Returns an exception with this code, whose {@link Diagnostic} has the problem and its remedy apart. */
    public KhaException exception(String what, String remedy) {
        return new KhaException(List.of(error("", what, remedy)), "", what + ": " + remedy, null);
    }

    /** The same with a cause. If that has a code, the exception takes it. */
    public KhaException exception(String what, String remedy, Throwable cause) {
        var error = unlessIn(cause).error("", what, remedy);
        return new KhaException(List.of(error), "", what + ": " + remedy, cause);
    }

    /** Returns an error with this code. The lines of {@code what} are joined into one. */
    public Diagnostic error(String where, String what, String remedy) {
        var line = what.strip().lines().map(String::strip).collect(Collectors.joining(" "));
        return Diagnostic.error(where, line, remedy).withCode(this);
    }

    /** Returns the code of the likely cause among several problems, or {@link #UNKNOWN} if there are none. */
    public static ErrorCode likelyCause(List<Diagnostic> problems) {
        // These are never the consequence of a host that does not answer, and no retry cures them.
        var lasting = Set.of(
                HOST_KEY,
                AUTHENTICATION_FAILED,
                HOST_REFUSED,
                PROTOCOL_ERROR,
                HOST_UNFIT,
                INVALID_DEFINITION,
                NOT_ALLOWED,
                MISSING_DEPENDENCY,
                OTHER_CLUSTER);
        // Silent hosts come first in all lists, and a silent API has its cause elsewhere.
        return problems.stream()
                .min(Comparator.comparing(Diagnostic::severity)
                        .thenComparing(it -> !lasting.contains(it.code()))
                        .thenComparing(it -> it.code().equals(API_UNAVAILABLE)))
                .map(Diagnostic::code)
                .orElse(UNKNOWN);
    }

    /** The code of a cause, or this one if the cause has none. */
    ErrorCode unlessIn(Throwable cause) {
        return cause instanceof KhaException e && !e.code().equals(UNKNOWN) ? e.code() : this;
    }

    private Object readResolve() {
        return of(id);
    }

    /** Returns the {@link #id()}. */
    @JsonValue
    @Override
    public String toString() {
        return id;
    }
}
