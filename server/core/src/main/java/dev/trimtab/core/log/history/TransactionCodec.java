package dev.trimtab.core.log.history;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.google.common.collect.ImmutableMap;
import dev.trimtab.core.command.IdempotencyKey;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Migrated;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.MigrationNote;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A transaction as the log's payload: one JSON object whose member {@code v} is the format's version, readable in a hex dump years
 * later. Index and revisions are the store's and not repeated here.
 */
public final class TransactionCodec {
    private static final int VERSION = 1;
    /** Has no size limits: the request had its own, and the library's defaults would stop a restart. */
    static final JsonFactory JSON = new JsonFactoryBuilder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private TransactionCodec() {}

    public static byte[] encode(Transaction transaction) {
        var bytes = new ByteArrayOutputStream(512);
        try (JsonGenerator out = JSON.createGenerator(bytes)) {
            out.writeStartObject();
            out.writeNumberField("v", VERSION);
            out.writeStringField("time", transaction.time().toString());
            out.writeStringField("principal", transaction.principal());
            if (transaction.account() != null) {
                out.writeStringField("account", transaction.account());
            }
            out.writeStringField("comment", transaction.comment());
            if (!transaction.unchanged().isEmpty()) {
                out.writeStringField(
                        "unchanged",
                        String.join(
                                " ",
                                transaction.unchanged().stream()
                                        .map(TargetId::value)
                                        .sorted()
                                        .toList()));
            }
            out.writeStringField("key", transaction.idempotencyKey().text());
            out.writeStringField("digest", transaction.idempotencyKey().digest());
            out.writeObjectFieldStart("targets");
            for (var target : transaction.targets().entrySet()) {
                out.writeFieldName(target.getKey().value());
                write(target.getValue(), Lineage.ofComment(transaction.comment()), out);
            }
            out.writeEndObject();
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
        return bytes.toByteArray();
    }

    /** When a transaction was committed; the rest of it is not looked at. */
    static Instant time(CommittedTransaction committed) {
        try (JsonParser in = JSON.createParser(committed.payload())) {
            while (in.nextToken() != null) {
                if (in.currentToken() == JsonToken.FIELD_NAME
                        && in.currentName().equals("time")) {
                    return Instant.parse(in.nextTextValue());
                }
            }
            throw new IOException("it has no time");
        } catch (IOException e) {
            throw new UncheckedIOException("transaction " + committed.index() + " cannot be read", e);
        }
    }

    private static void write(TargetChange change, Lineage implied, JsonGenerator out) throws IOException {
        out.writeStartObject();
        out.writeStringField("model", change.model().name());
        out.writeStringField("version", change.model().version());
        if (!change.lineage().equals(implied)) {
            out.writeStringField("lineage", change.lineage().text());
        }
        write("edits", change.edits(), out);
        if (change.requested().isPresent()) {
            write("requested", change.requested().get(), out);
        }
        if (!change.sharesBefore().isEmpty()) {
            out.writeArrayFieldStart("shares");
            for (var share : change.sharesBefore().entrySet()) {
                out.writeStartObject();
                out.writeStringField(share.getValue() ? "lost" : "gained", share.getKey());
                out.writeEndObject();
            }
            out.writeEndArray();
        }
        if (change.migrated().isPresent()) {
            write(change.migrated().get(), out);
        }
        out.writeEndObject();
    }

    private static void write(String name, List<Edit> edits, JsonGenerator out) throws IOException {
        out.writeArrayFieldStart(name);
        for (Edit edit : edits) {
            out.writeStartObject();
            switch (edit) {
                case Edit.Put(Path path, String json, var before) -> {
                    out.writeStringField("put", path.toString());
                    raw("value", json, out);
                    if (before != null) {
                        raw("before", before, out);
                    }
                }
                case Edit.Delete(Path path, String before) -> {
                    out.writeStringField("delete", path.toString());
                    raw("before", before, out);
                }
            }
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    private static void write(Migrated migrated, JsonGenerator out) throws IOException {
        out.writeObjectFieldStart("migrated");
        out.writeStringField("model", migrated.from().name());
        out.writeStringField("version", migrated.from().version());
        raw("config", migrated.config(), out);
        if (!migrated.edits().isEmpty()) {
            write("edits", migrated.edits(), out);
        }
        if (migrated.isWhole()) {
            out.writeBooleanField("whole", true);
        }
        out.writeArrayFieldStart("notes");
        for (MigrationNote note : migrated.notes()) {
            out.writeStartObject();
            out.writeStringField("kind", note.kind().name());
            optional("from", note.from() == null ? null : note.from().toString(), out);
            optional("to", note.to() == null ? null : note.to().toString(), out);
            optional("before", note.before(), out);
            optional("after", note.after(), out);
            out.writeStringField("reason", note.reason());
            out.writeEndObject();
        }
        out.writeEndArray();
        out.writeEndObject();
    }

    private static void optional(String name, @Nullable String text, JsonGenerator out) throws IOException {
        if (text != null) {
            out.writeStringField(name, text);
        }
    }

    private static void raw(String name, String json, JsonGenerator out) throws IOException {
        out.writeFieldName(name);
        out.writeRawValue(json);
    }

    public static Transaction decode(CommittedTransaction committed) {
        try (JsonParser in = JSON.createParser(committed.payload())) {
            return new Reader(in, committed).transaction();
        } catch (IOException e) {
            throw new IllegalStateException("transaction " + committed.index() + " in the log cannot be read", e);
        }
    }

    /** Reads one payload; members it does not know are skipped. */
    private record Reader(JsonParser in, CommittedTransaction committed) {

        Transaction transaction() throws IOException {
            Instant time = Instant.EPOCH;
            String principal = "";
            String account = null;
            Set<TargetId> unchanged = Set.of();
            String comment = "";
            String key = "";
            String digest = "";
            Map<TargetId, TargetChange> targets = new TreeMap<>();
            in.nextToken();
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                String name = in.currentName();
                in.nextToken();
                switch (name) {
                    case "v" -> checkVersion(in.getIntValue());
                    case "time" -> time = Instant.parse(in.getText());
                    case "principal" -> principal = in.getText();
                    case "account" -> account = in.getText();
                    case "unchanged" ->
                        unchanged = Set.copyOf(Stream.of(in.getText().split(" ", -1))
                                .map(TargetId::new)
                                .toList());
                    case "comment" -> comment = in.getText();
                    case "key" -> key = in.getText();
                    case "digest" -> digest = in.getText();
                    case "targets" -> targets(targets, Lineage.ofComment(comment));
                    default -> in.skipChildren();
                }
            }
            return new Transaction(
                    committed.index(),
                    time,
                    principal,
                    account,
                    comment,
                    new IdempotencyKey(key, digest),
                    targets,
                    unchanged);
        }

        private void checkVersion(int version) {
            if (version != VERSION) {
                throw new IllegalStateException("transaction " + committed.index() + " in the log has format " + version
                        + "; this server reads format " + VERSION);
            }
        }

        private void targets(Map<TargetId, TargetChange> targets, Lineage implied) throws IOException {
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                TargetId target = new TargetId(in.currentName());
                in.nextToken();
                targets.put(target, change(target, implied));
            }
        }

        private TargetChange change(TargetId target, Lineage implied) throws IOException {
            Lineage lineage = implied;
            String model = "";
            String version = "";
            List<Edit> edits = List.of();
            Migrated migrated = null;
            List<Edit> requested = null;
            Map<String, Boolean> shares = Map.of();
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                String name = in.currentName();
                in.nextToken();
                switch (name) {
                    case "model" -> model = in.getText();
                    case "version" -> version = in.getText();
                    case "edits" -> edits = objects(this::edit);
                    case "requested" -> requested = objects(this::edit);
                    case "shares" -> shares = ImmutableMap.copyOf(objects(this::share));
                    case "lineage" -> lineage = Lineage.parse(in.getText());
                    case "migrated" -> migrated = migrated();
                    default -> in.skipChildren();
                }
            }
            Revision revision = committed.revisions().getOrDefault(target, Revision.NONE);
            return new TargetChange(
                            new ModelId(model, version),
                            revision,
                            edits,
                            Optional.ofNullable(migrated),
                            Optional.ofNullable(requested),
                            shares)
                    .with(lineage);
        }

        private Map.Entry<String, Boolean> share() throws IOException {
            boolean isLost = in.nextFieldName().equals("lost");
            String node = in.nextTextValue();
            in.nextToken();
            return Map.entry(node, isLost);
        }

        private Migrated migrated() throws IOException {
            String model = "";
            String version = "";
            String config = "{}";
            List<MigrationNote> notes = List.of();
            List<Edit> edits = List.of();
            boolean isWhole = false;
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                String name = in.currentName();
                in.nextToken();
                switch (name) {
                    case "model" -> model = in.getText();
                    case "version" -> version = in.getText();
                    case "config" -> config = text();
                    case "notes" -> notes = objects(this::note);
                    case "edits" -> edits = objects(this::edit);
                    case "whole" -> isWhole = in.getBooleanValue();
                    default -> in.skipChildren();
                }
            }
            return new Migrated(new ModelId(model, version), config, notes, edits, isWhole);
        }

