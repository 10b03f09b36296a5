package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.objects.BulkWriter;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.adapter.sdcore.SubscriberApi.Held;
import dev.trimtab.connections.Backoff;
import dev.trimtab.model.Path;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Puts SIM keys at cores and takes them away. Keys are the adapter's own only if it wrote them, and nobody has replaced them since. It
 * notes that before it writes, and reads each write back. Thread-safe. Source: ADR 105.
 */
final class KeyWriter implements BulkWriter {

    /** Up to 1.8.7 the webconsole answers before it writes, and only logs a failure. */
    private static final int READS_MAX = 6;

    private static final Backoff BETWEEN_READS = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(1));

    private final SubscriberApi api;
    private final KeyRecords records;
    private final KeysAtCores known;
    private final Listings listings;
    private final ClientContext context;

    KeyWriter(SubscriberApi api, KeyRecords records, KeysAtCores known, Listings listings, ClientContext context) {
        this.api = api;
        this.records = records;
        this.known = known;
        this.listings = listings;
        this.context = context;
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
            known.registered(core, imsi);
            confirm(core, imsi, keys);
            return;
        }
        // The core replaces keys only together with the sequence number, so it gets back what it has at this moment.
        Held present = known.look(core, imsi).orElse(null);
        if (present != null && !isOutdated(core, imsi, present, keys.asText())) {
            known.settle(core, imsi, present.fingerprint());
            return;
        }
        long sqn = present == null ? start : present.sqn();
        boolean isReplaced = api.put(core, imsi, keys.replacement(sqn));
        if (!isReplaced && !api.post(core, imsi, keys.request(sqn))) {
            throw new BackendUnavailableException("somebody else is changing subscriber " + imsi + " of " + core);
        }
        if (!isReplaced || present == null) {
            known.registered(core, imsi);
        }
        confirm(core, imsi, keys);
    }

    private void confirm(URI core, String imsi, SimKeys keys) throws BackendException {
        readBack(core, imsi, "stored", held -> held.equals(Optional.of(keys.asText())));
        known.settle(core, imsi, keys.asText());
    }

    /** @param isDone tests the fingerprint of the keys that the core has */
    private void readBack(URI core, String imsi, String done, Predicate<Optional<String>> isDone)
            throws BackendException {
        for (int reads = 1; !isDone.test(api.read(core, imsi).map(Held::fingerprint)); reads++) {
            if (reads == READS_MAX) {
                throw new BackendUnavailableException(
                        core + " answered with success, and has not " + done + " the SIM keys of IMSI " + imsi);
            }
            Uninterruptibles.sleepUninterruptibly(BETWEEN_READS.after(reads));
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
        write(core, own.keySet(), imsi -> {
            api.delete(core, imsi);
            readBack(
                    core,
                    imsi,
                    "deleted",
                    held -> held.filter(records.written(core, imsi)::contains).isEmpty());
        });
        imsis.forEach(imsi -> known.forget(core, imsi));
        records.save();
    }

    private void write(URI core, Set<String> imsis, SideBySide.Call call) throws BackendException {
        if (imsis.isEmpty()) {
            return;
        }
        Map<Path, String> refused = new ConcurrentHashMap<>();
        try {
            SideBySide.run(imsis, imsi -> {
                context.fence().check();
                try {
                    call.make(imsi);
                } catch (BackendRefusedException e) {
                    refused.put(
                            context.origin(new ObjectKey(Kinds.SIM_KEYS, core, imsi))
                                    .orElseThrow(() -> e),
                            e.reason());
                }
            });
        } finally {
            listings.expire(core);
        }
        records.save();
        if (!refused.isEmpty()) {
            throw BackendRefusedException.ofNodes(refused);
        }
    }
}
