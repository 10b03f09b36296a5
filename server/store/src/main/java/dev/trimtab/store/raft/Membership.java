package dev.trimtab.store.raft;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;

/**
 * Which member of which cluster a data folder is; the file {@code cluster/member}. Writing it makes the folder a member's.
 *
 * @param name of the member. A folder that was emptied has forgotten its votes, so it never gets the same name again
 * @param address at which the other members reach it
 * @param isAdded whether the cluster has added it; false while it catches up
 */
public record Membership(UUID cluster, String name, String address, boolean isAdded) {
    static final String FILE = "member";

    private static Path file(DataFolder data) {
        return data.cluster().resolve(FILE);
    }

    static boolean isIn(DataFolder data) {
        return Files.exists(file(data));
    }

    static Optional<Membership> read(DataFolder data) throws IOException {
        if (!isIn(data)) {
            return Optional.empty();
        }
        var fields = new Properties();
        try {
            fields.load(new StringReader(Files.readString(file(data))));
            return Optional.of(new Membership(
                    UUID.fromString(field(fields, "cluster")),
                    field(fields, "name"),
                    field(fields, "address"),
                    Boolean.parseBoolean(field(fields, "added"))));
        } catch (IllegalArgumentException e) {
            throw new IOException("the file " + file(data) + " is damaged: " + e.getMessage(), e);
        }
    }

    private static String field(Properties fields, String name) {
        String value = fields.getProperty(name);
        if (value == null) {
            throw new IllegalArgumentException("it has no " + name);
        }
        return value;
    }

    void write(DataFolder data) throws IOException {
        Files.createDirectories(data.cluster());
        String text = "cluster=" + cluster + "\nname=" + name + "\naddress=" + address + "\nadded=" + isAdded + "\n";
        DurableFiles.replace(file(data), text.getBytes(StandardCharsets.UTF_8));
        DurableFiles.force(data.cluster().resolveSibling("."));
    }

    /** Where Ratis keeps this cluster's log. */
    Path folder(DataFolder data) {
        return data.cluster().resolve(cluster.toString());
    }

    /** The file that is written to find out whether the disk hangs. */
    Path probe(DataFolder data) {
        return data.cluster().resolve(cluster + ".probe");
    }

    /** The state with which the first member begins, until it is a snapshot. */
    Path seed(DataFolder data) {
        return data.cluster().resolve(cluster + ".seed");
    }
}
