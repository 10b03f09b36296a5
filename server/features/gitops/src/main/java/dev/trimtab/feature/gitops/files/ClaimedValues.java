package dev.trimtab.feature.gitops.files;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.claims.Claims;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Adds the values of services to the content of a file, for a writer who may not delete them. */
record ClaimedValues(LiveFiles live) {
    /** The whole configuration of a file, with the output of services. */
    @Nullable JsonNode present(Path top) {
        return new LiveFiles(live.visible(), Claims.NONE).read(top);
    }

    /** Keeps of {@code present} what services claim, and takes the rest from {@code wanted}. */
    @Nullable JsonNode addTo(SchemaNode schema, Path top, @Nullable JsonNode present, @Nullable JsonNode wanted) {
        return new Merge(this::choice, this::withClaimedMembers).of(schema, top, present, null, wanted);
    }

    private Merge.Choice choice(Merge.Place place) {
        Path path = place.path();
        boolean isAnnotation = path.elements().getLast().name().equals(Annotations.NAME);
        boolean stays =
                place.theirs() == null && (isAnnotation ? live.isRenderedOnly(path.parent()) : live.isClaimed(path));
        return stays ? Merge.Choice.DESCEND : Merge.Choice.THEIRS;
    }

    /** The claimed members of a leaf-list keep their positions. */
    private @Nullable JsonNode withClaimedMembers(Merge.Place place) {
        SchemaNode schema = live.root().descendant(place.path()).orElse(null);
        JsonNode present = place.ours();
        if (present == null || schema == null || schema.kind() != SchemaNode.Kind.LEAF_LIST) {
            return place.theirs();
        }
        Set<String> claimed = live.claims()
                .within(place.path())
                .flatMap(claim -> claim.node().value().stream())
                .collect(Collectors.toCollection(HashSet::new));
        if (!claimed.isEmpty() && place.theirs() == null && Merge.isMask(present)) {
            return present;
        }
        List<JsonNode> members = new ArrayList<>();
        Optional.ofNullable(place.theirs()).ifPresent(wanted -> wanted.forEach(members::add));
        members.forEach(member -> claimed.remove(Values.canonical(schema, member)));
        for (int i = 0; i < present.size(); i++) {
            if (claimed.contains(Values.canonical(schema, present.path(i)))) {
                members.add(Math.min(i, members.size()), present.path(i));
            }
        }
        return members.isEmpty() ? null : Values.array(members);
    }
}
