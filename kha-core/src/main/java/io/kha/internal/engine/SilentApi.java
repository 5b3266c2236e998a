package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.logs.LastErrors;
import io.kha.internal.logs.Suspects;
import io.kha.internal.util.Lists;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import java.util.LinkedHashMap;
import java.util.List;

/** Finds in the masters' logs why the Kubernetes API does not answer. */
final class SilentApi {
    private SilentApi() {}

    /** The causes on the first master that shows any. */
    static List<LastErrors.Cause> causes(Cluster cluster, Facts facts, Survey survey) throws InterruptedException {
        var programs = Lists.concat(List.of("etcd", "kube-apiserver"), Suspects.ofNode(cluster));
        var read = LastErrors.read(LastErrors.LATELY, programs);
        var wanted = new LinkedHashMap<Host, List<Read<?>>>();
        Survey.mastersWithKubeconfig(cluster, facts).forEach(master -> wanted.put(master, List.of(read)));
        survey.read(wanted);
        for (var master : wanted.keySet()) {
            if (facts.find(master, read) instanceof CommandAnswer answer) {
                var errors = new LastErrors(master.name(), programs, answer.out());
                if (errors.hasCause()) {
                    return errors.causes().stream()
                            .map(it -> new LastErrors.Cause(
                                    it.words(), facts.redactor().clean(it.logged())))
                            .toList();
                }
            }
        }
        return List.of();
    }
}
