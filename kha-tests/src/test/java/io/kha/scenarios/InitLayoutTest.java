package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Cni;
import io.kha.Definition;
import io.kha.k8s.Examples;
import org.junit.jupiter.api.Test;

/** Fails when the file of {@code kha init} gets a setting that the scenarios would not take. */
class InitLayoutTest {

    @Test
    void onlyTheHostsAndTheVersionAreAScenariosOwn() {
        var written = InitLayout.WRITTEN;
        var other = Examples.ha(written.kubernetes().toString())
                .with(c ->
                        c.masters(written.masters()).workers(written.workers()).network(Cni.bridge("10.32.0.0/16")));
        assertEquals(Definition.toYaml(written), Definition.toYaml(InitLayout.of(other)));
    }
}
