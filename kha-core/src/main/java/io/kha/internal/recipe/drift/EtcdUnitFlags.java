package io.kha.internal.recipe.drift;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.checks.Judgement;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** Finds dangerous flags and variables in the files of an etcd that runs as a unit. {@link HarmfulFlags} has the stacked one. */
final class EtcdUnitFlags implements Comparison {
    private static final Pattern SETTING = Pattern.compile("(?:--|\\bETCD_)([\\w-]+)(?:=[\"']?(\\w*))?");

    private static List<String> paths(Host host, Cluster cluster) {
        return !cluster.etcd().isStacked() && cluster.etcdMembers().contains(host)
                ? Lists.with(EtcdUnit.paths(cluster), EtcdUnit.ENVIRONMENT)
                : List.of();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return paths(scope.host(), scope.cluster()).stream()
                .<Read<?>>map(Read::text)
                .toList();
    }

    @Override
    public List<Drift> drift(Seen seen, Fleet fleet) {
        var all = new ArrayList<Drift>();
        for (var path : paths(seen.host(), fleet.cluster())) {
            SETTING.matcher(seen.text(path).replaceAll("(?m)^\\s*[#;].*", ""))
                    .results()
                    .forEach(it -> {
                        var judgement = Judgement.of(
                                Judgement.ETCD, it.group(1), Objects.requireNonNullElse(it.group(2), "true"));
                        if (judgement.is(Judgement.Kind.DANGEROUS)) {
                            var remedy = Remedies.manual("take it out of the file, and run ")
                                    .on(seen.host())
                                    .and(Remedies.command(seen.host(), "systemctl daemon-reload"), " on the host");
                            all.add(new Drift(
                                    path, Drift.Kind.BROKEN, "has " + it.group(1) + ", so " + judgement.why(), remedy));
                        }
                    });
        }
        return all;
    }
}
