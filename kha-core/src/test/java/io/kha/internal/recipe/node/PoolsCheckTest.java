package io.kha.internal.recipe.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.internal.util.YamlTrees;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;

/** A pool's fields against what a kubelet says of them. */
class PoolsCheckTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {a: 90s}       | {a: 1m30s}           | true
            {a: 1.5h}      | {a: 1h30m0s}         | true
            {a: 500ms}     | {a: 0.5s}            | true
            {a: 90s}       | {a: 1m0s}            | false
            {a: 100m}      | {a: 200m}            | false
            {a: 1.2.3s}    | {a: 1s}              | false
            {a: 0s}        | {a: 2m0s}            | true
            {a: false}     | {b: 1}               | true
            {a: false}     | {a: true}            | false
            {a: 1.0}       | {a: 1}               | true
            {a: 30}        | {b: 30}              | false
            {a: {b: 50Mi}} | {a: {b: 50Mi, c: x}} | true
            {a: [x, y]}    | {a: [x]}             | false
            """)
    void aKubeletWritesValuesInItsOwnWay(String wanted, String running, boolean agrees) {
        var fields =
                new ObjectMapper().convertValue(YamlTrees.ifReadable(wanted).getFirst(), Object.class);
        assertEquals(
                agrees, PoolsCheck.agrees(fields, YamlTrees.ifReadable(running).getFirst()));
    }
}
