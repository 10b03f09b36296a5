package dev.trimtab.southbound.records;

import dev.trimtab.claims.Claims;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.catalog.ModelCatalog;
import dev.trimtab.core.transaction.RevisionMarks;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.ApplyObserver;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.state.Accounting;
import dev.trimtab.southbound.state.StateReport;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** One backend's settings and state, with the server's services that its reconciler and its drift check use. */
public record BackendContext(
        BackendId id,
        TargetSettings settings,
        ConnectionSettings connection,
        SentLease lease,
        Supplier<LateSets> lateSets,
        Targets targets,
        Results results,
        StateReport report,
        Accounting accounting,

        RevisionMarks marks,
        ChangeLog log,
        InstantSource clock,
        ApplyObserver observer,
        Function<TargetSnapshot, Claims> claims,
        BackendRecords records,
        Overwritten overwritten,
        BiPredicate<TargetId, Path> environment,
        Predicate<TargetChange> isSuspension) {
    public SentRevisions sent() {
        return lease.sent();
    }

    public ManagementPolicy policy() {
        return ManagementPolicy.of(connection);
    }

    public DeliveryState state() {
        return state(clock.instant());
    }

    public DeliveryState state(Instant now) {
        return new DeliveryState(
                id,
                policy(),
                sent().with(lateSets.get(), now),
                new StoredHistory(this),
                records,
                claims,
                path -> environment.test(id.target(), path));
    }

    /** Returns the services' claims on a configuration. They are unknown while a model that services need is being loaded. */
    public Claims claimsOn(TargetSnapshot snapshot) throws BackendUnavailableException {
        return state().claimsOn(snapshot);
    }

    /** Whether the target has a revision that the backend has not confirmed. */
    public boolean hasChangesWaiting() {
        Optional<Revision> intended =
                targets.findLoaded(id.target()).map(view -> view.snapshot().revision());
        return !intended.equals(sent().confirmed().map(TargetSnapshot::revision));
    }

    /** Whether a configuration's model comes with the server. */
    public boolean isIncluded(TargetSnapshot configuration) {
        return Nodes.at(
                        targets.require(TargetId.SYSTEM).snapshot(),
                        ModelCatalog.entry(configuration.model().id()))
                .isEmpty();
    }
}
