package io.kha.internal.util;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Decodes text files as editors and shells save them: UTF-8, or UTF-16 with a byte-order mark. */
public final class GivenText {
    private static final char MARK = '\ufeff';
    private static final byte[] UTF_8_MARK = String.valueOf(MARK).getBytes(StandardCharsets.UTF_8);

    /** What to do about {@link #trouble}. */
    public static final String REMEDY = "save the file as UTF-8";

    private static final Pattern WEB_PAGE = Pattern.compile("(?i)\\s*<(!doctype|html|head|body|\\?xml|!--)");

    private GivenText() {}

    /** Names the first line that {@link #of} would garble, such as one with an umlaut in Windows-1252. */
    public static Optional<String> trouble(byte[] bytes) {
        var decoder = charset(bytes, StandardCharsets.UTF_8).newDecoder();
        var in = ByteBuffer.wrap(bytes);
        var out = CharBuffer.allocate(8192);
        int line = 1;
        for (var end = CoderResult.OVERFLOW; end.isOverflow(); out.clear()) {
            end = decoder.decode(in, out, true);
            boolean zero = false; // as in UTF-32, and in what is no text at all
            for (int i = 0; i < out.position() && !zero; i++) {
                zero = out.get(i) == 0;
                line += out.get(i) == '\n' ? 1 : 0;
            }
            if (zero || end.isError()) {
                return Optional.of("line " + line + " is not UTF-8");
            }
        }
        return Optional.empty();
    }

    /** Whether a text is HTML or XML, as a download leaves it that ended at an error page or a login. */
    public static boolean isWebPage(String text) {
        return WEB_PAGE.matcher(text).lookingAt();
    }

    /** The text of a file's bytes, with LF line endings and without a byte-order mark. */
    public static String of(byte[] bytes) {
        return LineEndings.toLf(verbatim(bytes));
    }

    /** The same with the line endings of the file, for secrets and for what is compared with a copy on a host. */
    public static String verbatim(byte[] bytes) {
        // In pieces, because new String needs four times a file's size if one character is outside Latin-1.
        var decoder = charset(bytes, StandardCharsets.UTF_8).newDecoder().onMalformedInput(CodingErrorAction.REPLACE);
        var in = ByteBuffer.wrap(bytes);
        var out = CharBuffer.allocate(Math.min(bytes.length + 1, 8192));
        var text = new StringJoiner("");
        for (var end = CoderResult.OVERFLOW; end.isOverflow(); out.clear()) {
            end = decoder.decode(in, out, true);
            var piece = out.flip().toString();
            text.add(text.length() == 0 ? unmarked(piece) : piece);
        }
        return text.toString();
    }

    /** Reads a stream without its byte-order mark. {@code narrow} is the charset of a text that is not UTF-16. */
    public static Reader reader(InputStream bytes, Charset narrow) throws IOException {
        var in = new PushbackInputStream(bytes, UTF_8_MARK.length);
        var head = in.readNBytes(UTF_8_MARK.length);
        if (!Arrays.equals(head, UTF_8_MARK)) {
            in.unread(head);
        }
        return new InputStreamReader(in, charset(head, narrow));
    }

    /** Removes a leading byte-order mark. */
    public static String unmarked(String text) {
        return text.indexOf(MARK) == 0 ? text.substring(1) : text;
    }

    /** UTF-16 after its byte-order mark, which the JDK's decoder reads and drops. */
    private static Charset charset(byte[] bytes, Charset otherwise) {
        int first = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
        return first == MARK || first == Character.reverseBytes(MARK) ? StandardCharsets.UTF_16 : otherwise;
    }
}
