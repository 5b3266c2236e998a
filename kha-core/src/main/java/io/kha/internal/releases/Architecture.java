package io.kha.internal.releases;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The processors that Kubernetes is released for. A path of a definition can have {@code {arch}} in place of their names. */
public enum Architecture {
    AMD64("amd64", "x86_64"),
    ARM64("arm64", "aarch64"),
    PPC64LE("ppc64le", "ppc64le"),
    S390X("s390x", "s390x"),
    RISCV64("riscv64", "riscv64");

    public static final String PLACEHOLDER = "{arch}";

    private final String word;
    private final String machine;

    Architecture(String word, String machine) {
        this.word = word;
        this.machine = machine;
    }

    /** As {@code uname -m} prints it. */
    public String machine() {
        return machine;
    }

    /** The path with this architecture in place of the placeholder. */
    public Path in(Path path) {
        return path.getFileSystem().getPath(path.toString().replace(PLACEHOLDER, word));
    }

    /** Whether a path has the placeholder, and stands for a file or folder of this architecture. */
    public boolean has(Path path) {
        return path.toString().contains(PLACEHOLDER) && Files.exists(in(path));
    }

    /** This architecture's file, or else another one's: the plan then refuses the hosts that would get it. */
    public Path resolve(Path path) {
        return has(path) ? in(path) : all(path).getFirst();
    }

    /** The files that a path stands for; the path itself if it has no placeholder, or none of them exists. */
    public static List<Path> all(Path path) {
        var all = Stream.of(values())
                .filter(each -> each.has(path))
                .map(each -> each.in(path))
                .toList();
        return all.isEmpty() ? List.of(path) : all;
    }

    /** As the names of releases and images have it. */
    @Override
    public String toString() {
        return word;
    }
}
