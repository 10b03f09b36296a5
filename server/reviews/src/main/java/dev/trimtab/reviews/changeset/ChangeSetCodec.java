package dev.trimtab.reviews.changeset;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.ListPosition;
import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.validation.Allocation;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A change set as the store keeps it: a JSON object whose first members are the format's version and the time of the last edit. */
final class ChangeSetCodec {
    private static final int VERSION = 1;

    /** Begins the name of a member that has the fingerprint of a secret; its path follows. */
    private static final String SECRET = "secret ";

    /** Begins the name of a member that has a lineage; its target follows. */
    private static final String LINEAGE = "lineage ";

    private static final JsonFactory JSON = new JsonFactory();

    private ChangeSetCodec() {}

    static byte[] encode(ChangeSet set) {
        var bytes = new ByteArrayOutputStream(512);
        try (JsonGenerator out = JSON.createGenerator(bytes)) {
            out.writeStartObject();
            out.writeNumberField("v", VERSION);
            out.writeStringField("edited", set.edited().toString());
            out.writeStringField("created", set.created().toString());
            out.writeStringField("title", set.title());
            out.writeNumberField("next", set.next());
            for (var lineage : new TreeMap<>(set.lineages()).entrySet()) {
                out.writeStringField(
                        LINEAGE + lineage.getKey(), lineage.getValue().text());
            }
            out.writeArrayFieldStart("changes");
            for (ChangeSet.Change change : set.changes()) {
                write(change, out);
            }
            out.writeEndArray();
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
        return bytes.toByteArray();
    }

    private static void write(ChangeSet.Change change, JsonGenerator out) throws IOException {
        Operation operation = change.operation();
        out.writeStartObject();
        out.writeStringField("number", Long.toString(change.number()));
        out.writeStringField("target", operation.target().value());
        out.writeStringField("path", operation.path().toString());
        switch (operation) {
            case Operation.Create(var _, var _, Value value) -> write("create", value, out);
            case Operation.Update(var _, var _, Value value) -> write("update", value, out);
            case Operation.Replace(var _, var _, Value value) -> write("replace", value, out);
            case Operation.Allocate(var _, var _, Allocation wanted) -> {
                out.writeStringField("operation", "allocate");
                out.writeStringField("value", wanted.json());
            }
            case Operation.Values values -> write(values.verb(), values.value(), out);
            case Operation.Move move ->
                write("move", new Value.Json(move.position().json().getBytes(StandardCharsets.UTF_8), false), out);
            case Operation.Delete _ -> out.writeStringField("operation", "delete");
            case Operation.Require _ -> throw new IllegalStateException("a condition is no change");
        }
        if (change.before() != null) {
            out.writeStringField("before", change.before());
        }
        if (change.isErased()) {
            out.writeBooleanField("erased", true);
        }
        if (!change.within().isRoot()) {
            out.writeStringField("within", change.within().toString());
        }
        for (Map.Entry<String, Long> secret : new TreeMap<>(change.secrets()).entrySet()) {
            out.writeStringField(SECRET + secret.getKey(), Long.toString(secret.getValue()));
        }
        out.writeEndObject();
    }

    private static void write(String operation, Value value, JsonGenerator out) throws IOException {
        if (!(value instanceof Value.Json(byte[] text, boolean strict))) {
            throw new IllegalStateException("the values of a change set are JSON");
        }
        out.writeStringField("operation", operation);
        out.writeStringField(strict ? "strict" : "value", new String(text, StandardCharsets.UTF_8));
    }

    /** Returns when the change set was edited last, and decodes no more than that. */
    static Instant edited(byte[] bytes) {
        try (JsonParser in = JSON.createParser(bytes)) {
            while (in.nextToken() != null) {
                if (in.currentToken() == JsonToken.VALUE_STRING && "edited".equals(in.currentName())) {
                    return Instant.parse(in.getText());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a change set cannot be read", e);
        }
        throw new IllegalStateException("a change set has no time");
    }

    static ChangeSet decode(String id, byte[] bytes) {
        try (JsonParser in = JSON.createParser(bytes)) {
            return decode(id, in);
        } catch (IOException e) {
            throw new UncheckedIOException("change set " + id + " cannot be read", e);
        }
    }

    private static ChangeSet decode(String id, JsonParser in) throws IOException {
        Map<String, String> texts = new HashMap<>();
        List<ChangeSet.Change> changes = new ArrayList<>();
        Map<TargetId, Lineage> lineages = new HashMap<>();
        in.nextToken();
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            String name = in.currentName();
            if (in.nextToken() == JsonToken.START_ARRAY) {
                while (in.nextToken() == JsonToken.START_OBJECT) {
                    changes.add(change(in));
                }
            } else if (name.startsWith(LINEAGE)) {
                lineages.put(new TargetId(name.substring(LINEAGE.length())), Lineage.parse(in.getText()));
            } else {
                texts.put(name, in.getText());
            }
        }
        if (!Integer.toString(VERSION).equals(texts.get("v"))) {
            throw new IllegalStateException(
                    "change set " + id + " has format " + texts.get("v") + "; this server reads format " + VERSION);
        }
        return new ChangeSet(
                id,
                text("title", texts),
                Instant.parse(text("created", texts)),
                Instant.parse(text("edited", texts)),
                Long.parseLong(text("next", texts)),
                changes,
                lineages);
    }

    private static ChangeSet.Change change(JsonParser in) throws IOException {
        Map<String, String> texts = new HashMap<>();
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            String name = in.currentName();
            in.nextToken();
            texts.put(name, in.getText());
        }
        Map<String, Long> secrets = new HashMap<>();
        texts.forEach((name, text) -> {
            if (name.startsWith(SECRET)) {
                secrets.put(name.substring(SECRET.length()), Long.parseLong(text));
            }
        });
        return new ChangeSet.Change(
                Long.parseLong(text("number", texts)),
                operation(texts),
                texts.get("before"),
                Path.parse(texts.getOrDefault("within", "/")),
                secrets,
                texts.containsKey("erased"));
    }

    private static Operation operation(Map<String, String> texts) {
        var target = new TargetId(text("target", texts));
        Path path = Path.parse(text("path", texts));
        String kind = text("operation", texts);
        if (kind.equals("delete")) {
            return new Operation.Delete(target, path);
        }
        if (kind.equals("allocate")) {
            return new Operation.Allocate(target, path, Allocation.parse(text("value", texts)));
        }
        boolean strict = texts.containsKey("strict");
        var value = new Value.Json(text(strict ? "strict" : "value", texts).getBytes(StandardCharsets.UTF_8), strict);
        return switch (kind) {
            case "create" -> new Operation.Create(target, path, value);
            case "update" -> new Operation.Update(target, path, value);
            case "replace" -> new Operation.Replace(target, path, value);
            case "add", "remove" -> new Operation.Values(target, path, value, kind.equals("remove"));
            case "move" -> new Operation.Move(target, path, ListPosition.parse(text("value", texts)));
            default -> throw new IllegalStateException("a change set has the operation '" + kind + "'");
        };
    }

    private static String text(String name, Map<String, String> texts) {
        String text = texts.get(name);
        if (text == null) {
            throw new IllegalStateException("a change set has no '" + name + "'");
        }
        return text;
    }
}
