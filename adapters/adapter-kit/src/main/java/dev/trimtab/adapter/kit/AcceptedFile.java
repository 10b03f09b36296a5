package dev.trimtab.adapter.kit;

import dev.trimtab.adapter.kit.Acceptances.Accepted;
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
final class AcceptedFile implements Acceptances.OfTarget {
    /** Stands in the first line for a confidential configuration. */
    private static final String WITHHELD = "withheld";

    private final Path path;
    private Journal journal;

    AcceptedFile(Path path) {
        this.path = path;
        this.journal = new Journal(path);
    }

    @Override
    public Accepted read() throws IOException {
        List<String> lines = journal.read();
        if (lines.isEmpty()) {
            return new Accepted(Term.NONE, "", List.of(), false);
        }
        List<SetRequest> since = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            if (!content(line).isEmpty()) {
                since.add(SetRequest.parseFrom(Base64.getDecoder().decode(content(line))));
            }
        }
        String first = content(lines.getFirst());
        String last = lines.getLast();
        return new Accepted(
                Term.parse(last.substring(0, last.indexOf(' '))),
                first.equals(WITHHELD) ? "" : first,
                since,
                !first.isEmpty() || !since.isEmpty());
    }

    private static String content(String line) {
        return line.substring(line.indexOf(' ') + 1);
    }

    @Override
    public void write(Term term, SetRequest request, Supplier<String> json) {
        byte[] change = request.toBuilder().clearExtension().build().toByteArray();
        try {
            journal.write(term + " " + Base64.getEncoder().encodeToString(change), () -> term + " " + json.get());
        } catch (IOException e) {
            throw new UncheckedIOException("the accepted configuration cannot be written", e);
        }
    }

    @Override
    public boolean keepsConfiguration() {
        return true;
    }

    /** A new journal begins the file anew, now and with the next write. */
    @Override
    public void withhold(Term term) {
        journal = new Journal(path);
        write(term, SetRequest.getDefaultInstance(), () -> WITHHELD);
        journal = new Journal(path);
    }

    @Override
    public void delete() {
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            throw new UncheckedIOException("the accepted configuration cannot be deleted", e);
        }
    }
}
