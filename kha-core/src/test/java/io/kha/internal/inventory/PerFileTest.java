package io.kha.internal.inventory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PerFileTest {
    private final List<String> read = new ArrayList<>();

    private static FileVersion file(String name) {
        return new FileVersion(Path.of(name), 1, FileTime.fromMillis(0), FileTime.fromMillis(0), null);
    }

    @Test
    void theFileThatWasUnusedLongestIsForgotten() {
        var values = new PerFile<>(2, file -> read.add(file.path().toString()));
        Stream.of("a", "b", "a", "c", "a", "b").forEach(name -> values.get(file(name)));
        assertEquals(List.of("a", "b", "c", "b"), read);
    }

    @Test
    void aFailureIsNotKept() {
        var values = new PerFile<>(2, _ -> read.getFirst());
        assertThrows(NoSuchElementException.class, () -> values.get(file("a")));
        read.add("digest");
        assertEquals("digest", values.get(file("a")));
    }
}
