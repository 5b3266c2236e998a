package io.kha.internal.recipe.etcdmember;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.transport.CommandAnswer;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EtcdStatusTest {
    /** Up to 3.6, and the two forms of 3.7. */
    @ParameterizedTest
    @ValueSource(strings = {"memberID:ID alarm:KIND ", "memberID:ID alarm:KIND", "memberID:ID  alarm:KIND"})
    void readsAlarms(String form) {
        var errors = form.replace("ID ", "11041603436398097192 ").replace("KIND", "NOSPACE") + "\",\""
                + form.replace("ID ", "7 ").replace("KIND", "CORRUPT");
        var status = EtcdStatus.of(new CommandAnswer(0, "[{\"Status\":{\"errors\":[\"" + errors + "\"]}}]", ""));
        assertEquals(List.of(Set.of("11041603436398097192"), Set.of("7")), List.of(status.full(), status.corrupt()));
    }
}
