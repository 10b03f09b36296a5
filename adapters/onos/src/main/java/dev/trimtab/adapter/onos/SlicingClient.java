package dev.trimtab.adapter.onos;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.TransactionInfo;
import dev.trimtab.adapter.kit.objects.Batch;
import dev.trimtab.adapter.kit.objects.ObjectChange;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Keeps the slices of fabrics. */
final class SlicingClient implements SystemClient {
    private final Onos onos;

    SlicingClient(Onos onos) {
        this.onos = onos;
    }

    @Override
    public boolean hasSecrets(ObjectKind kind, String member) {
        return false;
    }

    @Override
    public boolean usesProxies() {
        return true;
    }

    @Override
    public List<ObjectKind> kinds() {
        return List.of(Slicing.KIND);
    }

    /** It refuses a fabric whose slices another target has. */
    @Override
    public boolean decidesTakeOvers() {
        return true;
    }

    /** The model has all of it. */
    @Override
    public boolean isRestorable(ObjectKind kind) {
        return true;
    }

    private Fabric fabric(ObjectKey key) {
        return new Fabric(onos, key.endpoint());
    }

    private static String owner(ObjectKey key) {
        return Slicing.OWNER + key.name();
    }

    /** Slices of others are not the target's to replace, to delete or to give back. */
    private static boolean isOwn(ObjectKey key, Slicing held) {
        return held.owner().equals(owner(key));
    }

    @Override
    public void put(WantedObject object, boolean isKnown) throws BackendException {
        fabric(object.key()).write(Slicing.ofBody(object.body()));
    }

    @Override
    public void delete(ObjectKey key) throws BackendException {
        Slicing held = fabric(key).read();
        if (isOwn(key, held) || held.document().isEmpty()) {
            fabric(key).clear(held, owner(key));
        }
    }

    @Override
    public Optional<Batch> begin(URI endpoint, Optional<TransactionInfo> transaction) {
        return Optional.of(new Batch() {
            @Override
            public void put(WantedObject object, boolean isKnown) throws BackendException {
                SlicingClient.this.put(object, isKnown);
            }

            @Override
            public void update(WantedObject object, JsonNode accepted) throws BackendException {
                fabric(object.key()).update(Slicing.ofBody(accepted), Slicing.ofBody(object.body()));
            }

            @Override
            public void delete(ObjectKey key) throws BackendException {
                SlicingClient.this.delete(key);
            }

            @Override
            public void commit() {}
        });
    }

    @Override
    public Map<ObjectKey, JsonNode> read(URI endpoint, Collection<ObjectKey> keys) throws BackendException {
        Slicing held = new Fabric(onos, endpoint).read();
        return keys.stream().filter(key -> isOwn(key, held)).collect(Collectors.toMap(key -> key, _ -> held.body()));
    }

    @Override
    public boolean isHeld(JsonNode sent, JsonNode held) {
        return Slicing.ofBody(sent).isSame(Slicing.ofBody(held));
    }

    @Override
    public Optional<String> preview(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes)
            throws BackendException {
        var fabric = new Fabric(onos, endpoint);
        Slicing held = fabric.read();
        if (puts.isEmpty()) {
            return Optional.of(SlicingPreview.of(held, Slicing.NOTHING));
        }
        Slicing wanted = Slicing.ofBody(puts.getFirst().body());
        fabric.requireOwn(held, wanted.owner());
        return Optional.of(SlicingPreview.of(held, wanted));
    }

    @Override
    public List<DestructiveEffect> effects(List<ObjectChange> changes) {
        List<DestructiveEffect> effects = new ArrayList<>();
        for (ObjectChange change : changes) {
            if (change instanceof ObjectChange.Updated(WantedObject before, WantedObject after)) {
                SlicingPreview.interruption(Slicing.ofBody(before.body()), Slicing.ofBody(after.body()))
                        .ifPresent(text -> effects.add(new DestructiveEffect(
                                after.system().toString(), DestructiveEffect.Kind.INTERRUPT, site(after), text)));
            }
        }
        return effects;
    }

    /** Whoever may read it knows the names of its slices. */
    private static Path site(WantedObject slicing) {
        return Path.of(slicing.origin().elements().getFirst());
    }

    @Override
    public void close() {
        onos.close();
    }
}
