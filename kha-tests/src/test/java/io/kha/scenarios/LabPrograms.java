package io.kha.scenarios;

import io.kha.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The programs of the newest Kubernetes that the lab keeps outside the repository, if that is 1.34 or later. */
public record LabPrograms(Path apiserver, Path etcd) {

    /** Those of the lab's cache, with etcd from it or from the system; empty when one is missing. */
    public static Optional<LabPrograms> find() throws IOException {
        var set = System.getenv("KHA_LAB_CACHE");
        var cache = set != null ? Path.of(set) : Path.of(System.getProperty("user.home"), ".cache", "kha-lab");
        return versions(cache.resolve("kubernetes")).stream()
                .filter(version -> version.atLeast(1, 34))
                .max(Comparator.naturalOrder())
                .map(version -> cache.resolve("kubernetes/v" + version))
                .flatMap(release -> Stream.of(release.resolve("node/etcd"), Path.of("/usr/bin/etcd"))
                        .filter(Files::isExecutable)
                        .findFirst()
                        .map(etcd -> new LabPrograms(release.resolve("kube-apiserver"), etcd)));
    }

    private static List<Version> versions(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var releases = Files.list(folder)) {
            return releases.filter(release -> Files.isExecutable(release.resolve("kube-apiserver")))
                    .map(release -> release.getFileName().toString())
                    .filter(name -> name.matches("v1\\.\\d+\\.\\d+"))
                    .map(name -> Version.parse(name.substring(1)))
                    .toList();
        }
    }
}
