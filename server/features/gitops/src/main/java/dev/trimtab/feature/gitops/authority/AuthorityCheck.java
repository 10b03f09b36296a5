package dev.trimtab.feature.gitops.authority;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.candidate.Guesses;
import dev.trimtab.core.candidate.WriteCheck;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.target.Targets;
import dev.trimtab.core.transaction.Canonicalization;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.feature.gitops.files.Layout;
import dev.trimtab.feature.gitops.files.Merge;
import dev.trimtab.feature.gitops.files.Values;
import dev.trimtab.feature.gitops.settings.Place;
import dev.trimtab.feature.gitops.settings.Repositories;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Refuses writes to what Git owns, or has them proposed. It also refuses settings of repositories that cannot work. */
public final class AuthorityCheck implements WriteCheck {
    private static final int PLACES_MAX = 100;

    private final Authorities authorities;
    private final Targets targets;
    private final Authorizer authorizer;
    private final Proposer proposer;

    /** Pushes a change as a branch. */
    @FunctionalInterface
    public interface Proposer {
        /** Gives the name of the branch, or throws a {@link FailureException}. */
        String propose(RepositorySettings repository, Command command);
    }

    /** The refusal of a command that is to be proposed, on the caller's thread. */
    private static final class ToProposeException extends FailureException {
        private static final long serialVersionUID = 1;
        private final transient RepositorySettings repository;

        ToProposeException(Failure failure, RepositorySettings repository) {
            super(failure);
            this.repository = repository;
        }
    }

    public AuthorityCheck(Authorities authorities, Targets targets, Authorizer authorizer, Proposer proposer) {
        this.authorities = authorities;
        this.targets = targets;
        this.authorizer = authorizer;
        this.proposer = proposer;
    }

    @Override
    public List<RecordChange> check(Write write) {
        checkSettings(write);
        Repositories repositories = authorities.repositories(write.system());
        if (repositories.all().isEmpty() || isExempt(write.command())) {
            return List.of();
        }
        List<Failure.FailedPrecondition.Place> locked = new ArrayList<>();
        Set<Optional<RepositorySettings>> proposable = new HashSet<>();
        List<Overrides.Entry> overrides = authorities.overrides().active();
        for (TargetId target : write.named()) {
            var authority = new Authority(target, repositories, overrides);
            List<Path> places = authority.repository().isEmpty() ? List.of() : places(write, target, authority);
            places.stream()
                    .filter(authority::isLocked)
                    .limit(PLACES_MAX)
                    .forEach(path -> locked.add(new Failure.FailedPrecondition.Place(target, path)));
            if (!places.isEmpty() || write.parts().containsKey(target)) {
                proposable.add(authority
                        .repository()
                        .filter(one -> one.follow() != null
                                && one.follow().proposes()
                                && places.stream()
                                        .allMatch(path -> authority.at(path).acceptsCommits())));
            }
        }
        if (!locked.isEmpty()) {
            refuse(
                    write,
                    locked,
                    repositories,
                    proposable.size() == 1 ? proposable.iterator().next() : Optional.empty());
        }
        return List.of();
    }

    private static boolean isExempt(Command command) {
        String method = command.principal().method();
        return method.equals(Authority.OF_GIT)
                || (command.dryRun() && method.equals(Authority.OF_PLAN))
                || Canonicalization.isBy(command.principal());
    }

    private void refuse(
            Write write,
            List<Failure.FailedPrecondition.Place> locked,
            Repositories repositories,
            Optional<RepositorySettings> proposeTo) {
        if (proposeTo.isPresent() && write.command().dryRun()) {
            return;
        }
        Failure.FailedPrecondition.Place first = locked.getFirst();
        RepositorySettings repository = repositories.of(first.target()).orElseThrow();
        String what = "Git owns " + first.path() + " of target " + first.target();
        if (proposeTo.isPresent()) {
            throw new ToProposeException(new Failure.FailedPrecondition(what, locked), repository);
        }
        String file = repository.file(
                first.target(),
                Layout.file(write.model(first.target(), targets).orElseThrow().root(), first.path()));
        boolean proposes = Objects.requireNonNull(repository.follow()).proposes();
        throw new Failure.FailedPrecondition(
                        what + ": change " + file + " on the branch " + repository.branch() + " of " + repository.url()
                                + (proposes ? ", or send the part that Git owns by itself to have it proposed" : ""),
                        locked)
                .asException();
    }

    @Override
    public FailureException refused(Command command, FailureException refusal) {
        if (!(refusal instanceof ToProposeException wanted
                && refusal.failure() instanceof Failure.FailedPrecondition(String what, var places))) {
            return refusal;
        }
        String outcome;
        try {
            outcome = "it is proposed on the branch " + proposer.propose(wanted.repository, command) + " of "
                    + wanted.repository.url();
        } catch (FailureException e) {
            outcome = "it could not be proposed: " + e.failure().message();
        }
        return new Failure.FailedPrecondition(what + ", so the change is not made; " + outcome, places).asException();
    }

    /** The topmost changed nodes of each owner. */
    private List<Path> places(Write write, TargetId target, Authority authority) {
        LoadedModel model = write.model(target, targets).orElse(null);
        if (model == null) {
            return List.of();
        }
        List<Path> places = new ArrayList<>(Guesses.of(authorizer, write.command(), target, model));
        Candidate.Part part = write.parts().get(target);
        var merge = new Merge(place -> {
            places.add(place.path());
            return authority.isLocked(place.path()) || !authority.isDivided(place.path())
                    ? Merge.Choice.OURS
                    : Merge.Choice.DESCEND;
        });
        for (Edit edit : part == null ? List.<Edit>of() : part.edits()) {
            Path path = Annotations.governed(edit.path());
            SchemaNode schema = Annotations.isAt(edit.path())
                    ? null
                    : model.root().descendant(path).orElse(null);
            if (schema == null || !authority.isDivided(path)) {
                places.add(path);
            } else {
                var _ = merge.of(
                        schema,
                        path,
                        normal(schema, edit.before()),
                        null,
                        normal(schema, edit instanceof Edit.Put put ? put.json() : null));
            }
        }
        return places;
    }

    private static @Nullable JsonNode normal(SchemaNode schema, @Nullable String json) {
        return json == null ? null : Values.normal(schema, Values.parse(json));
    }

    private void checkSettings(Write write) {
        Candidate.Part system = write.parts().get(TargetId.SYSTEM);
        if (system != null
                && system.edits().stream().anyMatch(edit -> new Place(Repositories.PATH).touches(edit.path()))) {
            List<Violation> violations = authorities
                    .repositories(system.tip().getRootNode().dataAfter())
                    .violations(target -> write.model(target, targets));
            if (!violations.isEmpty()) {
                throw new MistakesException(
                        List.of(new Mistake(0, TargetId.SYSTEM, new Failure.Invalid(TargetId.SYSTEM, violations))));
            }
        }
    }
}
