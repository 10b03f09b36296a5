package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Fence;
import dev.trimtab.adapter.kit.objects.BulkWriter;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.adapter.sdcore.SubscriberApi.Held;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Puts SIM keys at cores and takes them away. Keys are the adapter's own only if it wrote them, and nobody has replaced them since. It
 * notes that before it writes. Thread-safe. Source: ADR 105.
 */
final class KeyWriter implements BulkWriter {

    private final SubscriberApi api;
    private final KeyRecords records;
    private final KeysAtCores known;
    private final Listings listings;
    private final Fence fence;

    KeyWriter(SubscriberApi api, KeyRecords records, KeysAtCores known, Listings listings, Fence fence) {
        this.api = api;
        this.records = records;
        this.known = known;
        this.listings = listings;
        this.fence = fence;
    }

    @Override
    public ObjectKind kind() {
        return Kinds.SIM_KEYS;
    }

    @Override
    public String plural() {
        return "SIM keys";
    }

    @Override
    public void put(URI core, List<WantedObject> portion) throws BackendException {
        List<String> imsis = portion.stream().map(object -> object.key().name()).toList();
        known.doubt(core, imsis);
        Map<String, Held> held = known.look(core, imsis);
        Map<String, SimKeys> due = new HashMap<>();
        for (WantedObject object : portion) {
            String imsi = object.key().name();
            JsonNode wanted = object.body().path(SimKeys.MEMBER);
            Held present = held.get(imsi);
            if (present != null && !isOutdated(core, imsi, present, wanted.asText())) {
                known.settle(core, imsi, present.fingerprint());
            } else if (wanted instanceof SimKeys keys) {
                due.put(imsi, keys);
                records.setWritten(
                        core,
                        imsi,
                        present == null ? List.of(keys.asText()) : List.of(present.fingerprint(), keys.asText()));
            } else {
                throw new BackendUnavailableException(
                        core + " lacks SIM keys, and the adapter waits for the server to send them again");
            }
        }
        records.save();
        write(
                core,
                due.keySet(),
                imsi -> register(core, imsi, Objects.requireNonNull(due.get(imsi)), held.containsKey(imsi)));
    }

    private boolean isOutdated(URI core, String imsi, Held present, String wanted) {
        return !present.fingerprint().equals(wanted)
                && records.written(core, imsi).contains(present.fingerprint());
    }

    private void register(URI core, String imsi, SimKeys keys, boolean wasHeld) throws BackendException {
        long start = records.startSqn(imsi, keys.firstSqn());
        if (!wasHeld && api.post(core, imsi, keys.request(start))) {
            records.noteSqn(imsi, start);
            known.registered(core, imsi, keys.asText());
            return;
        }
        // The core replaces keys only together with the sequence number, so it gets back what it has at this moment.
        Held present = known.look(core, imsi).orElse(null);
        if (present != null && !isOutdated(core, imsi, present, keys.asText())) {
            known.settle(core, imsi, present.fingerprint());
            return;
        }
        long sqn = present == null ? start : present.sqn();
        if (api.put(core, imsi, keys.request(sqn)) && present != null) {
            known.settle(core, imsi, keys.asText());
        } else if (present == null ? known.look(core, imsi).isPresent() : api.post(core, imsi, keys.request(sqn))) {
            known.registered(core, imsi, keys.asText());
        } else {
            throw new BackendUnavailableException("somebody else is changing subscriber " + imsi + " of " + core);
        }
    }

    @Override
    public void delete(URI core, List<ObjectKey> portion) throws BackendException {
        List<String> imsis = portion.stream().map(ObjectKey::name).toList();
        Map<String, Held> own = known.look(
                core,
                imsis.stream()
                        .filter(imsi -> !records.written(core, imsi).isEmpty())
                        .toList());
        own.entrySet()
                .removeIf(one -> !records.written(core, one.getKey())
                        .contains(one.getValue().fingerprint()));
        records.save(); // the last sequence numbers
        known.removing(core, own.keySet());
        write(core, own.keySet(), imsi -> api.delete(core, imsi));
        imsis.forEach(imsi -> known.forget(core, imsi));
        records.save();
    }

    private void write(URI core, Set<String> imsis, SideBySide.Call call) throws BackendException {
        if (imsis.isEmpty()) {
            return;
        }
        try {
            SideBySide.run(imsis, imsi -> {
                fence.check();
                call.make(imsi);
            });
        } finally {
            listings.expire(core);
        }
        records.save();
    }
}
