package io.kha.internal.simulation.objects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.simulation.base.Json;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class IdleRoundsTest {
    private static ApiPath path(int number) {
        return ApiPath.of("/api/v1/namespaces/default/configmaps/c" + number);
    }

    /** Hands a value on by one object in each round, so that it takes several rounds to settle. */
    private static void controllers(ApiObjects objects, int input) {
        for (int i = 3; i > 0; i--) {
            var before = objects.get(path(i - 1));
            int value = before == null ? 0 : before.path("value").asInt();
            objects.put(path(i), Json.object().put("value", value + input));
        }
    }

    @Test
    void skippingThemChangesNoObjectAndNoVersion() {
        var random = new Random(1);
        var always = new ApiObjects(() -> false);
        var skipping = new ApiObjects(() -> false);
        var rounds = new AtomicInteger();
        for (int i = 0; i < 2000; i++) {
            int input = i / 50;
            int event = random.nextInt(40);
            var path = path(random.nextInt(4));
            int value = random.nextInt(2);
            for (var objects : List.of(always, skipping)) {
                if (event == 0) {
                    objects.remove(path);
                } else if (event < 3) {
                    objects.put(path, Json.object().put("value", value));
                }
            }
            controllers(always, input);
            skipping.reconcile(input, () -> {
                rounds.incrementAndGet();
                controllers(skipping, input);
            });
            assertEquals(always.all().toString(), skipping.all().toString());
            assertEquals(always.version(), skipping.version());
        }
        assertTrue(rounds.get() < 1000, rounds + " rounds ran");
    }
}
