package dev.trimtab.southbound.records;

import dev.trimtab.claims.Claims;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.ConnectionSettings.Drift.Policy;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.RevisionMarks;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.ApplyObserver;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.state.Accounting;
import dev.trimtab.southbound.state.StateReport;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** One backend's settings and state, with the server's services that its reconciler and its drift check use. */
public record BackendContext(
        BackendId id,
        TargetSettings settings,
        ConnectionSettings connection,
        SentRevisions sent,
        LateSets lateSets,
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
        BiPredicate<TargetId, Path> environment) {
    public DeviceMemory memory() {
        return records.memory();
    }

    /** Whether a difference is at a leaf that may have any value at the backend. */
    public boolean isEnvironment(Edit difference) {
        return difference instanceof Edit.Put
                && difference.before() != null
                && environment.test(id.target(), difference.path());
    }

    /** The claims are unknown while a model that services need is being loaded. */
    public Claims claimsOn(TargetSnapshot snapshot) throws BackendUnavailableException {
        try {
            return claims.apply(snapshot);
        } catch (FailureException e) {
            throw BackendUnavailableException.unfinished(e.failure().message());
        }
    }

    /** Whether the target has a revision that the backend has not confirmed. */
    public boolean hasChangesWaiting() {
        Optional<Revision> intended =
                targets.findLoaded(id.target()).map(view -> view.snapshot().revision());
        return !intended.equals(sent.confirmed().map(TargetSnapshot::revision));
    }

    /** Whether a new session gets the whole configuration, unless the backend shows that it has it. */
    public boolean correctsDrift() {
        return connection.drift().policy() == Policy.CORRECT;
    }

    /** A configuration with the imports from this backend that have followed it. Those count as delivered. */
    public TargetSnapshot withImports(TargetSnapshot configuration) {
        TargetSnapshot now =
                targets.find(configuration.target()).map(TargetView::snapshot).orElse(configuration);
        return Nodes.written(
                configuration,
                log.between(Optional.of(configuration.revision()), now, Map.of()).stream()
                        .filter(change -> change.isImportAt(id)
                                && change.change()
                                        .model()
                                        .equals(configuration.model().id()))
                        .flatMap(change -> change.edits().stream())
                        .toList());
    }
}
