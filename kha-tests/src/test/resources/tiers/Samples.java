// TiersTest compiles and reads these classes. They never run.
package samples;

import io.kha.Kha;
import io.kha.testing.SimulatedFleet;
import java.util.List;
import org.junit.jupiter.api.*;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class Helper implements Runnable {
    static Kha bare() { return Kha.over(SimulatedFleet.of(List.of())); }
    static Object built() { return bare().apply(null); }
    @Override public void run() { built(); }
}

class Shared {
    static final Object CLUSTER = Helper.built();
}

class MixedTest {
    static List<Object> clusters() { return List.of(Helper.built()); }

    @Test void plain() {}
    @Test void onlyHosts() { SimulatedFleet.of(List.of()).hosts(); }
    @Test @Tag("other") @Tag("slow") void tagged() {}
    @Test void byHelper() { Helper.built(); }
    @Test void byLambda() { Assertions.assertAll(() -> Assertions.assertAll(Helper::built)); }
    @Test void byConstant() { Shared.CLUSTER.toString(); }
    @Test void byInterface() { new Thread(new Helper()).start(); }
    @Test void byCommand() { new ProcessBuilder("sh", "-c", "kha apply --simulated -f " + this); }
    @ParameterizedTest @MethodSource("clusters") void bySource(Object cluster) {}
}

class SetUpTest {
    final SimulatedFleet fleet = SimulatedFleet.of(List.of());

    @BeforeEach void build() { Kha.over(fleet).apply(null); }
    @Test void outer() {}

    @Nested class Inner {
        @Test void nested() {}
    }
}

abstract class Base {
    abstract Kha kha();
    @Test void inherited() { kha().apply(null); }
}

class InheritingTest extends Base {
    @Override Kha kha() { return Helper.bare(); }
}
