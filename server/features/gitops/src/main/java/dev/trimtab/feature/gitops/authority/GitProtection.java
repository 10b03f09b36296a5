package dev.trimtab.feature.gitops.authority;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.access.ownership.Overrides;
import dev.trimtab.claims.ClaimChanges;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.candidate.UnreadableWrites;
import dev.trimtab.core.command.BlockedException;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Diversion;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.feature.gitops.files.Layout;
import dev.trimtab.feature.gitops.files.Merge;
import dev.trimtab.feature.gitops.files.Values;
import dev.trimtab.feature.gitops.settings.Repositories;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Refuses writes to what Git owns, or diverts them to a branch. */
public final class GitProtection {
    private static final int PLACES_MAX = 100;

    private final Authorities authorities;

    private final Authorizer authorizer;
    private final BranchPusher pusher;

    /** Pushes a change as a branch. */
    @FunctionalInterface
    public interface BranchPusher {
        /** Gives the name of the branch, or throws a {@link FailureException}. */
        String push(RepositorySettings repository, Command command);
    }

    /** Diverts a change to a branch of the repository. */
    private record ToBranch(
            BranchPusher pusher,
            RepositorySettings repository,
            String what,
            List<Failure.FailedPrecondition.Place> places)
            implements Diversion {
        @Override
        public String describe() {
            return what + ", so the change goes to a new branch of " + repository.url();
        }

        @Override
        public FailureException carryOut(Command command) {
            String branch = "";
            String outcome;
            try {
                branch = pusher.push(repository, command);
                outcome = "it is pushed to the branch " + branch + " of " + repository.url();
            } catch (FailureException e) {
                outcome = "it could not be pushed: " + e.failure().message();
            }
            return new BlockedException(
                    Check.OWNERSHIP,
                    new Failure.FailedPrecondition(what + ", so the change is not made; " + outcome, places),
                    branch);
        }
    }

    public GitProtection(Authorities authorities, Authorizer authorizer, BranchPusher pusher) {
        this.authorities = authorities;

        this.authorizer = authorizer;
        this.pusher = pusher;
    }

    Verdict protect(Write write, Overrides overrides) {
        Repositories repositories = authorities.repositories(write.system());
        if (repositories.all().isEmpty()) {
            return Verdict.ALLOW;
        }
        if (write.source().is(Trait.FROM_FILES)) {
            write.parts()
                    .forEach((target, part) -> ClaimChanges.of(part)
                            .ifPresent(rendered -> new Transfers(
                                            part,
                                            rendered,
                                            authorities.ownership().claims(part.before()))
                                    .requireInFiles(
                                            new Authority(target, repositories, overrides.allowingWrites(target)))));
            return Verdict.ALLOW;
        }
        List<Failure.FailedPrecondition.Place> locked = new ArrayList<>();
        Set<Optional<RepositorySettings>> branchable = new HashSet<>();

        for (TargetId target : write.named()) {
            var authority = new Authority(target, repositories, overrides.allowingWrites(target));
            List<Path> places = authority.repository().isEmpty() ? List.of() : places(write, target, authority);
            places.stream()
                    .distinct() // a wrong guess is a change too, and must look like a right one
                    .filter(authority::isLocked)
                    .limit(PLACES_MAX)
                    .forEach(path -> locked.add(new Failure.FailedPrecondition.Place(target, path)));
            if (!places.isEmpty() || changesFiles(write.parts().get(target))) {
                branchable.add(authority
                        .repository()
                        .filter(one -> one.follow() != null
                                && one.follow().proposes()
                                && places.stream()
                                        .allMatch(path -> authority.at(path).acceptsCommits())));
            }
        }
        return locked.isEmpty()
                ? Verdict.ALLOW
                : refuse(
                        write,
                        locked,
                        repositories,
                        branchable.size() == 1 ? branchable.iterator().next() : Optional.empty());
    }

    /** The output of services is in no file. */
    private static boolean changesFiles(Candidate.@Nullable Part part) {
        return part != null
                && (!part.change().isOnlyRendered() || !transferred(part).isEmpty());
    }

    private static List<Path> transferred(Candidate.Part part) {
        return ClaimChanges.of(part).stream()
                .flatMap(rendered -> rendered.transferred().stream())
                .map(NodeKey::path)
                .toList();
    }

    private Verdict refuse(
            Write write,
            List<Failure.FailedPrecondition.Place> locked,
            Repositories repositories,
            Optional<RepositorySettings> branchOf) {

        Failure.FailedPrecondition.Place first = locked.getFirst();
        RepositorySettings repository = repositories.of(first.target()).orElseThrow();
        String what = "Git owns " + first.path() + " of target " + first.target();
        if (branchOf.isPresent()) {
            return new Verdict.Divert(new ToBranch(pusher, repository, what, locked));
        }
        String file = repository.file(
                first.target(),
                Layout.file(write.model(first.target()).orElseThrow().root(), first.path()));
        boolean proposes = Objects.requireNonNull(repository.follow()).proposes();
        return new Verdict.Deny(new BlockedException(
                Check.OWNERSHIP,
                new Failure.FailedPrecondition(
                        what + ": change " + file + " on the branch " + repository.branch() + " of " + repository.url()
                                + (proposes ? whyNoBranch(write) : ""),
                        locked)));
    }

    private static String whyNoBranch(Write write) {
        return write.parts().values().stream()
                        .allMatch(part -> transferred(part).isEmpty())
                ? ", or send the part that Git owns by itself to have it pushed as a branch"
                : "; it gets no branch, since the repository does not have all that it changes, adopts or detaches";
    }

    /** The topmost changed nodes of each owner. */
    private List<Path> places(Write write, TargetId target, Authority authority) {
        LoadedModel model = write.model(target).orElse(null);
        if (model == null) {
            return List.of();
        }
        List<Path> places = new ArrayList<>(
                UnreadableWrites.of(authorizer, write.candidate().pending(), target, model));
        Candidate.Part part = write.parts().get(target);
        if (part == null) {
            return places;
        }
        places.addAll(transferred(part));
        var merge = new Merge(place -> {
            places.add(place.path());
            return authority.isLocked(place.path()) || !authority.isDivided(place.path())
                    ? Merge.Choice.OURS
                    : Merge.Choice.DESCEND;
        });
        for (Edit edit : part.requestedEdits()) {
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
}
