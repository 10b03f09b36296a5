package dev.trimtab.adapter.kit.entries;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Provenance;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.adapter.kit.entries.EntryModel.Shape;
import dev.trimtab.adapter.kit.objects.LedgerAccess;
import dev.trimtab.adapter.kit.objects.LedgerAccess.Inherited;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.Ownership;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.adapter.v1.HandOverRequest;
import dev.trimtab.proto.adapter.v1.LedgerRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a target that is new to the engine of an adapter in another process the entries that it had before. They are in a ledger that the
 * adapter hands over, or in the storage of the adapter's earlier address.
 */
public record Enrolment(EntryEngine engine, RemoteSystem remote, TargetId target, LoadedModel model) {
    private static final Logger log = LoggerFactory.getLogger(Enrolment.class);

    /**
     * Does nothing more for a target that the engine has already. Writes nothing to the system.
     *
     * @param hasLedgers whether the adapter has ledgers to hand over
     * @param earlier gives the storages of the addresses that the target no longer names
     */
    public void run(Storage own, boolean hasLedgers, Supplier<List<Storage>> earlier)
            throws IOException, BackendException {
        EntryClient client = engine.fresh(target, engine.model(model));
        if (EntryEngine.modelOf(target, own).isEmpty()) {
            List<Inherited> objects = new ArrayList<>();
            for (LedgerRecord one : hasLedgers ? handOver(false) : List.<LedgerRecord>of()) {
                objects.add(inherited(client.system, one));
            }
            for (Storage storage : earlier.get()) {
                objects.addAll(stillShown(client, LedgerAccess.read(storage, target, EntryList.kindsIn(storage))));
            }
            if (!objects.isEmpty()) {
                engine.objects.ledgers().inherit(target, objects);
                log.atInfo()
                        .addKeyValue("target", target)
                        .addKeyValue("count", objects.size())
                        .log("the adapter's earlier ledger is taken over");
            }
        }
        engine.enrol(target, model.id());
        if (hasLedgers) {
            var _ = handOver(true);
        }
    }

    private List<LedgerRecord> handOver(boolean isStored) throws BackendUnavailableException {
        var request = HandOverRequest.newBuilder()
                .setTarget(target.value())
                .setIsStored(isStored)
                .build();
        return remote.over(target, stub -> stub.handOver(request)).getRecordsList();
    }

    /** A record of a list that has no functions, or that the model lacks, cannot be stored. The ledger then stays with the adapter. */
    private Inherited inherited(TargetSystem system, LedgerRecord record) throws BackendException {
        Path path = Path.parse(record.getPath());
        Shape shape = system.shape(EntryList.nameOf(path));
        if (shape == null
                || !Set.copyOf(shape.schema().keys())
                        .equals(path.elements().getLast().keys().keySet())) {
            throw new BackendRefusedException(
                    "the adapter's ledger has entries in the list /" + EntryList.nameOf(path)
                            + ", which its functions or the target's model lack. Start the adapter once with the functions that it had"
                            + " before, or delete the target's file in the folder of --data, so that the entries count as somebody else's");
        }
        ObjectNode keys = EntryValues.keys(shape.schema(), path.elements().getLast());
        ObjectKind kind = shape.list().kind();
        ObjectNode sent = record.getSent().isEmpty()
                ? keys
                : system.model().own(shape.schema(), RemoteSystem.object(record.getSent()));
        Optional<JsonNode> original = Optional.empty();
        if (!record.getOriginal().isEmpty()) {
            ObjectNode found = system.configuration(shape, RemoteSystem.object(record.getOriginal()));
            original = Optional.of(EntryObjects.body(kind, found, found));
        }
        return new Inherited(
                new WantedObject(
                        EntryObjects.key(kind, system.address, EntryValues.identity(shape.schema(), keys)),
                        system.address,
                        path,
                        EntryObjects.body(kind, sent, sent)),
                record.getIsSure() && !record.getSent().isEmpty(),
                new Ownership(original.isPresent() ? Provenance.ADOPTED : Provenance.CREATED, original));
    }

    /** Another system may answer at the new address. It has to show some entry as it was written, and those that differ are never deleted. */
    private List<Inherited> stillShown(EntryClient client, List<Inherited> objects) throws BackendException {
        TargetSystem system = client.system;
        Map<ObjectKey, Inherited> moved = new LinkedHashMap<>();
        for (Inherited one : objects) {
            WantedObject object = one.object();
            Shape shape = system.shape(object.key().kind().name());
            if (shape != null && object.key().kind().name().equals(shape.list().name())) {
                var key = new ObjectKey(
                        shape.list().kind(), system.address, object.key().name());
                moved.put(
                        key,
                        new Inherited(
                                new WantedObject(key, system.address, object.origin(), object.body()),
                                one.isSure(),
                                one.ownership()));
            }
        }
        Map<ObjectKey, JsonNode> shown = system.shown(moved.keySet());
        List<Inherited> kept = new ArrayList<>();
        boolean isRecognised = false;
        for (Inherited one : moved.values()) {
            JsonNode body = one.object().body();
            JsonNode found = shown.get(one.object().key());
            if (found != null && client.isHeld(body, found)) {
                isRecognised = true;
                kept.add(one);
            } else if (found != null) {
                kept.add(
                        new Inherited(one.object(), one.isSure(), new Ownership(Provenance.ADOPTED, Optional.empty())));
            }
        }
        return isRecognised ? kept : List.of();
    }
}
