package io.kha.k8s.internal.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.Gson;
import io.kha.internal.util.DocumentText;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GsonEscapesTest {
    /** With another digest of its configuration, every kube-proxy would restart. */
    @Test
    void everyCharacterIsWrittenAsEarlierReleasesDid() {
        var all = IntStream.range(0, 0x10100).mapToObj(Character::toString).collect(Collectors.joining());
        var tree = Map.of("a=b", List.of(all, 1, true));

        assertEquals(new Gson().toJson(tree), DocumentText.gson(tree));
    }
}
