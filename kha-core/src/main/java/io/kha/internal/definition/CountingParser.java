package io.kha.internal.definition;

import java.util.function.Consumer;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.parser.Parser;

/**
 * Reports each key and value before the library builds a node for it, which takes some hundred bytes.
 *
 * @param counter ends the reading by an exception
 */
record CountingParser(Parser parser, Consumer<Position> counter) implements Parser {
    @Override
    public boolean checkEvent(Event.ID choice) {
        return parser.checkEvent(choice);
    }

    @Override
    public Event peekEvent() {
        return parser.peekEvent();
    }

    @Override
    public Event getEvent() {
        var event = parser.getEvent();
        if (event instanceof NodeEvent) {
            counter.accept(YamlReader.position(event.getStartMark()));
        }
        return event;
    }
}
