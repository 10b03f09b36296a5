package dev.trimtab.adapter.kit;

import dev.trimtab.proto.gnmi.SetRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Migrates the files of an adapter's folder of format 1, and keeps the old ones in {@code format-1/}. */
public final class Format1Files {
    private static final Logger log = LoggerFactory.getLogger(Format1Files.class);
    /** A line with the term, then the configuration. A {@link Journal} begins with a checksum instead. */
    private static final Pattern ACCEPTED = Pattern.compile("([0-9]+:[0-9]+)\n(.*)", Pattern.DOTALL);

    private final Path folder;

    /** @param folder of the adapter */
    public Format1Files(Path folder) {
        this.folder = folder;
    }

    /** Copies a file of the adapter's folder to {@code format-1/}; the copy is on disk when it returns. */
    public void keep(Path file) throws IOException {
        Path kept = folder.resolve("format-1");
        new DurableFile(kept.resolve(folder.relativize(file))).write(Files.readAllBytes(file));
        log.atWarn()
                .addKeyValue("file", file.getFileName())
                .addKeyValue("kept", kept.toAbsolutePath())
                .log("migrated from format 1; delete the kept folder once you have checked the upgrade");
    }

    /** Rewrites an {@link AcceptedFile} if it has format 1. */
    void migrateAccepted(Path file) throws IOException {
        Matcher old = ACCEPTED.matcher(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
        if (old.matches()) {
            keep(file);
            new AcceptedFile(file).write(Term.parse(old.group(1)), SetRequest.getDefaultInstance(), () -> old.group(2));
        }
    }
}
