package io.kha.internal.render;

import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Secret;
import io.kha.internal.model.ChartValues;
import io.kha.internal.model.Charts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How Helm gets a chart from its repository. A password is in a file, because all users of a machine can read a program's arguments.
 *
 * @param source the arguments by which Helm finds the chart
 * @param files what these arguments name, by their paths
 * @param update the flags of a {@code helm repo update} that has to run first; none if that is not needed
 */
public record RepositoryFiles(List<String> source, Map<String, Secret> files, List<String> update) {
    /** The name under which Helm knows a repository that has a login. */
    public static final String NAME = "kha-repository";

    /** Those of a chart. The salt keeps the digest of a file from telling its password. */
    public static RepositoryFiles of(Chart chart, Cluster cluster, String folder, String salt) {
        var files = new TreeMap<String, Secret>();
        var source = new ArrayList<>(Charts.remote(chart));
        var update = List.<String>of();
        var ca = chart.ca().isEmpty() ? "" : folder + "/ca.crt";
        var logins = folder + "/logins.json";
        if (chart.usesPlainHttp()) {
            source.add("--plain-http");
        } else if (chart.repository().startsWith("oci://")) {
            var host = chart.repository().split("/", -1)[2];
            var registry = host.toLowerCase(Locale.ROOT).replaceFirst("^(registry-1|index)\\.(docker\\.io)$", "$2");
            var login = chart.login()
                    .or(() -> Optional.ofNullable(cluster.images().logins().get(registry)));
            if (login.isPresent()) {
                files.put(logins, LoginFiles.docker(Map.of(registry, login.get()), salt));
                source.add("--registry-config=" + logins);
            }
        } else if (chart.login().isPresent()) {
            // With --repo, Helm takes a password only as an argument.
            var login = chart.login().get();
            var entry = Map.of(
                    "name",
                    NAME,
                    "url",
                    chart.repository(),
                    "caFile",
                    ca,
                    "username",
                    login.user(),
                    "password",
                    login.password().revealText());
            var text = ChartValues.json(Map.of("repositories", List.of(new TreeMap<>(entry))));
            files.put(logins, Secret.of("# " + salt + "\n" + text + "\n"));
            update = List.of("--repository-config=" + logins, "--repository-cache=" + folder + "/cache");
            source = new ArrayList<>(List.of(NAME + "/" + chart.chart(), "--version=" + chart.version()));
            source.addAll(update);
        }
        if (!ca.isEmpty()) {
            files.put(ca, Secret.of(chart.ca()));
            source.add("--ca-file=" + ca);
        }
        return new RepositoryFiles(source, files, update);
    }
}
