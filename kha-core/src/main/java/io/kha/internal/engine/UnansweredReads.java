package io.kha.internal.engine;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.model.ReadName;
import io.kha.internal.remedy.Retry;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads that hosts did not answer. Several hosts with the same cause, or several reads, become one error in the plan. */
final class UnansweredReads {
    private static final int NAMED = 3;

    private final Map<Read<?>, List<UnknownRead>> byRead = new LinkedHashMap<>();

    void add(UnknownRead u) {
        byRead.computeIfAbsent(u.read(), _ -> new ArrayList<>()).add(u);
    }

    void clear() {
        byRead.clear();
    }

    List<Diagnostic> problems(UnfitWorkers unfit) {
        var reads = new LinkedHashMap<Set<Host>, List<UnknownRead>>();
        byRead.values()
                .forEach(all -> reads.computeIfAbsent(hosts(all), _ -> new ArrayList<>())
                        .add(all.getFirst()));
        return reads.entrySet().stream()
                .map(e -> {
                    var problem = Diagnostics.coded(e.getValue().getFirst().code(), problem(e.getKey(), e.getValue()));
                    e.getKey().forEach(host -> unfit.about(host, problem));
                    return problem;
                })
                .toList();
    }

    private static Set<Host> hosts(List<UnknownRead> all) {
        return all.stream().map(UnknownRead::host).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Diagnostic problem(Set<Host> hosts, List<UnknownRead> reads) {
        var told = reads.stream().filter(u -> !u.words().isEmpty()).findFirst(); // one cause is enough to begin with
        return Retry.after(Diagnostic.error(
                Lists.first(NAMED, hosts.stream().map(Host::name).toList()),
                "cannot read "
                        + Lists.first(
                                NAMED,
                                reads.stream().map(u -> ReadName.of(u.read())).toList())
                        + told.map(u -> ": " + u.words()).orElse(""),
                FailureRemedies.of(told.orElse(reads.getFirst())) + ", then plan again"));
    }
}
