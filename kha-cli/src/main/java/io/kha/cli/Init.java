package io.kha.cli;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.InvalidClusterException;
import io.kha.Inventory;
import io.kha.Wording;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "init",
        description = "Writes a starter cluster definition.",
        footer = {
            "%nExamples:",
            "  kha init",
            "  kha init --inventory inventory/prod/hosts.yaml",
            "  kha init --inventory hosts.ini --masters cp --workers web,gpu"
        })
final class Init extends Subcommand {
    /** When kha's default versions were last current. docs/contributing/defaults.md says when to move it. */
    static final LocalDate DEFAULTS = LocalDate.of(2027, 1, 8);

    private record Cidrs(String pods, String services) {}

    /** The starter's CIDRs, wider ones with a /24 for each of many nodes, and others for hosts that have addresses in those. */
    private static final List<Cidrs> CIDRS = List.of(
            new Cidrs("10.244.0.0/16", "10.96.0.0/12"),
            new Cidrs("10.240.0.0/14", "10.96.0.0/12"),
            new Cidrs("10.224.0.0/11", "10.96.0.0/12"),
            new Cidrs("172.20.0.0/14", "172.24.0.0/16"),
            new Cidrs("100.96.0.0/11", "100.64.0.0/13"));

    @Option(
            names = "--inventory",
            paramLabel = "FILE",
            description =
                    "Import hosts, pools and SSH settings from this Ansible inventory file or directory, with kubespray's Kubernetes version, networks, kube-proxy mode and upstream DNS servers.")
    private @Nullable Path inventory;

    @Option(
            names = "--masters",
            paramLabel = "GROUP",
            split = ",",
            description = "The inventory's groups of masters. Default: guessed by their names.")
    private String @Nullable [] masters;

    @Option(
            names = "--workers",
            paramLabel = "GROUP",
            split = ",",
            description = "The inventory's groups of workers. Default: guessed by their names.")
    private String @Nullable [] workers;

    @Option(
            names = "--etcd",
            paramLabel = "GROUP",
            split = ",",
            description = "The inventory's groups of etcd members. Default: etcd.")
    private String @Nullable [] etcd;

    @Override
    public Integer call() throws IOException {
        var file = onlyFile();
        if (Files.exists(file)) {
            throw ErrorCode.LOCAL_IO.exception(
                    file + " exists, and kha does not overwrite it", "name another file with --file");
        }
        var text = resource("cluster.yaml");
        var warnings = new ArrayList<Diagnostic>();
        if (inventory != null) {
            var found = Inventory.read(inventory, Wording.COMMAND);
            found = masters == null ? found : found.mastersFrom(masters);
            found = workers == null ? found : found.workersFrom(workers);
            found = etcd == null ? found : found.etcdFrom(etcd);
            var made = found.convert(withCidrsFor(found.hosts(), Definition.parse(text)));
            warnings.addAll(made.warnings());
            terminal().warn(warnings);
            people().print(made.summary());
            text = resource("from-inventory.yaml") + Definition.toYaml(made.cluster());
        } else if (masters != null || workers != null || etcd != null) {
            throw ErrorCode.INVALID_CALL.exception(
                    "--masters, --workers and --etcd name groups of an inventory", "give it with --inventory");
        }
        Definition.create(file, text);
        people().println("Wrote " + file
                + (inventory == null
                        ? ". Put your hosts and networks into it, then run kha plan.\nTo try it as it is, run kha apply --simulated."
                        : ". Check its name, roles, version and network, then run kha plan."));
        var outdated = outdatedDefaults();
        terminal().warn(outdated);
        warnings.addAll(outdated);
        document(Map.of("file", file.toString(), "problems", warnings));
        return Main.DONE;
    }

    /** The starter with the first {@link #CIDRS} that fit these hosts. If none do, it stays as it is, and the conversion says why. */
    private static Cluster withCidrsFor(List<Host> hosts, Cluster starter) {
        return CIDRS.stream()
                .map(cidrs -> starter.with(c ->
                        c.network(starter.network().podSubnet(cidrs.pods())).serviceSubnet(cidrs.services())))
                .filter(cluster -> problemsWith(hosts, cluster).stream()
                        .noneMatch(problem -> problem.where().matches("network.*|serviceSubnet")))
                .findFirst()
                .orElse(starter);
    }

    private static List<Diagnostic> problemsWith(List<Host> hosts, Cluster cluster) {
        try {
            return cluster.with(c -> c.masters(hosts.stream().limit(1).toList())
                            .workers(hosts.stream().skip(1).toList()))
                    .warnings();
        } catch (InvalidClusterException e) {
            return e.problems();
        }
    }

    private List<Diagnostic> outdatedDefaults() {
        var today = LocalDate.ofInstant(terminal().clock().instant(), ZoneOffset.UTC);
        if (!today.isAfter(DEFAULTS.plusMonths(6))) {
            return List.of();
        }
        return List.of(Diagnostic.warning(
                        "",
                        "kha's default versions are over half a year old. They were last current on " + DEFAULTS
                                + ", so Kubernetes, containerd and runc may lack security fixes",
                        "install a newer kha, or set current versions in `kubernetes` and `downloads.versions`")
                .withCode(ErrorCode.OUTDATED_DEFAULTS));
    }

    private static String resource(String name) throws IOException {
        try (var in = Objects.requireNonNull(Init.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        }
    }
}
