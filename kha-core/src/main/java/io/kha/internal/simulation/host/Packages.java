package io.kha.internal.simulation.host;

import io.kha.internal.recipe.base.AptSource;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.transport.Op;
import io.kha.transport.PackageState;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The packages of one host. Guarded by the fleet's lock. */
public final class Packages {
    private final transient Files files;
    private final transient Repository repository;
    private final TreeMap<String, PackageState> installed = new TreeMap<>();

    Packages(Files files, Repository repository) {
        this.files = files;
        this.repository = repository;
    }

    public PackageState state(String name) {
        return installed.getOrDefault(name, PackageState.ABSENT);
    }

    /** The version that an installation would bring; empty when the repository has none. */
    public Optional<String> offered(String name) {
        try {
            return Optional.of(repository.find(name, "*").version());
        } catch (OpFailure _) {
            return Optional.empty();
        }
    }

    /** From a source whose lists are fetched first; one of kha's own is taken back when that does not end well. */
    public void install(Map<String, String> versions, boolean hold, String source) {
        if (source.startsWith(Op.Install.RPM)) {
            unpackAll(versions, false);
            return;
        }
        try {
            install(versions, hold);
        } catch (OpFailure e) {
            if (source.contains("/kha-")) {
                files.remove(source);
            }
            throw e;
        }
    }

    /** Installs as apt does: all packages or none, and starts nothing. */
    public void install(Map<String, String> versions, boolean hold) {
        readSources();
        unpackAll(versions, hold);
    }

    private void unpackAll(Map<String, String> versions, boolean hold) {
        var found = new TreeMap<String, Repository.Found>();
        versions.forEach((name, wanted) -> found.put(name, repository.find(name, wanted)));
        found.forEach((name, p) -> {
            var had = state(name);
            boolean stays = had.installed() && Repository.matches(versions.getOrDefault(name, "*"), had.version());
            if (!stays) {
                unpack(p);
            }
            installed.put(name, new PackageState(stays ? had.version() : p.version(), hold));
        });
    }

    private void readSources() {
        AptSource.conflict(files.listed()).ifPresent(said -> {
            throw new OpFailure(100, "E: " + said + "\nE: The list of sources could not be read.\n");
        });
    }

    public void hold(String name) {
        installed.computeIfPresent(name, (_, had) -> new PackageState(had.version(), true));
    }

    public void remove(String name) {
        var had = installed.remove(name);
        if (had != null) {
            repository.find(name, had.version()).entry().paths().forEach(files::remove);
        }
    }

    private void unpack(Repository.Found found) {
        found.entry().users().forEach(files::addUser);
        for (var program : found.entry().programs()) {
            files.write(program, "0755", "root:root", found.mark(program));
        }
        found.entry()
                .units()
                .forEach((name, exec) -> files.write(
                        Repository.UNITS + name,
                        "0644",
                        "root:root",
                        Repository.unit(name, exec).getBytes(java.nio.charset.StandardCharsets.UTF_8)));
    }
}
