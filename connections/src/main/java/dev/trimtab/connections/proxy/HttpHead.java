package dev.trimtab.connections.proxy;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The start line and the headers of an HTTP/1 message. */
record HttpHead(String startLine, List<String> headers) {
    private static final int BYTES_MAX = 1 << 16;

    /** Reads nothing beyond the head. */
    static HttpHead read(DataInputStream in) throws IOException {
        String startLine = line(in, BYTES_MAX);
        List<String> headers = new ArrayList<>();
        int left = BYTES_MAX;
        for (String header = line(in, left); !header.isEmpty(); header = line(in, left)) {
            headers.add(header);
            left -= header.length();
        }
        return new HttpHead(startLine, headers);
    }

    static String line(DataInputStream in, int bytesMax) throws IOException {
        var line = new StringBuilder();
        for (int next = in.readUnsignedByte(); next != '\n'; next = in.readUnsignedByte()) {
            if (line.append((char) next).length() > bytesMax) {
                throw new ProtocolException("a line of HTTP is too long");
            }
        }
        return line.toString().stripTrailing();
    }

    /** A word of the start line; empty if it has too few. */
    String word(int index) {
        String[] words = startLine.split(" ", -1);
        return index < words.length ? words[index] : "";
    }

    Optional<String> header(String name) {
        return headers.stream()
                .filter(header -> header.regionMatches(true, 0, name + ":", 0, name.length() + 1))
                .map(header -> header.substring(name.length() + 1).strip())
                .findFirst();
    }

    void write(OutputStream out) throws IOException {
        var text = new StringBuilder(startLine).append("\r\n");
        headers.forEach(header -> text.append(header).append("\r\n"));
        out.write(text.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1));
    }
}
