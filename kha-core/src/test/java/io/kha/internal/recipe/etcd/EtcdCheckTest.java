package io.kha.internal.recipe.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A finding says when one more loss would stop etcd. */
class EtcdCheckTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0 | 0 |
        1 | 1 |
        3 | 3 |
        4 | 5 |
        0 | 1 | 0 of 1 etcd members are known to be healthy, and a quorum needs 1
        2 | 3 | one more failure stops etcd and the API: 2 of 3 etcd members are known to be healthy, and a quorum needs 2
        1 | 3 | 1 of 3 etcd members are known to be healthy, and a quorum needs 2
        3 | 4 | one more failure stops etcd and the API: 3 of 4 etcd members are known to be healthy, and a quorum needs 3
        3 | 5 | one more failure stops etcd and the API: 3 of 5 etcd members are known to be healthy, and a quorum needs 3
        """)
    void margin(int healthy, int members, String what) {
        assertEquals(Optional.ofNullable(what), EtcdCheck.margin(healthy, members));
    }
}
