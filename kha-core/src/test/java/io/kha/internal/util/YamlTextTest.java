package io.kha.internal.util;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

class YamlTextTest {
    private static final List<String> PIECES = List.of(
            "a",
            "ü",
            "\ud83d\ude00",
            ": ",
            "- ",
            "\n",
            "\r\n",
            "\r",
            "\u2028",
            "  ",
            "'",
            "\"",
            "|\n ",
            ">-\n ",
            "# ",
            "[",
            "]",
            ", ",
            "&x ",
            "*x ",
            "---\n",
            "\\");

    private static List<String> events(StreamReader reader) {
        var events = new ArrayList<String>();
        var parser = new ParserImpl(reader, YamlText.unlimited());
        try {
            while (!parser.checkEvent(Event.ID.StreamEnd)) {
                var event = parser.getEvent();
                events.add(event + " " + event.getStartMark().getLine() + ":"
                        + event.getStartMark().getColumn());
            }
        } catch (MarkedYAMLException e) {
            events.add("a mistake in line " + e.getProblemMark().getLine());
        }
        return events;
    }

    @Test
    void readsAsSnakeYamlsOwnReader() {
        var random = new Random(42);
        for (int i = 0; i < 3000; i++) {
            var text = random.ints(random.nextInt(12), 0, PIECES.size())
                    .mapToObj(PIECES::get)
                    .collect(Collectors.joining());
            assertEquals(events(new StreamReader(text)), events(new YamlText(text)), text);
        }
    }
}
