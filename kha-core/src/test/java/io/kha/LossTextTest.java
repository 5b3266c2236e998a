package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.step.Fleet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LossTextTest {
    @Test
    void manyObjectsAreSortedBelowTheirFate() {
        var losses = Stream.of("k", "j", "i", "h", "g", "f", "e", "d", "c", "b", "a")
                .map(name -> Loss.of(Loss.OBJECT, Fleet.API.name(), "shop/Secret/" + name, "charts/removed", "deleted"))
                .toList();
        assertEquals("""
                Destroys: 11 objects: deleted
                            shop/Secret/a, shop/Secret/b, shop/Secret/c, shop/Secret/d, shop/Secret/e, shop/Secret/f, shop/Secret/g, shop/Secret/h,
                            shop/Secret/i, shop/Secret/j, shop/Secret/k
                """, LossText.listed(losses));
        assertEquals("Destroys: shop/Secret/k, shop/Secret/j: deleted\n", LossText.listed(losses.subList(0, 2)));
    }
}
