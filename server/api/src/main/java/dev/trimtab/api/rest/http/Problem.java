package dev.trimtab.api.rest.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.contract.Dtos;
import dev.trimtab.contract.Wire;
import dev.trimtab.contract.common.ApiPlaceDto;
import dev.trimtab.contract.common.ApiViolationDto;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Violation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A failure as RFC 9457 writes it.
 *
 * @param type last part of the problem's type URI
 * @param members further members of the body
 * @param retryAfter what the header {@code Retry-After} says
 */
public record Problem(
        int status, String type, String title, String detail, ObjectNode members, Optional<Duration> retryAfter) {
    static final String CONTENT_TYPE = "application/problem+json";
    private static final String TYPES = "https://trimtab.dev/problems/";

    public static Problem of(int status, String type, String title, String detail) {
        return new Problem(status, type, title, detail, Json.object(), Optional.empty());
    }

    public Problem with(String name, String value) {
        members.put(name, value);
        return this;
    }

    public Problem with(String name, long value) {
        members.put(name, value);
        return this;
    }

    public Problem with(String name, List<?> records) {
        members.set(name, Wire.write(records));
        return this;
    }

    Problem retryAfter(Duration wait) {
        return new Problem(status, type, title, detail, members, Optional.of(wait));
    }

    /** The same problem under another status and type, where HTTP has a name of its own for it. */
    public Problem as(int otherStatus, String otherType) {
        return new Problem(otherStatus, otherType, title, detail, members, retryAfter);
    }

    /**
     * The problem as JSON.
     *
     * @param instance the URL of the request
     */
    public ObjectNode body(String instance) {
        ObjectNode body = Json.object()
                .put("type", TYPES + type)
                .put("title", title)
                .put("status", status)
                .put("detail", detail)
                .put("instance", instance);
        return body.setAll(members);
    }

    public static List<ApiPlaceDto> places(List<Failure.FailedPrecondition.Place> places) {
        return Dtos.each(
                places,
                place -> new ApiPlaceDto(place.target().value(), place.path().toString()));
    }

    public static List<ApiViolationDto> violations(List<Violation> violations) {
        return Dtos.each(
                violations,
                one -> new ApiViolationDto(
                        null, null, one.path().toString(), one.rule(), one.value(), one.message(), one.appTag()));
    }
}
