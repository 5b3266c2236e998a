package io.kha.internal.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InlineValuesTest {
    @ParameterizedTest
    @CsvSource({
        "p@ss&w0rd, db://me:p%40ss%26w0rd@host, true",
        "739104620, pin=7.3910462e+08, true",
        "{{ .Release.Name }}/Zq7v@{endpointHost}, shop/Zq7v@10.0.0.1, true",
        "WnE3dlgybUs=, Zq7vX2mK, true",
        "--bind=Zq7vX2mK, Zq7vX2mK, true",
        "shop.example.org, https://chat.example.org, false",
        "1.10, 739104628, false",
        "{podSubnet}, Zq7vX2mK, false"
    })
    void aValueIsFoundAsTemplatesWriteIt(String value, String secret, boolean found) {
        assertEquals(found, InlineValues.isIn(value, List.of(secret)));
    }
}
