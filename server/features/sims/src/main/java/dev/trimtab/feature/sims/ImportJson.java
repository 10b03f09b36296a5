package dev.trimtab.feature.sims;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;
import static dev.trimtab.contract.Dtos.word;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.contract.common.ApiChangeDto;
import dev.trimtab.contract.sims.SimColumnDto;
import dev.trimtab.contract.sims.SimCountsDto;
import dev.trimtab.contract.sims.SimImportDto;
import dev.trimtab.contract.sims.SimRowDto;
import dev.trimtab.feature.sims.ImportPlan.Entry;
import dev.trimtab.feature.sims.ImportPlan.Outcome;
import dev.trimtab.feature.sims.file.Card;
import dev.trimtab.feature.sims.file.Field;
import dev.trimtab.feature.sims.file.Layout;
import dev.trimtab.feature.sims.file.SimFile;
import dev.trimtab.model.Value;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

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
            out.writeArrayFieldStart("device-group");
            for (String name : options.groups()) {
                ObjectNode group = Json.object().put("device-group-id", name);
                devices.members()
                        .forEach(device ->
                                group.withArrayProperty("device").addObject().put("device-id", device));
                out.writeTree(group);
            }
            out.writeEndArray();
        }
    }

    /** The change's warnings, and one for the IMSIs that do not begin with the digits of the site's network. */
    private List<String> warnings(ApiChangeDto change, String network) {
        List<Card> foreign = file.cards().stream()
                .filter(card -> !Objects.requireNonNullElse(card.get(Field.IMSI), network)
                        .startsWith(network))
                .toList();
        List<String> warnings = new ArrayList<>(change.warningsOrEmpty());
        if (!foreign.isEmpty()) {
            warnings.add("The IMSI in line " + foreign.getFirst().line() + " is of another network"
                    + (foreign.size() > 1 ? ", as are " + (foreign.size() - 1) + " more" : "")
                    + ": those of this site begin with " + network + ", its MCC and MNC. Such a card may not attach.");
        }
        return warnings;
    }

    static List<SimColumnDto> columns(Layout layout) {
        return each(
                layout.columns(),
                column -> new SimColumnDto(
                        column.heading(),
                        column.field() == null ? null : column.field().title()));
    }

    SimImportDto summary(ApiChangeDto change, String network, Layout layout) {
        var counts = new SimCountsDto(
                count(Outcome.NEW),
                count(Outcome.CHANGED),
                count(Outcome.UNCHANGED),
                count(Outcome.HIDDEN),
                count(Outcome.RETIRED));
        int withKeys = (int) cards.entries().stream()
                .filter(entry -> entry.card().has(Field.K))
                .count();
        // Changes of existing cards come first: they are the ones to check.
        List<SimRowDto> rows = cards.entries().stream()
                .sorted(Comparator.comparing(entry -> entry.outcome() != Outcome.CHANGED))
                .limit(LISTED_MAX)
                .map(this::row)
                .toList();
        return new SimImportDto(
                        change.withWarnings(nullIfEmpty(warnings(change, network))),
                        file.format(),
                        counts,
                        withKeys,
                        devices.made(),
                        devices.joining(),
                        List.copyOf(file.dropped()),
                        List.copyOf(file.notes()),
                        rows)
                .withSheets(nullIfEmpty(layout.sheets()))
                .withColumns(nullIfEmpty(columns(layout)));
    }

    private int count(Outcome outcome) {
        return (int) cards.entries().stream()
                .filter(entry -> entry.outcome() == outcome)
                .count();
    }

    private SimRowDto row(Entry entry) {
        Card card = entry.card();
        List<String> secrets =
                SiteCards.SECRETS.stream().filter(card::has).map(Field::title).toList();
        return new SimRowDto(
                        card.line(), entry.id(), word(entry.outcome()), secrets, each(entry.changes(), Field::title))
                .withImsi(card.get(Field.IMSI))
                .withIccid(card.get(Field.ICCID))
                .withDevice(devices.devices().get(entry.id()));
    }
}
