package io.kha.internal.bundle;

import io.kha.Cluster;
import io.kha.Version;
import io.kha.internal.recipe.node.NeededImages;
import io.kha.internal.releases.Release;
import io.kha.internal.render.ContainerdConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The images that a release's kubeadm uses. Patch releases change the tags of CoreDNS and etcd, so only the program knows them. */
final class KubeadmImages {
    static final String PUBLIC = "registry.k8s.io";

    private static final int PIECE = 1 << 20;
    private static final int OVERLAP = 64;

    /** From 1.32 on, kubeadm's dry run has this name in one piece. Go puts nothing between strings, so only a patch's first digit is sure. */
    private static final Pattern COREDNS = Pattern.compile("registry\\.k8s\\.io/coredns/coredns:(v1\\.\\d{1,2}\\.\\d)");

    private static final Pattern ETCD = Pattern.compile("(3\\.[1-9]\\d?)\\.[1-9]?\\d-\\d");

    private KubeadmImages() {}

    /**
     * Asks a kubeadm that runs here, or else searches the program's file. Leaves out what that does not tell.
     *
     * @param programs the release's kubeadm for each architecture
     */
    static List<String> of(Cluster cluster, List<Path> programs, Path folder) throws IOException, InterruptedException {
        var listed = asked(cluster, programs, folder);
        var all = listed.isEmpty() && !programs.isEmpty() ? searched(cluster, programs.getFirst()) : listed;
        var needed = NeededImages.ofKubeadm(cluster);
        return all.stream()
                .filter(name -> needed.stream().anyMatch(image -> NeededImages.is(name, image)))
                .toList();
    }

    private static List<String> asked(Cluster cluster, List<Path> programs, Path folder)
            throws IOException, InterruptedException {
        var kubeadm = LocalProgram.first(programs, folder, "version");
        if (kubeadm.isEmpty()) {
            return List.of();
        }
        var arguments =
                new ArrayList<>(List.of("config", "images", "list", "--kubernetes-version=v" + cluster.kubernetes()));
        cluster.images().repository().ifPresent(repository -> arguments.add("--image-repository=" + repository));
        var said = kubeadm.get().run(arguments);
        return said.ok()
                ? said.text()
                        .lines()
                        .filter(line -> line.matches("\\S+/\\S+:\\S+"))
                        .toList()
                : List.of();
    }

    static List<String> searched(Cluster cluster, Path program) throws IOException {
        if (!cluster.kubernetes().atLeast(1, 32)) {
            return List.of();
        }
        var release = Release.of(cluster);
        var repository = cluster.images().repository().orElse(PUBLIC);
        var all = new ArrayList<>(NeededImages.ofKubeadm(cluster));
        all.removeIf(name -> !name.contains(":"));
        all.add(ContainerdConfig.pause(release));
        found(program, COREDNS).stream()
                .findFirst()
                .ifPresent(
                        tag -> all.add((repository.equals(PUBLIC) ? "coredns/coredns:" : "coredns:") + tag.group(1)));
        etcd(program, release).ifPresent(tag -> all.add("etcd:" + tag));
        return all.stream().map(name -> repository + "/" + name).toList();
    }

    /** kubeadm also names the oldest etcd that it takes, and those of earlier releases. */
    private static Optional<String> etcd(Path program, Release release) throws IOException {
        return found(program, ETCD).stream()
                .filter(tag -> release.mayStack(tag.group(1)))
                .map(MatchResult::group)
                .max(Comparator.comparing(Version::parse));
    }

    private static List<MatchResult> found(Path program, Pattern pattern) throws IOException {
        var found = new ArrayList<MatchResult>();
        try (var in = Files.newInputStream(program)) {
            var text = "";
            for (var piece = in.readNBytes(PIECE); piece.length > 0; piece = in.readNBytes(PIECE)) {
                text = text.substring(Math.max(0, text.length() - OVERLAP))
                        + new String(piece, StandardCharsets.ISO_8859_1);
                pattern.matcher(text).results().forEach(found::add);
            }
        }
        return found;
    }
}
