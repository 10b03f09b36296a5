package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.http.Answer;
import dev.trimtab.adapter.kit.http.JsonHttp;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How much longer than usual a core may take for a write. It provisions the subscribers of a group or slice one by one, inside the
 * request, and removes those who left in the same way. Thread-safe.
 */
final class ProvisioningTime {
    private final JsonHttp http;
    private final Duration perSubscriber;
    /** The groups and slices as they were last sent or read. */
    private final Map<ObjectKey, Members> known = new ConcurrentHashMap<>();

    private record Members(int subscribers, List<String> groups) {
        static Members of(JsonNode body) {
            return new Members(
                    body.path("imsis").size(),
                    body.path("site-device-group")
                            .valueStream()
                            .map(JsonNode::asText)
                            .toList());
        }
    }

    ProvisioningTime(JsonHttp http, Duration perSubscriber) {
        this.http = http;
        this.perSubscriber = perSubscriber;
    }

    /** @param isKnown whether the core is believed to hold the object already */
    Duration ofWrite(WantedObject object, boolean isKnown) throws BackendException {
        ObjectKey key = object.key();
        if (!key.kind().isReadable() || perSubscriber.isZero()) {
            return Duration.ZERO;
        }
        long before = isKnown ? subscribers(key) : 0;
        return perSubscriber.multipliedBy(before + subscribers(key.endpoint(), Members.of(object.body())));
    }

    Duration ofDelete(ObjectKey key) throws BackendException {
        return perSubscriber.isZero() ? Duration.ZERO : perSubscriber.multipliedBy(subscribers(key));
    }

    void noteHeld(ObjectKey key, JsonNode body) {
        known.put(key, Members.of(body));
    }

    void noteDeleted(ObjectKey key) {
        known.remove(key);
    }

    private long subscribers(ObjectKey key) throws BackendException {
        Members members = known.get(key);
        if (members == null) { // after a start, until the first check
            Answer answer = http.send("GET", Kinds.uri(key), null);
            if (answer.status() != 200) {
                return 0;
            }
            members = Members.of(answer.json());
        }
        return subscribers(key.endpoint(), members);
    }

    private long subscribers(URI core, Members members) throws BackendException {
        long all = members.subscribers;
        for (String group : members.groups) {
            all += subscribers(new ObjectKey(Kinds.DEVICE_GROUP, core, group));
        }
        return all;
    }
}
