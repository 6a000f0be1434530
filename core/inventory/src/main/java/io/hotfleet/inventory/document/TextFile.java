package io.hotfleet.inventory.document;

import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Source;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.util.Optional;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BoundedInputStream;

/// An open text file: its beginning can be looked at before it is read as a stream.
public final class TextFile implements AutoCloseable {
    static final int HEAD_CHARS_MAX = 65_536;
    static final int LINE_CHARS_MAX = 65_536;
    static final long YAML_BYTES_MAX = 16L << 20;
    static final long FILE_BYTES_MAX = 512L << 20;

    private final String name;
    private final Charset encoding;
    private BufferedReader reader;
    private String head;

    private TextFile(String name, InputStream content) throws IOException {
        byte[] sample = content.readNBytes(Encodings.SAMPLE_BYTES_MAX);
        this.name = name;
        this.encoding = Encodings.of(sample);
        InputStream bytes = BoundedInputStream.builder()
                .setInputStream(new SequenceInputStream(new ByteArrayInputStream(sample), content))
                .setMaxCount(FILE_BYTES_MAX + 1)
                .setOnMaxCount((max, count) -> {
                    throw tooLarge(name, FILE_BYTES_MAX);
                })
                .get();
        // Other code pages use bytes that Windows-1252 leaves undefined. They cost an accent, and not the file.
        CharsetDecoder decoder = encoding.newDecoder().onUnmappableCharacter(CodingErrorAction.REPLACE);
        this.reader = new BufferedReader(new InputStreamReader(bytes, decoder));
        reader.mark(1);
        if (reader.read() != ByteOrderMark.UTF_BOM) {
            reader.reset();
        }
    }

    public static TextFile open(Source source) {
        InputStream content = null;
        try {
            content = source.opener().open();
            return new TextFile(source.name(), content);
        } catch (IOException e) {
            IOUtils.closeQuietly(content);
            throw unreadable(source.name(), e);
        }
    }

    public String name() {
        return name;
    }

    public BufferedReader reader() {
        return reader;
    }

    /// The first characters, without consuming them.
    public String head() {
        if (head == null) {
            head = readHead();
        }
        return head;
    }

    private String readHead() {
        try {
            char[] chars = new char[HEAD_CHARS_MAX];
            reader.mark(HEAD_CHARS_MAX + 1);
            int length = 0;
            for (int n; length < chars.length && (n = reader.read(chars, length, chars.length - length)) > 0; ) {
                length += n;
            }
            reader.reset();
            return new String(chars, 0, length);
        } catch (IOException e) {
            throw unreadable(name, e);
        }
    }

    /// Removes what a tool prints around its data, such as Ansible's warnings. Call this before reading.
    ///
    /// @return whether there is any such text
    public boolean unwrap() {
        if (head().stripLeading().startsWith("```")) {
            throw new FleetInvalid(name + ": begins with a Markdown fence: remove the lines with ```");
        }
        Optional<Unwrapped> inner = Unwrapped.of(head(), reader);
        if (inner.isPresent()) {
            reader = new BufferedReader(inner.get());
            head = null;
        }
        return inner.isPresent();
    }

    /// The next line without its end; null at the end of the file.
    ///
    /// @param number of that line, for the error if it is too long
    String readLine(int number) {
        StringBuilder text = new StringBuilder();
        try {
            for (int c = reader.read(); c != '\n'; c = reader.read()) {
                if (c < 0) {
                    return text.isEmpty() ? null : text.toString();
                }
                if (text.length() == LINE_CHARS_MAX) {
                    throw new Location(name, number, "").tooLong("a line", LINE_CHARS_MAX);
                }
                if (c != '\r') {
                    text.append((char) c);
                }
            }
        } catch (IOException e) {
            throw unreadable(name, e);
        }
        return text.toString();
    }

    /// The encoding that had to be assumed because the file is not Unicode.
    public Optional<Charset> codePage() {
        return Optional.of(encoding).filter(Encodings.CODE_PAGE::equals);
    }

    static FleetInvalid tooLarge(String name, long bytesMax) {
        return new FleetInvalid(name + ": is larger than " + (bytesMax >> 20) + " MiB: split the file");
    }

    public static FleetInvalid unreadable(String name, IOException e) {
        if (e instanceof CharacterCodingException) {
            return new FleetInvalid(name + ": mixes encodings, or is cut off in a character: save the file as UTF-8");
        }
        String why = e.getMessage() == null || e.getMessage().equals(name)
                ? e.getClass().getSimpleName()
                : e.getMessage();
        return new FleetInvalid(name + ": cannot be read: " + why);
    }

    @Override
    public void close() {
        try {
            reader.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
