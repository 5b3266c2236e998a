package io.kha.internal.simulation.kubeadm;

import io.kha.internal.recipe.base.Notes;
import io.kha.internal.render.Patches;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.Files;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.StaticPods;
import io.kha.internal.simulation.kubernetes.Kubelet;
import io.kha.internal.util.Lists;
import io.kha.testing.SimulatedHost;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of kubeadm and the kubelet around a power cut, and kha's copy of them. Called with the fleet's lock held. */
public record KubeadmFiles(SimulatedHost host) {
    private static final String COPY = Notes.BEFORE_KUBEADM;
    private static final String KUBEADMS = "/etc/kubernetes/([^/]*\\.conf|manifests/.*\\.yaml|pki/.*\\.(crt|key))"
            + "|/var/lib/kubelet/([^/]*config\\.yaml|kubeadm-flags\\.env)";

    private Stream<String> all() {
        var pki = HostParts.of(host).files.real(PkiFiles.FOLDER);
        return Stream.of("/etc/kubernetes", pki, "/var/lib/kubelet", "/var/lib/cni", COPY)
                .flatMap(folder -> host.below(folder).stream())
                .map(path -> path.replace(pki, PkiFiles.FOLDER))
                .distinct()
                .filter(path -> host.file(path).isFile() || isLink(path));
    }

    /** A real kubelet keeps its certificate behind a link, as recorded hosts show. */
    private boolean isLink(String path) {
        return path.endsWith("-current.pem") && !host.file(path).isFile();
    }

    /** What kha's {@code node-files} prints. */
    public String survey() {
        return all().map(path -> !isLink(path) && Files.isTorn(host.text(path))
                        ? "damaged " + path + "\n"
                        : path.replace(COPY, "").matches(KUBEADMS + "|.*/pki/sa\\.pub|.*/kubelet-client-current\\.pem")
                                ? "whole " + path + "\n"
                                : "")
                .collect(Collectors.joining("", "", copies()));
    }

    private String copies() {
        var lines = new StringBuilder();
        for (var path : Lists.concat(host.below(StaticPods.FOLDER), host.below("/root"))) {
            for (var pod : Patches.TARGETS) {
                var manifest = StaticPods.FOLDER + "/" + pod + ".yaml";
                if (!path.equals(manifest)
                        && (path.matches(StaticPods.FOLDER + "/[^./][^/]*")
                                || !host.file(manifest).exists())
                        && host.text(path).replace("\"", "").contains("\n  name: " + pod + "\n")) {
                    lines.append("copy " + pod + " " + path + "\n");
                }
            }
        }
        return lines.toString();
    }

    /** What kha's {@code kubeconfig-fields} prints. A simulated kubelet always has its certificate in a file, and so does a copy of its kubeconfig. */
    public String kubeconfigFields(String expression) {
        var pattern = Pattern.compile(expression);
        var kubelets = host.text(Kubelet.KUBECONFIG);
        var file = "\n client-certificate: " + Kubelet.CERTIFICATE;
        return Stream.of("admin", "controller-manager", "scheduler", "kubelet")
                .map(name -> "/etc/kubernetes/" + name + ".conf")
                .flatMap(path -> (host.text(path)
                                + (path.equals(Kubelet.KUBECONFIG)
                                                || (!kubelets.isBlank()
                                                        && host.text(path).equals(kubelets))
                                        ? file
                                        : ""))
                        .lines()
                        .flatMap(line -> pattern.matcher(line).results())
                        .map(found -> path + ":" + found.group() + "\n"))
                .collect(Collectors.joining());
    }

    /** kubeadm uses the kubeconfigs and certificates that it finds. */
    void requireReadable() {
        all().filter(path -> path.matches("/etc/kubernetes/([^/]*\\.conf|pki/.*\\.(crt|key))"))
                .filter(path -> Files.isTorn(host.text(path)))
                .findFirst()
                .ifPresent(path -> {
                    throw new OpFailure(1, "failed to load " + path + " that already exists on disk");
                });
    }

    /** The scripts' {@code guarded}, except that it takes any copy that it finds for its own. */
    public void guarded(Runnable kubeadm) {
        if (!host.file(COPY).exists()) {
            all().filter(path -> path.matches(KUBEADMS) && !path.matches(".*[/-](ca|sa)\\.\\w+"))
                    .toList()
                    .forEach(path -> copy(path, COPY + path));
            HostParts.of(host).files.flush();
        }
        kubeadm.run();
        HostParts.of(host).files.flush();
        host.delete(COPY);
    }

    /** The script {@code move-programs}. */
    public void movePrograms(List<String> arguments) {
        var files = HostParts.of(host).files;
        for (var name : arguments.subList(2, arguments.size())) {
            var file = files.node(arguments.get(0) + name);
            if (file != null && files.isFile(arguments.get(0) + name)) {
                files.write(arguments.get(1) + name, "0755", "root:root", file.bytes());
                files.link(arguments.get(0) + name, arguments.get(1) + name);
            }
        }
        files.flush();
    }

    /** The script {@code put-back}. */
    public void putBack(List<String> paths) {
        paths.forEach(path -> copy(COPY + path, path));
        HostParts.of(host).units.restart("kubelet.service", false);
    }

    private void copy(String from, String to) {
        var file = host.file(from);
        host.write(to, file.mode(), file.owner(), host.text(from).getBytes(StandardCharsets.UTF_8));
    }
}
