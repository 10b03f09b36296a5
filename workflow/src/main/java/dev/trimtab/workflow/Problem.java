package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import org.jspecify.annotations.Nullable;

/**
 * Why a step failed: the language's error, which {@code try} can catch.
 *
 * @param type URI; those of the language begin with {@value #STANDARD}
 * @param status as in HTTP
 * @param title what kind of problem it is; empty for none
 * @param detail what went wrong this time; empty for none
 */
public record Problem(String type, int status, String title, String detail) {
    static final String STANDARD = "https://serverlessworkflow.io/spec/1.0.0/errors/";

    /** The status of a cancellation by a person. */
    public static final int CANCELLED = 499;

    private static final int DETAIL_MAX = 1000;

    public Problem {
        detail = detail.length() > DETAIL_MAX ? detail.substring(0, DETAIL_MAX) : detail;
    }

    /** One of the language's own kinds: configuration, validation, expression, authorization, timeout, communication, runtime. */
    public static Problem standard(String kind, int status, String detail) {
        return new Problem(STANDARD + kind, status, kind, detail);
    }

    public static Problem timeout(String detail) {
        return standard("timeout", 408, detail);
    }

    static Problem expression(String detail) {
        return standard("expression", 400, detail);
    }

    static Problem validation(String detail) {
        return standard("validation", 400, detail);
    }

    /** What expressions see of it. */
    JsonNode json(@Nullable String instance) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("type", type)
                .put("status", status)
                .put("title", title)
                .put("detail", detail)
                .put("instance", instance);
    }

    @Override
    public String toString() {
        return detail.isEmpty() ? title : detail;
    }
}
