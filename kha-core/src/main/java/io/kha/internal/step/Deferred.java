package io.kha.internal.step;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.kha.Host;

/** Work that a plan leaves to a later plan. */
public sealed interface Deferred {

    /** A step on all of its hosts. */
    record Step(String id) implements Deferred {}

    /** A step on one host. No other step waits with it. */
    record StepOnHost(String id, String host) implements Deferred {}

    /** The definition's edits on a host, whose stopped units start with the files that they have. For the API, it tells that edits are left. */
    record Edits(String host) implements Deferred {}

    /** A new item of a list, such as {@code packages.jq}, without which a host is set up. */
    record Item(String name, String host) implements Deferred {}

    static Deferred on(String step, Host host) {
        return new StepOnHost(step, host.name());
    }

    /** The form in a saved plan. */
    @JsonValue
    default String saved() {
        return switch (this) {
            case Step(var id) -> id;
            case StepOnHost(var id, var host) -> id + "@" + host;
            case Edits(var host) -> "@" + host;
            case Item(var name, var host) -> "@" + name + "@" + host;
        };
    }

    @JsonCreator
    static Deferred fromSaved(String saved) {
        int at = saved.lastIndexOf('@');
        var host = saved.substring(at + 1);
        return switch (at) {
            case -1 -> new Step(saved);
            case 0 -> new Edits(host);
            default ->
                saved.startsWith("@")
                        ? new Item(saved.substring(1, at), host)
                        : new StepOnHost(saved.substring(0, at), host);
        };
    }
}
