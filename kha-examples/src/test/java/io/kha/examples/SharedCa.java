package io.kha.examples;

import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;

/** A step that reads a file which a new cluster does not have when it is planned. */
record SharedCa() implements Step {
    private static final String CA = "/etc/kubernetes/pki/ca.crt";
    private static final String COPY = "/etc/cluster-ca.crt";

    @Override
    public String id() {
        return "site/ca";
    }

    @Override
    public String title() {
        return "the cluster's CA is shared";
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(Read.text(CA), Read.text(COPY));
    }

    // tag::bound[]
    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return seen.text(CA).equals(seen.text(COPY)) ? Decision.satisfied() : copy();
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return copy();
    }

    private static Decision copy() {
        return Decision.change("the copy differs", Op.Exec.of(Duration.ofSeconds(10), "cp", CA, COPY));
    }
    // end::bound[]
}
