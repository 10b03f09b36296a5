package dev.trimtab.adapter.kit;

import dev.trimtab.proto.gnmi.SetRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;

/**
 * What one target accepted, on the disk. Each line has the term; the first then the configuration as RFC 7951 JSON, and the others a Set
 * in Base64. A line with nothing but a term changes no configuration. Not thread-safe.
 */
final class AcceptedFile {
    private final Path path;
    private final Journal journal;

    AcceptedFile(Path path) {
        this.path = path;
        this.journal = new Journal(path);
    }

    /**
     * What is in the file.
     *
     * @param json a configuration without defaults; empty if none had been accepted
     * @param since what was accepted after it
     */
    record Accepted(Term term, String json, List<SetRequest> since) {}

    Accepted read() throws IOException {
        List<String> lines = journal.read();
        if (lines.isEmpty()) {
            return new Accepted(Term.NONE, "", List.of());
        }
        List<SetRequest> since = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            if (!content(line).isEmpty()) {
                since.add(SetRequest.parseFrom(Base64.getDecoder().decode(content(line))));
            }
        }
        String last = lines.getLast();
        return new Accepted(Term.parse(last.substring(0, last.indexOf(' '))), content(lines.getFirst()), since);
    }

    private static String content(String line) {
        return line.substring(line.indexOf(' ') + 1);
    }

    /**
     * On the disk when it returns.
     *
     * @param request the default instance if only the term is new
     * @param json the configuration after it, as in {@link Accepted}
     */
    void write(Term term, SetRequest request, Supplier<String> json) {
        byte[] change = request.toBuilder().clearExtension().build().toByteArray();
        try {
            journal.write(term + " " + Base64.getEncoder().encodeToString(change), () -> term + " " + json.get());
        } catch (IOException e) {
            throw new UncheckedIOException("the accepted configuration cannot be written", e);
        }
    }

    /** Nothing may be written afterwards. */
    void delete() {
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            throw new UncheckedIOException("the accepted configuration cannot be deleted", e);
        }
    }
}
