package io.kha.examples.bench;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Hosts;
import io.kha.Programs;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.stream.IntStream;

/** Steps that cost next to nothing, so that the engine alone is measured: each writes a small file. */
final class FileSteps {
    private FileSteps() {}

    /** A file with its text. */
    private record File(int number) implements Step {
        @Override
        public String id() {
            return "file/" + number;
        }

        @Override
        public String title() {
            return "file " + number + " is there";
        }

        private String path() {
            return "/etc/bench/" + number;
        }

        @Override
        public List<Read<?>> reads(Scope scope) {
            return List.of(Read.text(path()));
        }

        @Override
        public Decision decide(Seen seen, Fleet fleet) {
            var text = "file " + number + " of " + seen.host().name() + "\n";
            return seen.text(path()).equals(text)
                    ? Decision.satisfied()
                    : Decision.change("absent", new Op.WriteFile(path(), "0644", "root:root", Content.of(text)));
        }
    }

    /** One master, and else workers. */
    static Cluster cluster(int hosts) {
        return Cluster.of(
                "bench",
                c -> c.kubernetes("1.36.2")
                        .masters("10.0.0.1")
                        .workers(Hosts.range("10.1.0.1", hosts - 1))
                        .endpoint(Endpoint.existing("10.0.0.1", 6443))
                        .network(Cni.none("100.64.0.0/10"))
                        .programs(Programs.present()));
    }

    /** So many steps, called {@code file/0} and so on, on every host. */
    static Recipe recipe(int steps) {
        return Recipe.of(IntStream.range(0, steps)
                .mapToObj(i -> Placement.on(Cluster::hosts, new File(i)))
                .toList());
    }
}
