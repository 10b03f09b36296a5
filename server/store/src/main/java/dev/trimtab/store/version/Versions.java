package dev.trimtab.store.version;

import dev.trimtab.model.ModelId;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * What {@code trimtab --version} and {@code GET /api/v1/version} say.
 *
 * @param dataFormat the format of the data folder that this server writes
 * @param adapters those that come with the program
 */
public record Versions(String server, int dataFormat, List<Part> models, List<Part> adapters) {
    /** The format of the data folder that this release writes; see docs/how-to/upgrade.md. */
    public static final int DATA_FORMAT = 9;

    private static final Properties BUILD = build();

    /** A model or an adapter. */
    public record Part(String name, String version) {}

    /** The version of this program. */
    public static String release() {
        return BUILD.getProperty("server");
    }

    /** The versions of this program, with these models and adapters. */
    public static Versions with(Collection<ModelId> models, Collection<String> adapters) {
        return new Versions(
                release(),
                DATA_FORMAT,
                models.stream()
                        .map(id -> new Part(id.name(), id.version()))
                        .sorted(Comparator.comparing(Part::name).thenComparing(Part::version))
                        .toList(),
                adapters.stream()
                        .sorted()
                        .map(name -> new Part(name, release()))
                        .toList());
    }

    /** For people, one kind of version a line. */
    public String text() {
        return "trimtab %s%ndata format: %d%nmodels: %s%nadapters: %s"
                .formatted(server, dataFormat, text(models), text(adapters));
    }

    private static String text(List<Part> parts) {
        return parts.stream().map(part -> part.name() + " " + part.version()).collect(Collectors.joining(", "));
    }

    private static Properties build() {
        try (InputStream in = Objects.requireNonNull(Versions.class.getResourceAsStream("versions.properties"))) {
            var properties = new Properties();
            properties.load(in);
            return properties;
        } catch (IOException e) {
            throw new UncheckedIOException("the program's versions cannot be read", e);
        }
    }
}
