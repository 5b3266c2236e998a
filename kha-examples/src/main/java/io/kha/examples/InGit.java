package io.kha.examples;

import io.kha.Definition;
import java.io.IOException;
import java.nio.file.Path;

/** Changes a definition in a checkout, so that the pull request has only the affected lines. */
final class InGit {
    private InGit() {}

    static void upgradeAndGrow(Path file) throws IOException {
        // spotless:off
        // tag::edit[]
        var wanted = Definition.read(file).with(c -> c.kubernetes("1.37.4").addWorkers("10.0.0.24"));
        System.out.println(Definition.write(file, wanted)); // the diff
        // end::edit[]
        // spotless:on
    }
}
