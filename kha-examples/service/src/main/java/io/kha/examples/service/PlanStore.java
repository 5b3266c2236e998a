package io.kha.examples.service;

import io.kha.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/** Keeps plans in files, in place of your database. A stored plan never changes, so its id says what is approved. */
@Repository
class PlanStore {
    record Entry(UUID id, String definition, String plan, boolean approved, Map<String, Object> outcome) {}

    private final Path folder;

    PlanStore(@Value("${kha.data}") String data) throws IOException {
        folder = Files.createDirectories(Path.of(data, "plans"));
    }

    Entry get(UUID id) {
        var file = folder.resolve(id + ".json");
        if (!Files.exists(file)) {
            throw ErrorCode.NOT_FOUND.exception("there is no plan " + id + ": post a definition to /plans");
        }
        return JsonMapper.shared().readValue(file, Entry.class);
    }

    List<Entry> approved() throws IOException {
        try (var files = Files.list(folder)) {
            return files.map(file -> JsonMapper.shared().readValue(file, Entry.class))
                    .filter(Entry::approved)
                    .toList();
        }
    }

    void setApproved(UUID id, boolean approved, Map<String, Object> outcome) {
        var old = get(id);
        put(new Entry(id, old.definition(), old.plan(), approved, outcome));
    }

    void put(Entry entry) {
        try {
            var next = Files.createTempFile(folder.getParent(), null, null); // only its owner can read it
            Files.write(next, JsonMapper.shared().writeValueAsBytes(entry), StandardOpenOption.SYNC);
            Files.move(next, folder.resolve(entry.id() + ".json"), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw ErrorCode.LOCAL_IO.exception("the plan cannot be stored: check the disk of kha.data", e);
        }
    }
}
