package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Fence;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A client's context that keeps identifiers in the ledgers. */
final class LedgerContext implements ClientContext {
    private final Ledgers ledgers;
    private final Map<String, ObjectKind> kinds;
    private final Consumer<URI> onChange;
    private final Fence fence;
    private final Storage storage;
    private final DriftPolicy drift;
    private final Recognizer recognizer;

    LedgerContext(
            Ledgers ledgers,
            List<ObjectKind> kinds,
            Consumer<URI> onChange,
            Fence fence,
            Storage storage,
            DriftPolicy drift,
            Recognizer recognizer) {
        this.recognizer = recognizer;
        this.drift = drift;
        this.storage = storage;
        this.fence = fence;
        this.ledgers = ledgers;
        this.kinds = kinds.stream().collect(Collectors.toMap(ObjectKind::name, kind -> kind));
        this.onChange = onChange;
    }

    @Override
    public Optional<JsonNode> identifier(ObjectKey key) {
        return ledgers.identifier(key);
    }

    @Override
    public void identify(ObjectKey key, JsonNode identifier) {
        ledgers.owning(key).ifPresent(ledger -> ledger.identify(key, identifier));
    }

    @Override
    public Optional<ObjectKey> key(ObjectKind kind, URI endpoint, JsonNode identifier) {
        return ledgers.key(kind, endpoint, identifier);
    }

    @Override
    public Optional<Ownership> ownership(ObjectKey key) {
        return ledgers.owning(key).flatMap(ledger -> ledger.ownership(key));
    }

    @Override
    public boolean isClaimed(ObjectKey key) {
        return ledgers.owning(key).filter(ledger -> !ledger.isGone(key)).isPresent();
    }

    @Override
    public Optional<TargetId> owner(ObjectKey key) {
        return ledgers.owner(key)
                .filter(target ->
                        ledgers.of(target).knows(key) && !ledgers.of(target).isGone(key));
    }

    @Override
    public boolean hasWritten(TargetId target, ObjectKey key) {
        return ledgers.hasWritten(target, key);
    }

    @Override
    public void requireRecognised(URI system) throws BackendUnavailableException {
        recognizer.requireRecognised(system);
    }

    @Override
    public Fence fence() {
        return fence;
    }

    @Override
    public Storage storage() {
        return storage;
    }

    @Override
    public ObjectNode resolve(ObjectNode body) throws BackendUnavailableException {
        ObjectNode copy = body.objectNode();
        for (var member : body.properties()) {
            copy.set(member.getKey(), resolved(member.getValue()));
        }
        return copy;
    }

    private JsonNode resolved(JsonNode node) throws BackendUnavailableException {
        if (node instanceof ArrayNode array) {
            ArrayNode copy = array.arrayNode();
            for (JsonNode element : array) {
                copy.add(resolved(element));
            }
            return copy;
        }
        JsonNode reference = node.path(ObjectKey.REFERENCE);
        ObjectKind kind = kinds.get(reference.path("kind").asText());
        if (kind == null) {
            return node instanceof ObjectNode object ? resolve(object) : node;
        }
        var key = new ObjectKey(
                kind,
                URI.create(reference.path("endpoint").asText()),
                reference.path("name").asText());
        return identifier(key).orElseThrow(() -> new BackendUnavailableException(key + " has no identifier yet"));
    }

    @Override
    public Map<String, JsonNode> accepted(ObjectKind kind, URI endpoint) {
        return ledgers.settled(kind, endpoint, _ -> true);
    }

    @Override
    public Optional<JsonNode> accepted(ObjectKey key) {
        return ledgers.owning(key).flatMap(ledger -> ledger.settledBody(key));
    }

    @Override
    public void changed(URI system) {
        onChange.accept(system);
    }

    @Override
    public boolean correctsDrift(ObjectKey key) {
        return ledgers.owner(key).map(target -> drift.corrects(target, key)).orElse(true);
    }

    @Override
    public boolean undoesImport(ObjectKey key) {
        return ledgers.owner(key)
                .map(drift::lastChange)
                .filter(ChangeInfo::undoesImport)
                .isPresent();
    }

    @Override
    public boolean isUndo(ObjectKey key) {
        return ledgers.owner(key)
                .map(drift::lastChange)
                .filter(ChangeInfo::isUndo)
                .isPresent();
    }

    @Override
    public Optional<Path> origin(ObjectKey key) {
        return ledgers.owning(key).flatMap(ledger -> ledger.origin(key));
    }
}
