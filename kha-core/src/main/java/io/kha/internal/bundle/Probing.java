package io.kha.internal.bundle;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.download.Watcher;
import io.kha.internal.inventory.InventoryReader;
import io.kha.internal.inventory.ReleaseSites;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.releases.ReleaseFile;
import io.kha.internal.step.Inventory.Binaries;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Tries all that {@link Gathering} finds, without the images' layers, and makes no bundle of it. */
public final class Probing {
    private final Cluster given;
    private final Gathering gathering;

    /** Has an empty cache, so that it asks for a file that the user's cache has already. */
    private final ReleaseSites afresh;

    private final List<String> found = new ArrayList<>();

    /** What can be had, and what cannot. */
    public record Probed(List<String> found, List<String> failures, List<Diagnostic> diagnostics) {}

    /**
     * Asks nothing yet.
     *
     * @param wishes checked ones
     * @param folder a temporary one
     */
    public Probing(Cluster given, Wishes wishes, InventoryReader reader, Path folder, Watcher watcher) {
        var cluster = given.with(c -> c.downloads(same -> same)); // kubeadm and Helm tell the images
        this.given = given;
        this.gathering = new Gathering(cluster, wishes, reader, folder, watcher);
        this.afresh = new ReleaseSites(folder.resolve("afresh"), cluster, watcher);
    }

    public Probed all() throws IOException, InterruptedException {
        gathering.visit(this::program, this::image);
        // The query of a manifest's URL may have a token.
        gathering.entries.forEach(
                entry -> found.add(entry.kind() + " " + entry.name().replaceFirst("\\?.*", "")));
        var errors = gathering.problems.stream().flatMap(it -> it.diagnostics().stream());
        return new Probed(
                found.stream().map(Shown::visible).toList(),
                Problems.messages(gathering.problems),
                Lists.concat(errors.distinct().toList(), gathering.warnings));
    }

    private void program(ReleaseFile file) throws IOException, InterruptedException {
        if (!Artifacts.of(given).contains(file.artifact())) {
            return;
        }
        int before = gathering.problems.size();
        gathering.attempt(() -> contents(file));
        if (file.digest().isPresent()) {
            compare(file, file.digest().get(), gathering.problems.size() > before);
        }
        if (gathering.problems.size() == before) {
            found.add(file
                    + (file.digest().isPresent()
                            ? ", with the pinned digest"
                            : ", verified only by its checksum file"));
        }
    }

    /** Reads the file as a plan does. */
    private void contents(ReleaseFile file) throws InterruptedException {
        var source = gathering.sites.has(file) ? afresh : gathering.sites;
        var machine = file.architecture().machine();
        var all = gathering.programs.with(List.of(file), source).binaries();
        var other = all.byMachine().getOrDefault(machine, Binaries.NONE).machines().values().stream()
                .filter(its -> !its.equals(machine))
                .findFirst();
        if (other.isPresent()) {
            throw ErrorCode.INVALID_FILE.exception(
                    file.id() + " contains a binary for " + other.get() + ", not for " + machine,
                    "check that the mirror has the original file");
        }
    }

    /** A build needs no checksum file for a pinned digest, and the definition's digest may be that of a build of its own. */
    private void compare(ReleaseFile file, String pinned, boolean failed) throws InterruptedException {
        String listed;
        try {
            listed = afresh.listed(file);
        } catch (KhaException e) {
            if (!failed) { // or the file's own failure says it all
                gathering.warn(
                        e.code(),
                        file.toString(),
                        "the file's pinned digest was not compared with the checksum file (" + e.getMessage() + ")",
                        "no action is needed, because building a cluster does not use the checksum file");
            }
            return;
        }
        if (listed.equals(pinned)) {
            return;
        }
        var what = "the checksum file has the SHA-256 " + listed + " for " + file.id() + ", but ";
        if (file.downloads().digests().containsKey(file.id())) {
            gathering.warn(
                    ErrorCode.CHECKSUM_MISMATCH,
                    "downloads.digests",
                    what + "the definition has " + pinned,
                    "correct the digest, unless the file is a build of your own");
        } else {
            gathering.problems.add(
                    ErrorCode.CHECKSUM_MISMATCH.exception(
                            what + "kha has pinned " + pinned,
                            "check that the server has the original files. If it is the project's own site, report this to kha's authors"));
        }
    }

    private void image(String name) throws InterruptedException {
        var architectures =
                gathering.architectures.stream().map(String::valueOf).toList();
        var digest = gathering.registries.find(name, architectures);
        found.add("image " + name + (name.endsWith(digest) ? "" : ", " + digest));
    }
}
