package io.kha.internal.operations;

import io.kha.Addon;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Diagnosis;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Manifests;
import io.kha.Plan;
import io.kha.internal.definition.NormalForm;
import io.kha.internal.definition.PrivateDocuments;
import io.kha.internal.engine.Engine;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.StatusPart;
import io.kha.internal.userfiles.ManifestSecrets;
import io.kha.internal.util.IoErrors;
import io.kha.internal.util.NewFile;
import io.kha.step.Check;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Makes a diagnosis. It is wanted when things are broken, so a part that cannot be had is named and does not stop the others.
 *
 * @param failure why the cluster's last apply failed, if this {@code Kha} ran it
 */
public record DiagnosisRun(
        Engine engine,
        Cluster cluster,
        List<Check> checks,
        List<StatusPart> parts,
        Supplier<Inventory> inventory,
        Planning planning,
        Optional<Diagnostic> failure) {

    /** The bytes of all hosts together. They are all in memory at once. */
    private static final long OF_HOSTS = 45_000_000;

    /** Plans the definition. */
    public interface Planning {
        Plan plan() throws InterruptedException;
    }

    /** Writes the archive. The file gets its name when it is whole. */
    public Diagnosis into(Path given) throws InterruptedException {
        try {
            return NewFile.write(given, "diagnosis", part -> write(part, given.toAbsolutePath()));
        } catch (IOException e) {
            throw ErrorCode.LOCAL_IO.exception(
                    "no diagnosis was written to " + given.toAbsolutePath() + " (" + IoErrors.reason(e) + ")",
                    "give a path in a directory that you can write to and that has free space",
                    e);
        }
    }

    private Diagnosis write(Path part, Path file) throws IOException, InterruptedException {
        var missing = new ArrayList<String>();
        var found = engine.examine(
                cluster, files(missing), checks, parts, all -> Verification.explained(all, cluster, checks));
        var report = found.report();
        var documents = new LinkedHashMap<String, String>();
        // The report only counts consequences, and whoever reads the archive cannot verify again.
        var all = report.findings().stream().map(finding -> "\n  " + finding).collect(Collectors.joining());
        documents.put("findings.txt", report + (all.isEmpty() ? "" : "\n\nall findings:" + all));
        documents.put("status.txt", found.status().toString());
        // The filter takes base64 for a key, and would leave certificates that cannot be read back.
        documents.put("status.json", found.status().toJson().replaceAll(",\\s+\"pem\" : \"[^\"]*\"", ""));
        failure.ifPresent(last -> documents.put("failure.txt", last.message()));
        try {
            documents.put("plan.txt", planning.plan().summary());
        } catch (RuntimeException e) { // also a fault of kha's own, which is what the ticket may be about
            missing.add("no plan could be made: " + e);
        }
        if (engine.api().isEmpty()) {
            missing.add("the Kubernetes API was not asked: add the module kha-k8s");
        }

        var filter = new SecretFilter(cluster);
        try {
            var writable = writable();
            filter.learn(Definition.toYaml(writable, setting -> Map.of("file", setting)));
            var definition = PrivateDocuments.yamlWithoutThem(writable);
            documents.put("definition.yaml", filter.settings(NormalForm.withoutValues(definition)));
        } catch (KhaException e) {
            missing.add("the definition is left out: " + e.getMessage());
        }

        var hosts = new ArrayList<Host>();
        for (var host : cluster.hosts()) {
            var state = found.status().host(host.name());
            if (state.reachable()) {
                hosts.add(host);
            } else {
                missing.add(HostTexts.leftOut(host, state.unreachableReason()));
            }
        }
        hosts.addAll(cluster.leaving());
        var named = report.findings().stream().map(Diagnostic::host).collect(Collectors.toCollection(HashSet::new));
        failure.ifPresent(last -> named.add(last.host()));
        cluster.masters().forEach(host -> named.add(host.name()));
        cluster.etcdMembers().forEach(host -> named.add(host.name()));
        var texts = new HostTexts(engine, cluster, filter, missing::add)
                .read(hosts, host -> named.contains(host.name()), OF_HOSTS);

        // Only now does the filter know the secrets of all hosts.
        missing.replaceAll(what -> filter.text(what.strip()));
        try (var archive = new DiagnosisFile(part, filter, found.status().at())) {
            archive.document("README.txt", readme(found.status().at().toString(), missing));
            for (var document : documents.entrySet()) {
                archive.document(document.getKey(), document.getValue());
            }
            for (var text : texts) {
                text.addTo(archive);
            }
        }
        return new Diagnosis(file, report, missing);
    }

    /** The cluster without a manifest that is a text with Secrets, which no written definition may have. */
    private Cluster writable() {
        var network = cluster.network();
        var note =
                "# The manifest has Secrets, so it is left out.\n{apiVersion: v1, kind: ConfigMap, metadata: {name: left-out, namespace: default}}\n";
        UnaryOperator<List<Addon>> plain = all -> all.stream()
                .map(addon -> addon instanceof Manifests given && hasSecrets(given.source(), Optional.of(given.text()))
                        ? Manifests.of(given.name(), note)
                        : addon)
                .toList();
        var addons = plain.apply(cluster.addons().all());
        var told = addons.equals(cluster.addons().all())
                ? cluster
                : cluster.with(c -> c.addons(a ->
                        a.without(a.all().stream().map(Addon::name).toList()).add(addons)));
        var rest = hasSecrets(network.manifestSource(), network.manifest())
                        || !plain.apply(network.addons()).equals(network.addons())
                ? told.with(
                        c -> c.network(Cni.manifest(network.podSubnet(), note).nodePrefix(network.nodePrefix())))
                : told;
        return cluster.cloudProvider()
                .filter(cloud -> hasSecrets(cloud.controllerSource(), cloud.controller()))
                .map(cloud -> rest.with(c -> c.cloudProvider(cloud.controller(note))))
                .orElse(rest);
    }

    private static boolean hasSecrets(String source, Optional<String> manifest) {
        return source.isEmpty() && !ManifestSecrets.in(manifest.orElse("")).isEmpty();
    }

    private Inventory files(List<String> missing) {
        try {
            return inventory.get();
        } catch (KhaException e) {
            missing.add("the checks ran without the definition's binaries and images: " + e.getMessage());
            return Inventory.EMPTY;
        }
    }

    private String readme(String at, List<String> missing) {
        return "A diagnosis of the cluster " + cluster.name() + ", made by kha at " + at + ".\n\n" + """
            Begin with findings.txt, and with failure.txt if it is there. The directory hosts has the journals,
            the logs of the system's pods, the output of kha's failed commands, and the settings of each host.
            Secrets are replaced by ******. Only the end of a long log is included.

            """
                + (missing.isEmpty() ? "Nothing is missing." : "Missing:\n- " + String.join("\n- ", missing));
    }
}
