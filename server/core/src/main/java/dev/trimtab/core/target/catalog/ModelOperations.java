package dev.trimtab.core.target.catalog;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.target.ModelSettings;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.PluginSettings;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.SecretPaths;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Quirk;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.model.XPathExtension;
import dev.trimtab.model.YangSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The operations on the target {@code system} that add a model and remove it. */
public final class ModelOperations {
    private ModelOperations() {}

    /** The model's entry in the configuration of the target {@code system}. */
    public static Path path(ModelId id) {
        return ModelCatalog.entry(id);
    }

    /** Adds a model from a source that knows nothing of secrets, waivers, moves and fills. It gets or keeps those that {@link Models} has. */
    public static Operation add(Models models, ModelSettings settings) {
        return add(new ModelSettings(
                settings.description(),
                settings.plugin(),
                models.secrets(settings.description().id()),
                models.waivers(settings.description().id()),
                moves(models, settings.description().id()),
                fills(models, settings.description().id())));
    }

    private static List<ModelSettings.Move> moves(Models models, ModelId id) {
        return models.settings(id).map(ModelSettings::moves).orElse(List.of());
    }

    private static List<ModelSettings.Fill> fills(Models models, ModelId id) {
        return models.settings(id).map(ModelSettings::fills).orElse(List.of());
    }

    /** The members of a model's entry that stay when it is added again: what is secret, what is waived, and its declared migrations. */
    public static ObjectNode members(Models models, ModelId id) {
        return members(models.secrets(id), models.waivers(id), moves(models, id), fills(models, id));
    }

    private static ObjectNode members(
            SecretPaths secrets,
            Map<String, String> waivers,
            List<ModelSettings.Move> moves,
            List<ModelSettings.Fill> fills) {
        ObjectNode members = JsonNodeFactory.instance.objectNode();
        members.put("default-secrets", secrets.hasDefaults());
        secrets.secret().stream()
                .sorted()
                .forEach(path -> members.withArrayProperty("secret-path").add(path));
        secrets.open().stream()
                .sorted()
                .forEach(path -> members.withArrayProperty("public-path").add(path));
        new TreeMap<>(waivers)
                .forEach((rule, reason) -> members.withArrayProperty("waiver")
                        .addObject()
                        .put("rule", rule)
                        .put("reason", reason));
        moves.forEach(move -> members.withArrayProperty("move")
                .addObject()
                .put("from-version", move.fromVersion())
                .put("from", move.from())
                .put("to", move.to()));
        fills.forEach(fill -> members.withArrayProperty("fill")
                .addObject()
                .put("from-version", fill.fromVersion())
                .put("path", fill.path())
                .put("value", fill.value()));
        return members;
    }

    /** Makes the model's entry these settings. */
    public static Operation add(ModelSettings settings) {
        var json = new ByteArrayOutputStream();
        try (var out = new JsonFactory().createGenerator(json)) {
            out.writeStartObject();
            write(out, settings.description());
            write(out, settings.plugin());
            for (var member : members(settings.secrets(), settings.waivers(), settings.moves(), settings.fills())
                    .properties()) {
                out.writeFieldName(member.getKey());
                out.writeRawValue(member.getValue().toString());
            }
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
        return new Operation.Replace(
                TargetId.SYSTEM, path(settings.description().id()), new Value.Json(json.toByteArray(), false));
    }

    /**
     * Removes the model's entry.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code NotFound} when the model is not served, {@code
     *     FailedPrecondition} when it is built in
     */
    public static Operation remove(Models models, ModelId id) {
        if (models.findLoaded(id).isEmpty() && models.settings(id).isEmpty()) {
            throw new Failure.NotFound("model " + id + " is not loaded").asException();
        }
        if (models.settings(id).isEmpty()) {
            throw new Failure.FailedPrecondition("model " + id + " is built in and cannot be removed").asException();
        }
        return new Operation.Delete(TargetId.SYSTEM, path(id));
    }

    private static void write(JsonGenerator out, ModelDescription description) throws IOException {
        out.writeStringField("title", description.title());
        if (!description.vendor().isEmpty()) {
            out.writeStringField("vendor", description.vendor());
        }
        out.writeArrayFieldStart("source");
        for (YangSource source : description.sources()) {
            out.writeStartObject();
            out.writeStringField("file-name", source.fileName());
            out.writeStringField("text", source.text());
            out.writeBooleanField("implemented", source.implemented());
            out.writeEndObject();
        }
        out.writeEndArray();
        out.writeArrayFieldStart("features");
        for (Map.Entry<String, Set<String>> module : description.features().entrySet()) {
            out.writeStartObject();
            out.writeStringField("module", module.getKey());
            writeAll(out, "enabled", module.getValue());
            out.writeEndObject();
        }
        out.writeEndArray();
        writeAll(
                out,
                "xpath-extension",
                description.xpathExtensions().stream().map(XPathExtension::text).toList());
        writeAll(out, "preferred-module", description.preferredModules());
        writeAll(out, "quirk", description.quirks().stream().map(Quirk::text).toList());
    }

    private static void writeAll(JsonGenerator out, String name, Iterable<String> values) throws IOException {
        out.writeArrayFieldStart(name);
        for (String value : values) {
            out.writeString(value);
        }
        out.writeEndArray();
    }

    private static void write(JsonGenerator out, PluginSettings plugin) throws IOException {
        switch (plugin) {
            case PluginSettings.None _ -> {
                // nothing says so
            }
            case PluginSettings.Jar(String fileName) -> out.writeStringField("jar", fileName);
            case PluginSettings.Host process -> {
                out.writeObjectFieldStart("process");
                out.writeStringField("address", process.address());
                out.writeNumberField("port", process.port());
                if (process.tlsName() != null) {
                    out.writeStringField("tls-name", process.tlsName());
                }
                out.writeEndObject();
            }
        }
    }
}
