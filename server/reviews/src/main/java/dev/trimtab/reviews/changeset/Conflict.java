package dev.trimtab.reviews.changeset;

import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import org.jspecify.annotations.Nullable;

/**
 * A place that somebody else has changed since a change set began to change it; each value in RFC 7951 JSON, null where there is none.
 *
 * @param before what stood there when the change was added; {@code {}} for a deleted object of which only a part was changed
 * @param now the present value
 * @param mine what the change set would make of it
 */
public record Conflict(
        TargetId target,
        Path path,
        @Nullable String before,
        @Nullable String now,
        @Nullable String mine) {}
