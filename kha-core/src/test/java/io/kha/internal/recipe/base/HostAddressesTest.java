package io.kha.internal.recipe.base;

import static org.junit.jupiter.api.Assertions.*;

import io.kha.internal.util.Ip;
import io.kha.transport.CommandAnswer;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostAddressesTest {
    @ParameterizedTest
    @CsvSource({"inet, 10.0.5.2, 31, 10.0.5.3", "inet, 10.0.2.0, 24, 10.0.2.1", "inet6, 2001:db8:1::, 64, 2001:db8:1::1"
    })
    void anAddressWhoseHostBitsAreZeroIsOneAddress(String family, String address, int prefix, String neighbour) {
        var found = HostAddresses.of(
                new CommandAnswer(0, "2: eth0    " + family + " " + address + "/" + prefix + " scope global\n", ""));

        assertEquals(List.of(address), found.others());
        assertTrue(found.has(Ip.address(address).orElseThrow()));
        assertFalse(found.has(Ip.address(neighbour).orElseThrow()));
        assertTrue(found.all().getFirst().reaches(Ip.address(neighbour).orElseThrow()));
    }
}
