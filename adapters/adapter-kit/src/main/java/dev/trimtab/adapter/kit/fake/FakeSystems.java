package dev.trimtab.adapter.kit.fake;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Any number of systems behind one client. They keep what they are given, and refuse, fail, fall silent or forget when they are told to.
 * Thread-safe.
 */
public final class FakeSystems implements SystemClient {
    private final List<ObjectKind> kinds;
    private final Map<ObjectKey, JsonNode> objects = new TreeMap<>();
    private final Map<URI, Trouble> troubles = new HashMap<>();
    private final Map<ObjectKey, String> refused = new HashMap<>();
    private final Set<ObjectKey> heldUp = new HashSet<>();
    private final Set<ObjectKey> repeated = new HashSet<>();
    private final List<WantedObject> underWay = new ArrayList<>();
    private final List<String> log = new ArrayList<>();

    /** What a system does instead of its work. */
    @FunctionalInterface
    private interface Trouble {
        void make() throws BackendException;
    }

    public FakeSystems(ObjectKind... kinds) {
        this.kinds = List.of(kinds);
    }

    /** The system says no to everything that is written, with this reason, until it is told to {@link #behave}. */
    public synchronized void refuse(URI system, String reason) {
        troubles.put(system, () -> {
            throw new BackendRefusedException(reason);
        });
    }

    /** The system of an object does not let anybody create or replace it. */
    public synchronized void refuse(ObjectKey object, String reason) {
        refused.put(object, reason);
    }

    /** The next request to create or replace an object stays on its way until {@link #arrive}, and gets no answer. */
    public synchronized void holdUp(ObjectKey object) {
        heldUp.add(object);
    }

    /** The same, but the client repeats the request at once, and that one is answered. */
    public synchronized void holdUpFirst(ObjectKey object) {
        repeated.add(object);
    }

    /** What was held up arrives, and is carried out. */
    public synchronized void arrive() {
        underWay.forEach(object -> objects.put(object.key(), object.body()));
        underWay.clear();
    }

    /** The system answers that it cannot do it now. */
    public synchronized void fail(URI system, String reason) {
        troubles.put(system, () -> {
            throw new BackendUnavailableException(reason);
        });
    }

    /** The system does not answer any more. */
    public synchronized void silence(URI system) {
        troubles.put(system, () -> {
            throw new BackendUnavailableException(system + " does not answer", new ConnectException());
        });
    }

    public synchronized void behave(URI system) {
        troubles.remove(system);
    }

    /** The system loses everything that it held. */
    public synchronized void forget(URI system) {
        objects.keySet().removeIf(key -> key.endpoint().equals(system));
    }

    /** Somebody else writes an object. */
    public synchronized void tamper(ObjectKey key, JsonNode body) {
        objects.put(key, body);
    }

    /** What a system holds, by name, of one kind. */
    public synchronized Map<String, JsonNode> objects(URI system, ObjectKind kind) {
        Map<String, JsonNode> held = new TreeMap<>();
        objects.forEach((key, body) -> {
            if (key.endpoint().equals(system) && key.kind().equals(kind)) {
                held.put(key.name(), body);
            }
        });
        return held;
    }

    /** Every write that a system accepted, such as {@code put host 'a'} and {@code delete host 'a'}, in order. */
    public synchronized List<String> log() {
        return List.copyOf(log);
    }

    @Override
    public List<ObjectKind> kinds() {
        return kinds;
    }

    @Override
    public synchronized void put(WantedObject object, boolean isKnown) throws BackendException {
        if (heldUp.remove(object.key())) {
            underWay.add(object);
            throw new BackendUnavailableException(
                    object.key().endpoint() + " does not answer", new SocketTimeoutException());
        }
        if (repeated.contains(object.key())) {
            underWay.add(object);
        }
        if (refused.containsKey(object.key())) {
            throw new BackendRefusedException(refused.get(object.key()));
        }
        write(object.key(), "put");
        objects.put(object.key(), object.body());
    }

    @Override
    public synchronized boolean mayArriveLate(ObjectKey key) {
        return repeated.remove(key);
    }

    @Override
    public synchronized void delete(ObjectKey key) throws BackendException {
        write(key, "delete");
        objects.remove(key);
    }

    private void write(ObjectKey key, String verb) throws BackendException {
        trouble(key.endpoint()).make();
        log.add(verb + " " + key.kind() + " '" + key.name() + "'");
    }

    /** A system that only refuses still says what it has. */
    @Override
    public synchronized Map<ObjectKey, JsonNode> read(URI endpoint, Collection<ObjectKey> keys)
            throws BackendException {
        try {
            trouble(endpoint).make();
        } catch (BackendRefusedException e) {
            return held(keys);
        }
        return held(keys);
    }

    private Map<ObjectKey, JsonNode> held(Collection<ObjectKey> keys) {
        Map<ObjectKey, JsonNode> held = new TreeMap<>();
        keys.stream().filter(objects::containsKey).forEach(key -> held.put(key, objects.get(key)));
        return held;
    }

    private Trouble trouble(URI system) {
        return troubles.getOrDefault(system, () -> {});
    }

    @Override
    public void close() {}
}
