package dev.trimtab.api.rest.http;

import dev.trimtab.instruments.Instruments;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Scope;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;
import java.util.regex.Pattern;

/** Counts, times and traces every request. Its label is the route as it was added, never the path that the client sent. */
public record RequestObserver(Instruments instruments) implements Filter {
    private static final String EDGE = "rest";
    private static final String EVENTS = "/api/v1/events";
    /** Probes, scrapes, files and streams would drown the traces that matter. */
    private static final Pattern UNTRACED = Pattern.compile("/metrics|/api/v1/(health|ready|live|events)|/portal.*");

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        var http = (HttpServletRequest) request;
        long start = System.nanoTime();
        int subscriptions = http.getRequestURI().equals(EVENTS) ? 1 : 0;
        Span span = UNTRACED.matcher(http.getRequestURI()).matches()
                ? Span.getInvalid()
                : instruments.tracing().call(EDGE, http::getHeader);
        instruments.metrics().subscription(EDGE, subscriptions);
        try (Scope _ = span.makeCurrent()) {
            chain.doFilter(request, response);
        } finally {
            String method = Objects.toString(request.getAttribute(ResourceRoutes.ROUTE), "other");
            int status = ((HttpServletResponse) response).getStatus();
            instruments.metrics().subscription(EDGE, -subscriptions);
            instruments.metrics().call(EDGE, method, Integer.toString(status), System.nanoTime() - start);
            span.updateName(method)
                    .setAttribute("http.response.status_code", status)
                    .setStatus(status >= 500 ? StatusCode.ERROR : StatusCode.UNSET)
                    .end();
        }
    }
}
