package dev.trimtab.api.rest.http;

import dev.trimtab.model.Revision;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What {@code If-Match} or {@code If-None-Match} names. Source: RFC 9110, sections 8.8.3 and 13.1.
 *
 * @param isAny whether it is {@code *}
 * @param tags those that can match, with their quotes: a weak tag never does in {@code If-Match}, and counts as strong in the other
 */
public record TagList(boolean isAny, List<String> tags) {
    public static final String IF_MATCH = "If-Match";
    public static final String IF_NONE_MATCH = "If-None-Match";

    private static final Pattern MEMBER = Pattern.compile("\\G[\\s,]*+(W/)?(\"[^\"]*+\")\\s*+(?:,[\\s,]*+|$)");

    /**
     * Reads all lines of a header; empty if the request has none.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Malformed}; a read with a malformed {@code If-None-Match} is answered in full
     */
    public static Optional<TagList> of(Context ctx, String header) {
        if (ctx.header(header) == null) {
            return Optional.empty();
        }
        String text =
                String.join(",", Collections.list(ctx.req().getHeaders(header))).strip();
        if (text.equals("*")) {
            return Optional.of(new TagList(true, List.of()));
        }
        List<String> tags = new ArrayList<>();
        int end = 0;
        for (Matcher member = MEMBER.matcher(text); member.find(); end = member.end()) {
            if (member.group(1) == null || header.equals(IF_NONE_MATCH)) {
                tags.add(member.group(2));
            }
        }
        if (end < text.length() && !(isRead(ctx) && header.equals(IF_NONE_MATCH))) {
            throw Json.malformed(header + " is " + text + ", which is neither * nor a list of entity tags in quotes");
        }
        return Optional.of(new TagList(false, tags));
    }

    private static boolean isRead(Context ctx) {
        return ctx.method().equals(HandlerType.GET) || ctx.method().equals(HandlerType.HEAD);
    }

    /**
     * Evaluates the conditions of a change of a resource that has no entity tag. Only a POST makes one: the other methods find it there, or
     * fail anyway.
     */
    public static void requireNoneFails(Context ctx) {
        if (isRead(ctx)) {
            return;
        }
        refuseTags(ctx);
        if (of(ctx, IF_NONE_MATCH).filter(TagList::isAny).isPresent()
                && !ctx.method().equals(HandlerType.POST)) {
            throw failed("If-None-Match is *, and the request is for something that exists");
        }
    }

    /** Refuses an {@code If-Match} with tags for a resource that has none. */
    public static void refuseTags(Context ctx) {
        if (of(ctx, IF_MATCH).filter(list -> !list.isAny()).isPresent()) {
            throw failed("this resource has no entity tag, so none in If-Match matches");
        }
    }

    public static ProblemException failed(String reason) {
        return ProblemException.ofStatus(412, reason);
    }

    public boolean matches(String tag) {
        return isAny || tags.contains(tag);
    }

    /** What the tags of objects say was configured. */
    public List<Long> objects() {
        return ours().flatMap(tag ->
                        tag instanceof EntityTag.OfObject(long configured) ? Stream.of(configured) : Stream.empty())
                .toList();
    }

    /** The revisions that the other tags name. */
    public List<Revision> revisions() {
        return ours().flatMap(tag ->
                        tag instanceof EntityTag.OfTarget(Revision revision) ? Stream.of(revision) : Stream.empty())
                .toList();
    }

    private Stream<EntityTag> ours() {
        return tags.stream().flatMap(tag -> EntityTag.parse(tag).stream());
    }
}
