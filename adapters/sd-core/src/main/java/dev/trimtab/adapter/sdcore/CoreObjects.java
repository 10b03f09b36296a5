package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.http.Answer;
import dev.trimtab.adapter.kit.http.JsonHttp;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the groups and slices of cores, and recalls what they have accepted. Thread-safe; calls block. */
final class CoreObjects {
    private final JsonHttp http;
    private volatile @Nullable ClientContext context;

    CoreObjects(JsonHttp http) {
        this.http = http;
    }

    void attach(ClientContext attached) {
        context = attached;
    }

    /** See {@link ClientContext#accepted}. */
    Map<String, JsonNode> accepted(URI endpoint, ObjectKind kind) {
        ClientContext attached = context;
        return attached == null ? Map.of() : attached.accepted(kind, endpoint);
    }

    /** Whether no target has the object at this address. One may have it at another address of the same core. */
    boolean isForeign(ObjectKey key) {
        ClientContext attached = context;
        return attached != null && !attached.isClaimed(key);
    }

    /** Whether another target than this one has the object at this address. */
    boolean isOfOtherTarget(TargetId target, ObjectKey key) {
        ClientContext attached = context;
        return attached != null
                && attached.owner(key).filter(owner -> !owner.equals(target)).isPresent();
    }

    /** Whether neither this target has written the object, nor another target has it. */
    boolean isNew(TargetId target, ObjectKey key) {
        ClientContext attached = context;
        return (attached == null || !attached.hasWritten(target, key)) && !isOfOtherTarget(target, key);
    }

    /** A webconsole whose database fails answers with an empty list, so only {@link #read} shows that an object is missing. */
    Set<String> names(URI core, ObjectKind kind) throws BackendException {
        URI uri = Kinds.uri(core, kind);
        Answer answer = CoreReads.get(http, uri);
        if (answer.status() == 404) {
            throw new BackendRefusedException(
                    uri + " was refused with 404. Check the endpoint. " + CoreReads.UNREADABLE);
        }
        JsonNode names = answer.orRefuse(uri.toString()).json();
        return names.valueStream().map(JsonNode::asText).collect(Collectors.toSet());
    }

    Optional<JsonNode> read(ObjectKey key) throws BackendException {
        Answer answer = CoreReads.get(http, Kinds.uri(key));
        if (answer.status() == 404) {
            return Optional.empty();
        }
        JsonNode body = answer.orRefuse(key.toString()).json();
        if (!body.isObject() || body.isEmpty()) {
            throw BackendUnavailableException.unread(
                    key + " cannot be read: the core answered " + answer.status() + " without the object");
        }
        return Optional.of(body);
    }

    /**
     * All that a core has of a kind, whoever made it, by name.
     *
     * @param known need not be read
     */
    Map<String, JsonNode> all(URI core, ObjectKind kind, Map<String, JsonNode> known) throws BackendException {
        Map<String, JsonNode> all = new HashMap<>();
        for (String name : names(core, kind)) {
            JsonNode body = known.get(name);
            if (body != null) {
                all.put(name, body);
            } else if (SdCoreTranslation.isName(name)) { // others cannot be a part of a URL as they are
                read(new ObjectKey(kind, core, name)).ifPresent(held -> all.put(name, held));
            }
        }
        return all;
    }
}