        /** Reads one object of an array. */
        @FunctionalInterface
        private interface Element<T> {
            T read() throws IOException;
        }

        private <T> List<T> objects(Element<T> element) throws IOException {
            List<T> all = new ArrayList<>();
            while (in.nextToken() == JsonToken.START_OBJECT) {
                all.add(element.read());
            }
            return all;
        }

        private MigrationNote note() throws IOException {
            Map<String, String> texts = new HashMap<>();
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                String name = in.currentName();
                in.nextToken();
                texts.put(name, in.getText());
            }
            String from = texts.get("from");
            String to = texts.get("to");
            return new MigrationNote(
                    MigrationNote.Kind.valueOf(texts.getOrDefault("kind", "")),
                    from == null ? null : Path.parse(from),
                    to == null ? null : Path.parse(to),
                    texts.get("before"),
                    texts.get("after"),
                    texts.getOrDefault("reason", ""));
        }

        private Edit edit() throws IOException {
            Path put = null;
            Path delete = null;
            String value = null;
            String before = null;
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                String name = in.currentName();
                in.nextToken();
                switch (name) {
                    case "put" -> put = Path.parse(in.getText());
                    case "delete" -> delete = Path.parse(in.getText());
                    case "value" -> value = text();
                    case "before" -> before = text();
                    default -> in.skipChildren();
                }
            }
            if (put != null && value != null) {
                return new Edit.Put(put, value, before);
            }
            if (delete != null && before != null) {
                return new Edit.Delete(delete, before);
            }
            throw new IllegalStateException("transaction " + committed.index() + " in the log has an incomplete edit");
        }

        /** The value as it stands in the log, to the digit: what was accepted and what is read back must be equal. */
        private String text() throws IOException {
            int from = (int) in.currentTokenLocation().getByteOffset();
            in.skipChildren();
            in.finishToken();
            int to = (int) in.currentLocation().getByteOffset();
            return new String(committed.payload(), from, to - from, StandardCharsets.UTF_8);
        }
    }
}
