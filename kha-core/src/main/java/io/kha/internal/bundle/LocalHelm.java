package io.kha.internal.bundle;

import io.kha.Chart;
import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.Secret;
import io.kha.internal.download.Failed;
import io.kha.internal.download.Network;
import io.kha.internal.download.Routes;
import io.kha.internal.engine.Redactor;
import io.kha.internal.model.ChartValues;
import io.kha.internal.render.RepositoryFiles;
import io.kha.internal.userfiles.GivenManifest;
import io.kha.internal.userfiles.ManifestImages;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What a Helm on this machine does for a bundle. */
record LocalHelm(LocalProgram helm) {
    /**
     * Downloads a chart from its repository, as a master would.
     *
     * @throws KhaException with the reason why that fails
     */
    Path pull(Chart chart, Cluster cluster, Routes routes) throws IOException, InterruptedException {
        var server = URI.create(chart.repository().replaceFirst("^oci:", chart.usesPlainHttp() ? "http:" : "https:"));
        try {
            return routes.send(server, route -> pullOnce(trusting(chart, route), cluster, route));
        } catch (Failed e) {
            throw ErrorCode.DOWNLOAD_REFUSED.exception(String.valueOf(e.getMessage()), e);
        }
    }

    /** Helm reads SSL_CERT_FILE itself only on Linux. A chart's own CA stays the only one. */
    private static Chart trusting(Chart chart, Network route) {
        return chart.ca().isEmpty() && !route.authorities().isBlank() ? chart.ca(route.authorities()) : chart;
    }

    private Path pullOnce(Chart chart, Cluster cluster, Network network) throws IOException, InterruptedException {
        var folder = Files.createTempDirectory(helm.folder(), "chart");
        var arguments = new ArrayList<>(List.of("pull", "--destination=" + folder));
        var access = Files.createTempDirectory(helm.folder(), "access"); // only this user can read it
        var remote = RepositoryFiles.of(chart, cluster, access.toString(), "");
        for (var file : remote.files().entrySet()) {
            Files.write(Path.of(file.getKey()), file.getValue().reveal());
        }
        arguments.addAll(remote.source());
        if (!remote.update().isEmpty()) {
            var listed = helm.run(Lists.concat(List.of("repo", "update"), remote.update()), network.environment());
            if (!Files.exists(access.resolve("cache/" + RepositoryFiles.NAME + "-index.yaml"))) { // Helm 3 ends with 0
                var why = listed.text().replaceFirst("(?s).*?\\):\\s+(.*?)\\n.*", "$1");
                throw Failed.lasting(
                                "cannot read the repository " + chart.repository(),
                                Shown.plain(why),
                                "check its address, and the chart's login and ca")
                        .ofGoProgram(listed.text());
            }
        }
        var said = helm.run(arguments, network.environment());
        try (var files = Files.list(folder)) {
            return files.filter(_ -> said.ok())
                    .findFirst()
                    .orElseThrow(() -> Failed.lasting(
                                    "cannot download the chart " + Entry.name(chart),
                                    said.text(),
                                    "check its name, version and login, and whether this machine needs a proxy")
                            .ofGoProgram(said.text()));
        }
    }

    /**
     * Renders a chart with the definition's values and without a cluster, and returns its images as {@link ManifestImages#in} does.
     *
     * @param files the chart's archive or folder
     * @throws KhaException with the reason why that fails
     */
    Map<String, Boolean> images(Chart chart, Path files, Cluster cluster) throws IOException, InterruptedException {
        var values = Files.writeString(
                Files.createTempFile(helm.folder(), "values", ".json"),
                ChartValues.json(ChartValues.of(withoutSecrets(chart), cluster)));
        var said = helm.run(List.of(
                "template",
                chart.name(),
                files.toAbsolutePath().toString(),
                "--namespace=" + chart.namespace(),
                "--kube-version=" + cluster.kubernetes(),
                "--skip-tests",
                "--values=" + values));
        if (!said.ok()) {
            throw ErrorCode.ADDON_PROBLEM.exception(Redactor.of(cluster).output(said.text()));
        }
        var objects = GivenManifest.of("kind: List\n---\n" + said.text()); // a chart may give no object
        if (!objects.trouble().isEmpty()) {
            throw ErrorCode.ADDON_PROBLEM.exception(objects.trouble());
        }
        return ManifestImages.in(objects.text());
    }

    /** Templates may demand a secret value, or a length of it. The real ones would get into files and messages here. */
    private static Chart withoutSecrets(Chart chart) {
        var plain = chart;
        for (var secret : chart.secretValues().entrySet()) {
            plain = plain.secretValue(
                    secret.getKey(),
                    Secret.of("x".repeat(secret.getValue().revealText().length())));
        }
        return plain;
    }
}
