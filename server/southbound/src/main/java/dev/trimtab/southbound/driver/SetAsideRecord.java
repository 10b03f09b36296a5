package dev.trimtab.southbound.driver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.claims.Claim;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.SecretLeaves;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.plan.route.InstanceChanges;
import dev.trimtab.southbound.records.BackendRecords;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * The stored form of what is {@link SetAside} at one device.
 *
 * @param overlays for each revision that the device may hold, if it got something else than the intended configuration
 */
public record SetAsideRecord(List<Entry> entries, List<Overlay> overlays) {
    static final SetAsideRecord NONE = new SetAsideRecord(List.of(), List.of());

    private static final Codec<SetAsideRecord> CODEC = Codec.json(SetAsideRecord::encode, (_, json) -> decode(json));

    /**
     * The refused change of one instance.
     *
     * @param digest of what it wanted then
     * @param transactions those that are refused for it, each with its revision
     * @param endsSessions whether the device gave no answer to it, so that only a person has it tried again
     */
    public record Entry(
            RenderInput instance,
            String digest,
            Path path,
            String reason,
            Map<Long, Revision> transactions,
            boolean endsSessions) {
        /** Describes the entry for the target's state. The instance is not named, since its name may be another enterprise's secret. */
        String describe() {
            return transactions.keySet().stream()
                            .max(Comparator.naturalOrder())
                            .map(index -> "transaction " + index)
                            .orElse("a change at " + path)
                    + ": " + reason;
        }

        Entry withDigest(String next) {
            return new Entry(instance, next, path, reason, transactions, endsSessions);
        }
    }

    /**
     * The edits from a revision to the configuration that the device really got.
     *
     * @param edits have no write-only secrets, which an erasure could not reach here
     * @param kept see {@link InstanceChanges.Without#kept}
     */
    record Overlay(Revision revision, List<Edit> edits, List<Claim> kept) {
        static Overlay of(TargetSnapshot intended, InstanceChanges.Without sent) {
            LoadedModel model = intended.model();
            List<Edit> secrets = TreeEdits.edits(
                            model, intended.root(), sent.configuration().root())
                    .stream()
                    .flatMap(edit -> Nodes.at(sent.configuration(), edit.path()).stream())
                    .flatMap(node -> SecretLeaves.byModel(node.instance(), node.node()).stream())
                    .filter(secret -> secret.instance().schema().hasWriteOnly())
                    .<Edit>map(secret -> new Edit.Delete(secret.instance().path(), ""))
                    .toList();
            NormalizedNode open = Nodes.edited(sent.configuration(), secrets).root();
            return new Overlay(
                    intended.revision(),
                    TreeEdits.edits(model, intended.root(), open),
                    sent.kept().stream()
                            .map(claim -> withoutValue(claim, model))
                            .toList());
        }

        /** Only the sort key of an ordered member is needed. */
        private static Claim withoutValue(Claim claim, LoadedModel model) {
            return PathResolver.logged(model, claim.node().path()).schema().orderedByUser()
                    ? claim
                    : new Claim(claim.node(), "", claim.by());
        }
    }

    /** The changes that the devices of a target have refused. */
    public static Stream<Entry> entries(RecordStore store, TargetId target) {
        return rows(table(store), target).flatMap(row -> row.value().entries().stream());
    }

    static Table<SetAsideRecord> table(RecordStore store) {
        return new Table<>(store, BackendRecords.SET_ASIDE, CODEC);
    }

    private static Stream<Table.Row<SetAsideRecord>> rows(Table<SetAsideRecord> table, TargetId target) {
        return Stream.concat(table.find(target.value()).stream(), table.rows(target + "/").stream());
    }

    private JsonNode encode() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        for (Entry entry : entries) {
            ObjectNode one = encode(
                            entry.instance(), json.withArrayProperty("entries").addObject())
                    .put("digest", entry.digest())
                    .put("path", entry.path().toString())
                    .put("reason", entry.reason())
                    .put("ends-sessions", entry.endsSessions());
            new TreeMap<>(entry.transactions())
                    .forEach((index, revision) ->
                            one.withObjectProperty("transactions").put(index.toString(), revision.value()));
        }
        for (Overlay overlay : overlays) {
            ObjectNode one = json.withArrayProperty("overlays")
                    .addObject()
                    .put("revision", overlay.revision().value());
            for (Edit edit : overlay.edits()) {
                one.withArrayProperty("edits")
                        .addObject()
                        .put("path", edit.path().toString())
                        .put("json", edit instanceof Edit.Put put ? put.json() : null);
            }
            for (Claim claim : overlay.kept()) {
                encode(claim.by().instance(), one.withArrayProperty("kept").addObject())
                        .put("parent", claim.node().parent())
                        .put("name", claim.node().name())
                        .put("value", claim.value());
            }
        }
        return json;
    }

    private static ObjectNode encode(RenderInput instance, ObjectNode json) {
        return json.put("service", instance.service())
                .put("target", instance.target().value())
                .put("entry", instance.entry());
    }

    private static SetAsideRecord decode(JsonNode json) {
        return new SetAsideRecord(
                json.path("entries").valueStream().map(SetAsideRecord::entry).toList(),
                json.path("overlays").valueStream().map(SetAsideRecord::overlay).toList());
    }

    private static Entry entry(JsonNode json) {
        return new Entry(
                instance(json),
                json.path("digest").asText(),
                Path.parse(json.path("path").asText()),
                json.path("reason").asText(),
                json.path("transactions")
                        .propertyStream()
                        .collect(Collectors.toMap(
                                one -> Long.valueOf(one.getKey()),
                                one -> new Revision(one.getValue().asLong()))),
                json.path("ends-sessions").asBoolean());
    }

    private static Overlay overlay(JsonNode json) {
        return new Overlay(
                new Revision(json.path("revision").asLong()),
                json.path("edits").valueStream().map(SetAsideRecord::edit).toList(),
                json.path("kept")
                        .valueStream()
                        .map(one -> new Claim(
                                new NodeKey(
                                        one.path("parent").asText(),
                                        one.path("name").asText()),
                                one.path("value").asText(),
                                new Claim.Claimant(instance(one), "", "", 0, false)))
                        .toList());
    }

    private static Edit edit(JsonNode json) {
        Path path = Path.parse(json.path("path").asText());
        return json.hasNonNull("json")
                ? new Edit.Put(path, json.path("json").asText(), null)
                : new Edit.Delete(path, "");
    }

    private static RenderInput instance(JsonNode json) {
        return new RenderInput(
                json.path("service").asText(),
                new TargetId(json.path("target").asText()),
                json.path("entry").asText());
    }
}
