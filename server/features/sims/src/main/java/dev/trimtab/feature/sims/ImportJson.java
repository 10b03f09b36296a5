package dev.trimtab.feature.sims;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.feature.sims.ImportPlan.Entry;
import dev.trimtab.feature.sims.ImportPlan.Outcome;
import dev.trimtab.feature.sims.file.Card;
import dev.trimtab.feature.sims.file.Field;
import dev.trimtab.feature.sims.file.SimFile;
import dev.trimtab.model.Value;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** An import as the value that is merged into the site, and as its summary, which has no secrets. */
record ImportJson(SimFile file, ImportPlan cards, DevicePlan devices, ImportOptions options) {

    private static final int LISTED_MAX = 100;

    /** It has the unchanged cards too, so that a request that is sent again is the same command. */
    Value value() {
        var bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = Json.generator(bytes)) {
            out.writeStartObject();
            out.writeArrayFieldStart("sim-card");
            for (Entry entry : cards.entries()) {
                if (entry.outcome() != Outcome.RETIRED) {
                    out.writeTree(json(entry.card()));
                }
            }
            out.writeEndArray();
            writeDevices(out);
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
        return new Value.Json(bytes.toByteArray(), false);
    }

    private static ObjectNode json(Card card) {
        ObjectNode json = Json.object();
        card.values().forEach((field, value) -> {
            JsonPointer leaf = Objects.requireNonNull(SiteCards.LEAVES.get(field));
            json.withObject(leaf.head())
                    .set(
                            leaf.last().getMatchingProperty(),
                            field == Field.ENABLE
                                    ? json.booleanNode(Boolean.parseBoolean(value))
                                    : json.textNode(value));
        });
        return json;
    }

    private void writeDevices(JsonGenerator out) throws IOException {
        out.writeArrayFieldStart("device");
        for (Map.Entry<String, String> device : devices.devices().entrySet()) {
            out.writeTree(Json.object().put("device-id", device.getValue()).put("sim-card", device.getKey()));
        }
        out.writeEndArray();
        if (!devices.members().isEmpty()) {
            ObjectNode group = Json.object().put("device-group-id", options.group());
            devices.members()
                    .forEach(device ->
                            group.withArrayProperty("device").addObject().put("device-id", device));
            out.writeFieldName("device-group");
            out.writeTree(Json.array().add(group));
        }
    }

    ObjectNode summary() {
        ObjectNode summary = Json.object().put("format", file.format());
        ObjectNode counts = summary.putObject("cards");
        for (Outcome outcome : Outcome.values()) {
            counts.put(
                    word(outcome),
                    cards.entries().stream()
                            .filter(entry -> entry.outcome() == outcome)
                            .count());
        }
        summary.put(
                "with-keys",
                cards.entries().stream()
                        .filter(entry -> entry.card().has(Field.K))
                        .count());
        summary.put("new-devices", devices.made()).put("new-members", devices.joining());
        file.dropped().forEach(summary.putArray("dropped")::add);
        file.notes().forEach(summary.putArray("notes")::add);
        ArrayNode rows = summary.putArray("rows");
        // Changes of existing cards come first: they are the ones to check.
        cards.entries().stream()
                .sorted(Comparator.comparing(entry -> entry.outcome() != Outcome.CHANGED))
                .limit(LISTED_MAX)
                .forEach(entry -> rows.add(row(entry)));
        return summary;
    }

    private ObjectNode row(Entry entry) {
        Card card = entry.card();
        ObjectNode row =
                Json.object().put("line", card.line()).put("sim-id", entry.id()).put("outcome", word(entry.outcome()));
        Optional.ofNullable(card.get(Field.IMSI)).ifPresent(imsi -> row.put("imsi", imsi));
        Optional.ofNullable(card.get(Field.ICCID)).ifPresent(iccid -> row.put("iccid", iccid));
        Optional.ofNullable(devices.devices().get(entry.id())).ifPresent(device -> row.put("device", device));
        ArrayNode secrets = row.putArray("secrets");
        SiteCards.SECRETS.stream().filter(card::has).map(Field::title).forEach(secrets::add);
        entry.changes().stream().map(Field::title).forEach(row.putArray("changes")::add);
        return row;
    }

    private static String word(Outcome outcome) {
        return outcome.name().toLowerCase(Locale.ROOT);
    }
}
