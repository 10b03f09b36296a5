package dev.trimtab.api.rest.http;

import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Revision;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Entity tags.
 *
 * <p>That of an object is made of what is in it: {@code "x"}, what was configured there, a minus, and what else the answer tells, such as
 * defaults and state. A condition on a change looks at the first part. A list as a whole, and what is as long as one, has the target's revision
 * instead.
 */
public sealed interface EntityTag {
    Pattern TAG = Pattern.compile("\"(?:x([0-9a-f]{16})|(\\d{1,18}))[^\"]*\"");

    /** The target has not changed. */
    record OfTarget(Revision revision) implements EntityTag {}

    /** What was configured at the place has not changed. */
    record OfObject(long configured) implements EntityTag {}

    /**
     * The tag of an answer.
     *
     * @param place that the URL names
     * @param seen the target with what the answer shows of it
     */
    static String of(
            VisibleTarget target,
            Instance place,
            Fingerprints fingerprints,
            VisibleTarget seen,
            Match match,
            JsonWriter.Options options) {
        if (isObject(place)) {
            OptionalLong configured = fingerprints.of(target, place);
            OptionalLong shown = configured.isEmpty() ? configured : seen.fingerprint(match, options);
            if (shown.isPresent()) {
                return "\"x" + hex(configured.getAsLong()) + "-" + hex(shown.getAsLong()) + end(options);
            }
        }
        return ofTarget(target, options);
    }

    private static boolean isObject(Instance place) {
        return place.schema().kind() != SchemaNode.Kind.ROOT
                && (place.schema().kind() != SchemaNode.Kind.LIST || place.isEntry());
    }

    private static String hex(long number) {
        return HexFormat.of().toHexDigits(number);
    }

    private static String end(JsonWriter.Options options) {
        return options.strict() ? "+yang\"" : "\"";
    }

    /** The target's revision; where state is shown, the time of its last change belongs to it. */
    static String ofTarget(VisibleTarget target, JsonWriter.Options options) {
        var tag = new StringBuilder("\"").append(target.revision());
        TargetView view = target.view();
        Instant changed = view.time();
        if (options.content() != Content.CONFIG
                && changed.isAfter(view.snapshot().time())) {
            tag.append('-').append(ChronoUnit.MICROS.between(Instant.EPOCH, changed));
        }
        return tag.append(end(options)).toString();
    }

    /** What a tag says; empty if it is no tag of this server. */
    static Optional<EntityTag> parse(String tag) {
        Matcher matcher = TAG.matcher(tag);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        return Optional.of(
                matcher.group(1) == null
                        ? new OfTarget(new Revision(Long.parseLong(matcher.group(2))))
                        : new OfObject(HexFormat.fromHexDigitsToLong(matcher.group(1))));
    }
}
