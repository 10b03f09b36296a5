package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.http.Answer;
import dev.trimtab.adapter.kit.http.JsonHttp;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Speaks to the configuration interfaces of cores and user planes. Thread-safe; calls block. */
final class SdCoreClient implements SystemClient {
    /** The two forms in which a group gets its network; each core keeps the one that it knows. */
    private static final Set<String> NETWORKS = Set.of("ip-domains", "ip-domain-expanded");

    private final JsonHttp http;
    private final Subscribers subscribers;
    private final ProvisioningTime provisioning;

    SdCoreClient(JsonHttp http, Subscribers subscribers, Duration timeoutPerSubscriber) {
        this.http = http;
        this.subscribers = subscribers;
        this.provisioning = new ProvisioningTime(http, timeoutPerSubscriber);
    }

    @Override
    public List<ObjectKind> kinds() {
        return Kinds.ALL;
    }

    @Override
    public void put(WantedObject object, boolean isKnown) throws BackendException {
        ObjectKey key = object.key();
        http.forgetUnanswered(Kinds.uri(key));
        Duration longer = provisioning.ofWrite(object, isKnown);
        if (key.kind().equals(Kinds.NETWORK_SLICE)) {
            Inventory.register(http, object, longer);
        }
        boolean isReplaced = isKnown && key.kind().isReadable();
        Answer answer = http.sendSlow(isReplaced ? "PUT" : "POST", Kinds.uri(key), object.body(), longer);
        if (isReplaced && (answer.status() == 404 || answer.status() == 405)) {
            answer = http.sendSlow("POST", Kinds.uri(key), object.body(), longer);
        } else if (!isReplaced && answer.status() == 409 && key.kind().isReadable()) {
            answer = http.sendSlow("PUT", Kinds.uri(key), object.body(), longer);
        }
        answer.orRefuse(key.toString());
        provisioning.noteHeld(key, object.body());
    }

    @Override
    public boolean mayArriveLate(ObjectKey key) {
        return http.mayArriveLate(Kinds.uri(key));
    }

    @Override
    public void delete(ObjectKey key) throws BackendException {
        Answer answer = http.sendSlow("DELETE", Kinds.uri(key), null, provisioning.ofDelete(key));
        if (answer.status() != 404) {
            answer.orRefuse(key.toString());
        }
        provisioning.noteDeleted(key);
    }

    @Override
    public Map<ObjectKey, JsonNode> read(URI core, Collection<ObjectKey> keys) throws BackendException {
        Map<ObjectKind, Set<String>> names = new HashMap<>();
        Map<ObjectKey, JsonNode> held = new HashMap<>();
        for (ObjectKey key : keys) {
            if (!names.containsKey(key.kind())) {
                names.put(key.kind(), names(core, key.kind()));
            }
            if (names.getOrDefault(key.kind(), Set.of()).contains(key.name())) {
                Answer answer = http.send("GET", Kinds.uri(key), null);
                if (answer.status() != 404) {
                    held.put(key, answer.orRefuse(key.toString()).json());
                }
            }
        }
        held.forEach(provisioning::noteHeld);
        return held;
    }

    private Set<String> names(URI core, ObjectKind kind) throws BackendException {
        URI uri = Kinds.uri(core, kind);
        JsonNode names = http.send("GET", uri, null).orRefuse(uri.toString()).json();
        return names.valueStream().map(JsonNode::asText).collect(Collectors.toSet());
    }

    @Override
    public boolean isHeld(JsonNode sent, JsonNode held) {
        if (!(sent instanceof ObjectNode body) || NETWORKS.stream().noneMatch(held::has)) {
            return SystemClient.super.isHeld(sent, held);
        }
        Set<String> otherForms = new HashSet<>(NETWORKS);
        otherForms.removeIf(held::has);
        return SystemClient.super.isHeld(body.deepCopy().without(otherForms), held);
    }

    @Override
    public List<WantedObject> harmed(Map<ObjectKey, JsonNode> before, List<WantedObject> wanted) {
        return Membership.groupsToRepeat(before, wanted);
    }

    /** The SIM keys of a group's members may come after the group. */
    @Override
    public Set<ObjectKey> idle(URI core, List<WantedObject> wanted) throws BackendException {
        if (wanted.stream().allMatch(object -> object.body().path("imsis").isEmpty())) {
            return Set.of();
        }
        Set<String> unserved = subscribers.unserved(core);
        return wanted.stream()
                .filter(object -> Membership.hasMember(object, unserved))
                .map(WantedObject::key)
                .collect(Collectors.toSet());
    }

    @Override
    public JsonNode report(URI core) {
        return subscribers.report(core);
    }

    @Override
    public void close() {
        http.close();
    }
}
