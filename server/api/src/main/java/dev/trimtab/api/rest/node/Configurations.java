package dev.trimtab.api.rest.node;

import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.changes.view.DeviceViews;
import dev.trimtab.changes.view.OtherVersions;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.past.PastService;
import dev.trimtab.reviews.changeset.ChangeSets;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The configurations that requests read. Every read of data takes them from here, so that a query parameter that chooses others than the
 * present ones needs no second place.
 */
public final class Configurations {
    private static final String CHANGE_SET = "change-set";

    /** Query parameters that choose the configuration of one target. */
    public static final Set<String> OF_ONE = Set.of("revision", CHANGE_SET);

    private final ReadService reads;
    private final PastService past;
    private final ChangeSets changeSets;
    private final OtherVersions versions;
    private final DeviceViews devices;

    public Configurations(
            Kernel kernel, PastService past, ChangeSets changeSets, DeviceViews devices, OtherVersions versions) {
        this.devices = devices;
        this.reads = kernel.reads();
        this.past = past;
        this.changeSets = changeSets;
        this.versions = versions;
    }

    public DeviceViews devices() {
        return devices;
    }

    public OtherVersions versions() {
        return versions;
    }

    /**
     * A target's configuration, as {@code query} chooses it with the parameters {@link #OF_ONE}.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code NotFound}, also when all of it is hidden
     */
    public VisibleTarget one(Query query, Principal principal, TargetId target) {
        if (query.text("revision") != null && isDraft(query)) {
            throw Json.malformed("'revision' is about the past and '" + CHANGE_SET + "' about the future; choose one");
        }
        return query.revision("revision")
                .map(revision -> past.read(principal, target, revision))
                .orElseGet(() -> isDraft(query)
                        ? find(query, principal, target).orElseThrow(() -> Targets.notFound(target))
                        : present(principal, target));
    }

    /** A target's configuration, as {@code query} chooses it with {@code change-set}; empty if all of it is hidden. */
    public Optional<VisibleTarget> find(Query query, Principal principal, TargetId target) {
        String id = query.text(CHANGE_SET);
        return id == null ? reads.find(principal, Action.READ, target) : changeSets.find(principal, id, target);
    }

    /** All configurations of which {@code principal} may read anything, in the order of the targets' names. */
    public List<VisibleTarget> all(Query query, Principal principal) {
        String id = query.text(CHANGE_SET);
        return id == null ? reads.all(principal, Action.READ) : changeSets.all(principal, id);
    }

    /** The targets that {@link #all} leaves out because their model is still being loaded. */
    public List<TargetId> loading(Principal principal) {
        return reads.loading(principal);
    }

    /** Whether the query chooses configurations that are not committed, and change without a new revision. */
    public static boolean isDraft(Query query) {
        return query.text(CHANGE_SET) != null;
    }

    /** A target's present configuration, which changes are made to. */
    public VisibleTarget present(Principal principal, TargetId target) {
        return reads.read(principal, Action.READ, target);
    }

    public ReadService reads() {
        return reads;
    }
}
