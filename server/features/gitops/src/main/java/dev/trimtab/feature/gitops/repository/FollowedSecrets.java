package dev.trimtab.feature.gitops.repository;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Multimaps;
import dev.trimtab.access.ownership.Owner;
import dev.trimtab.adapter.git.Remote;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.feature.gitops.authority.Authority;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.feature.gitops.files.Layout;
import dev.trimtab.feature.gitops.files.ParsedFile;
import dev.trimtab.feature.gitops.files.TargetFiles;
import dev.trimtab.feature.gitops.files.Values;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds secrets that a followed repository could bring back after their erasure. Thread-safe. */
record FollowedSecrets(Services services, RepositorySettings repository, Remote remote) {
    /** Refuses with {@code FailedPrecondition} if the newest followed commit has a secret at one of the places, or cannot be read. */
    void requireNone(TargetSnapshot target, Set<Path> places) {
        SchemaNode root = target.model().root();
        Authority authority = services.authorities().of(target.target());
        try {
            String followed = Position.load(services.store(), repository).commit;
            TargetFiles files = new Checkout(
                            remote,
                            services.keys(),
                            followed.isEmpty() ? remote.fetch().orElse("") : followed)
                    .files(target.target(), root);
            Multimaps.index(places, place -> Layout.file(root, place)).asMap().forEach((name, inFile) -> {
                ParsedFile file = files.read(name);
                inFile.stream()
                        .filter(_ -> file != null)
                        .flatMap(place -> root.descendant(place).stream()
                                .flatMap(schema -> secrets(
                                        schema,
                                        place,
                                        Values.at(root, requireNonNull(file).top(), file.content(), place))))
                        .filter(secret -> !repository.writesBack()
                                || authority.at(secret).owner() != Owner.TRIMTAB) // write-back removes those
                        .findFirst()
                        .ifPresent(secret -> {
                            throw refusal("Git owns " + secret + " of target " + target.target()
                                    + ", and would write it again: remove it from "
                                    + repository.file(target.target(), name) + " on the branch " + repository.branch()
                                    + " of " + repository.url() + ", and erase again when that commit is applied");
                        });
            });
        } catch (BackendException | FileException e) {
            throw refusal("the repository " + repository.name() + " may still have the secrets, and cannot be read: "
                    + e.getMessage());
        }
    }

    private static Stream<Path> secrets(SchemaNode schema, Path path, @Nullable JsonNode value) {
        if (value == null || !schema.hasSecrets()) {
            return Stream.empty();
        }
        if (schema.children().isEmpty()) {
            return Stream.of(path).filter(_ -> !value.asText().equals(Mask.TEXT));
        }
        return (value.isArray() ? value.valueStream() : Stream.of(value))
                .flatMap(JsonNode::propertyStream)
                .flatMap(member -> Stream.ofNullable(schema.child(member.getKey()))
                        .flatMap(child -> secrets(child, path.child(member.getKey()), member.getValue())));
    }

    private static FailureException refusal(String message) {
        return new Failure.FailedPrecondition(message).asException();
    }
}
