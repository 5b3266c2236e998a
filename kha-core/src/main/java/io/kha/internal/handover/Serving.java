package io.kha.internal.handover;

import io.kha.Event;
import io.kha.JsonDocument;

/** The first host of a run has started its server. The plan does not show that, so the progress does. */
public record Serving(String host, String step) implements JsonDocument, Event {
    @Override
    public String toString() {
        return host + ": " + step
                + ": until this apply finishes, this host and possibly others forward binaries and images to other hosts through a second sshd at port "
                + Handover.PORT + ". To turn that off, use --no-handover or Ssh.withoutHandover()";
    }
}
