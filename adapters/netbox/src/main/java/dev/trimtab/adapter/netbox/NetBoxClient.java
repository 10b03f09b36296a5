package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.TransactionInfo;
import dev.trimtab.adapter.kit.objects.Batch;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectChange;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The kit's client for NetBox. Thread-safe. */
final class NetBoxClient implements SystemClient {
    private final NetBoxSettings settings;
    private final NetBoxApi api;
    private final NetBoxTranslation translation;
    private final Grants grants;
    private final ReplacedValues replaced;
    private volatile @Nullable ClientContext context;

    NetBoxClient(
            NetBoxSettings settings,
            NetBoxApi api,
            NetBoxTranslation translation,
            Grants grants,
            ReplacedValues replaced) {
        this.settings = settings;
        this.api = api;
        this.translation = translation;
        this.grants = grants;
        this.replaced = replaced;
    }

    @Override
    public boolean hasSecrets(ObjectKind kind, String member) {
        return false;
    }

    @Override
    public boolean handlesNewAddresses() {
        return true;
    }

    @Override
    public List<ObjectKind> kinds() {
        return Stream.of(Kind.values()).map(Kind::objectKind).toList();
    }

    /** It writes only what has its tag, or what an import has handed over. */
    @Override
    public boolean decidesTakeOvers() {
        return true;
    }

    @Override
    public void attach(ClientContext attached) {
        context = attached;
    }

    private ClientContext context() {
        return Objects.requireNonNull(context);
    }

    @Override
    public boolean wantsEachTransaction() {
        return true;
    }

    @Override
    public boolean movesInPlace(ObjectKind kind) {
        return Kind.of(kind).movesInPlace();
    }

    @Override
    public List<ObjectChange.Deleted> deletions(List<ObjectChange> changes) {
        return Deletions.of(changes);
    }

    @Override
    public List<DestructiveEffect> effects(List<ObjectChange> changes) {
        return Deletions.effects(changes);
    }

    @Override
    public Collection<String> leftBehind(TargetId target, URI system) throws BackendException {
        return isPresent(system) ? TaggedObjects.leftBehind(api, context()) : List.of();
    }

    @Override
    public Optional<Batch> begin(URI endpoint, Optional<TransactionInfo> transaction) {
        return Optional.of(
                isPresent(endpoint) ? new NetBoxBatch(api, context(), grants, replaced, transaction) : new Abandoned());
    }

    @Override
    public void previewDeletions(
            URI endpoint, List<ObjectKey> deletes, List<ObjectKey> written, List<ObjectKey> released)
            throws BackendException {
        if (isPresent(endpoint)) {
            var batch = new NetBoxBatch(api, context(), grants, replaced, Optional.empty());
            deletes.forEach(batch::delete);
            released.forEach(key -> batch.release(key, Optional.empty()));
            batch.checkDeletions(written);
        }
    }

    private boolean isPresent(URI endpoint) {
        return endpoint.equals(api.url());
    }

    /** For the NetBox of an earlier {@code url}. It keeps what it has: its IDs mean other objects in the present one. */
    private static final class Abandoned implements Batch {
        @Override
        public void put(WantedObject object, boolean isKnown) {}

        @Override
        public void delete(ObjectKey key) {}

        @Override
        public void commit() {}
    }

    @Override
    public void put(WantedObject object, boolean isKnown) {
        throw new IllegalStateException("every write is in a batch");
    }

    @Override
    public void delete(ObjectKey key) {
        throw new IllegalStateException("every write is in a batch");
    }

    /** Objects of others are among them, so that the kit never takes one for its own making. */
    @Override
    public Map<ObjectKey, JsonNode> read(URI endpoint, Collection<ObjectKey> keys) throws BackendException {
        return read(endpoint, new Finder(api, context()), keys);
    }

    @Override
    public Map<ObjectKey, JsonNode> find(URI endpoint, List<WantedObject> objects) throws BackendException {
        return read(
                endpoint,
                Finder.of(api, context(), objects),
                objects.stream().map(WantedObject::key).toList());
    }

    private Map<ObjectKey, JsonNode> read(URI endpoint, Finder finder, Collection<ObjectKey> keys)
            throws BackendException {
        Map<ObjectKey, JsonNode> held = new HashMap<>();
        if (isPresent(endpoint)) {
            finder.find(keys).forEach((key, object) -> {
                context().identify(key, object.path("id"));
                held.put(key, Fields.flat(Kind.of(key), object).put(Fields.TAGGED, api.isTagged(object)));
            });
        }
        return held;
    }

    /** An object that has lost its tag is not ours to correct. */
    @Override
    public boolean isHeld(JsonNode sent, JsonNode held) {
        try {
            return !held.path(Fields.TAGGED).asBoolean()
                    || Fields.differing(context().resolve((ObjectNode) sent), held)
                            .isEmpty();
        } catch (BackendException e) {
            return false;
        }
    }

    /** NetBox is ready when it answers and accepts the token. */
    @Override
    public Optional<String> notReady(URI system, List<WantedObject> wanted) throws BackendException {
        api.list("extras/tags/", "slug", List.of(api.tag()));
        return Optional.empty();
    }

    @Override
    public Optional<Inspector> inspector() {
        return Optional.of(new NetBoxInspector(settings, api, translation, context(), grants));
    }

    @Override
    public void close() {
        api.close();
    }
}
