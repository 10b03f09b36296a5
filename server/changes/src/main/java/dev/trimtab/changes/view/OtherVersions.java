package dev.trimtab.changes.view;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.trimtab.core.candidate.OtherVersion;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.Decoded;
import dev.trimtab.engine.json.JsonReader;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Targets as other versions of their models have them. Thread-safe. Source: ADR 74. */
public final class OtherVersions {
    private static final JsonWriter.Options CONFIGURED = new JsonWriter.Options(true, false, Content.CONFIG, 0);
    private static final int CACHED_MAX = 16;

    private final Models models;
    private final TransactionService transactions;
    /** What all readers of a whole target see alike. Keys are compared by identity, and each revision has a snapshot of its own. */
    private final Cache<TargetSnapshot, TargetSnapshot> cache = CacheBuilder.newBuilder()
            .weakKeys()
            .softValues()
            .maximumSize(CACHED_MAX)
            .build();

    public OtherVersions(Models models, TransactionService transactions) {
        this.models = models;
        this.transactions = transactions;
    }

    /**
     * A target in the newest version of its model that is {@code wanted}, with its configuration and without state.
     *
     * @return empty if no such version has migrations in both directions
     */
    public Optional<VisibleTarget> show(VisibleTarget target, Predicate<ModelId> wanted) {
        return find(target, wanted)
                .map(version -> new VisibleTarget(TargetView.of(shown(target, version)), Visibility.ALL));
    }

    /** The operations of a command in another version, for the target as it is. */
    public List<Operation> translate(Command command, VisibleTarget target, ModelId written) {
        OtherVersion version = find(target, written::equals)
                .orElseThrow(() -> new Failure.FailedPrecondition("the target can no longer be written as " + written)
                        .asException());
        return version.translate(command, shown(target, version), visibleRoot(target));
    }

    private Optional<OtherVersion> find(VisibleTarget target, Predicate<ModelId> wanted) {
        ServedModel own = target.view().snapshot().served();
        return models.all().stream()
                .filter(other -> other.id().name().equals(own.id().name()) && wanted.test(other.id()))
                .sorted(Comparator.comparing((ServedModel other) -> other.id().version(), OtherVersions::compare)
                        .reversed())
                .flatMap(other -> transactions.otherVersion(own, other).stream())
                .findFirst();
    }

    /** Versions of one URL differ in their last number only. */
    private static int compare(String one, String other) {
        return one.length() == other.length() ? one.compareTo(other) : one.length() - other.length();
    }

    private TargetSnapshot shown(VisibleTarget target, OtherVersion version) {
        TargetSnapshot snapshot = target.view().snapshot();
        if (!target.visibility().seesAllOf(Path.ROOT) || target.model().root().hasReadableSecrets()) {
            return version.show(snapshot, visibleRoot(target));
        }
        TargetSnapshot shown = cache.getIfPresent(snapshot);
        if (shown == null || !shown.model().id().equals(version.id())) {
            shown = version.show(snapshot, visibleRoot(target));
            if (!HeldSecrets.in(Instance.root(target.model()), snapshot.root())) {
                cache.put(snapshot, shown); // it is the same for all readers
            }
        }
        return shown;
    }

    private static boolean seesAll(VisibleTarget target) {
        return target.visibility().seesAllOf(Path.ROOT)
                && !new Match(
                                Instance.root(target.model()),
                                target.view().snapshot().root())
                        .hasSecrets();
    }

    /** Rights are rules over the paths of the target's own model, so what is hidden is taken out before the migration. */
    private static NormalizedNode visibleRoot(VisibleTarget target) {
        NormalizedNode root = target.view().snapshot().root();
        if (seesAll(target)) {
            return root;
        }
        Instance top = Instance.root(target.model());
        byte[] json = target.json(new Match(top, root), CONFIGURED);
        Decoded decoded = JsonReader.read(target.model(), top, json, true, Content.CONFIG);
        NormalizedNode visible = decoded.node();
        if (visible == null || !decoded.violations().isEmpty()) {
            throw new Failure.Denied("what you may read of this target cannot be shown in another version")
                    .asException();
        }
        return visible;
    }
}
