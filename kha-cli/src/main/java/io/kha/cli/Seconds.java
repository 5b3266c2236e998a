package io.kha.cli;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a number of seconds. picocli's own error names no unit. */
final class Seconds implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String typed) {
        try {
            return Integer.valueOf(typed);
        } catch (NumberFormatException _) {
            throw new TypeConversionException("give a number of seconds, such as 600, not '" + typed + "'");
        }
    }
}
