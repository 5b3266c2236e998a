package io.kha.internal.objects;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FieldMarksTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'a':1,'b':2}                     | {'a':3,'b':2}                     | {'a':1}                | [b]
            {'a':1}                           | {'a':1,'b':2}                     | {'a':1}                | []
            {'a':{'b':1,'c':2}}               | {'a':{'b':1,'c':3}}               | {}                     | [a]
            {'on':false}                      | {'on':true}                       | {}                     | []
            {'p':[{'port':80,'to':8}]}        | {'p':[{'to':8,'port':80}]}        | {'p':[{'port':80}]}    | [p[].to]
            {'p':[{'port':80}]}               | {'p':[{'port':80},{'port':81}]}   | {'p':[{'port':80}]}    | []
            {'p':[{'name':'x'},{'name':'y'}]} | {'p':[{'name':'x'},{'name':'y'}]} | {'p':[{'name':'y'}]}   | [p[]]
            {'p':[{'cpu':'1000m'}]}           | {'p':[{'cpu':'1000m'}]}           | {'p':[{'cpu':'1'}]}    | []
            """)
    void removedIsWhatBothManifestsHaveAndTheObjectLacks(String earlier, String next, String live, String names) {
        var removed = FieldMarks.removed(FieldMarks.of(json(earlier)), json(next), json(live));
        assertEquals(
                names, removed.stream().map(FieldMarks.Field::name).toList().toString());
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
