package dev.trimtab.api.audit;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.audit.AuditEvent;
import dev.trimtab.core.audit.AuditQuery;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Looks through the files for the newest events that somebody asks for. */
record AuditSearch(AuditQuery query) {
    /** A page may be short, so that nobody waits long for what is rare. */
    private static final int FILES_MAX = 8;

    AuditLog.Page page(List<Path> newestFirst) throws IOException {
        List<JsonNode> found = new ArrayList<>();
        List<Path> files = newestFirst.stream()
                .filter(file -> AuditFiles.first(file) < query.before())
                .toList();
        for (int i = 0; i < files.size(); i++) {
            if (i == FILES_MAX) {
                return new AuditLog.Page(found, OptionalLong.of(AuditFiles.first(files.get(i - 1))));
            }
            if (Files.getLastModifiedTime(files.get(i)).toInstant().isBefore(query.since())) {
                break;
            }
            found.addAll(newest(files.get(i), query.limit() - found.size()));
            if (found.size() == query.limit()) {
                return new AuditLog.Page(
                        found, OptionalLong.of(found.getLast().path("number").asLong()));
            }
        }
        return new AuditLog.Page(found, OptionalLong.empty());
    }

    /** Up to {@code limit} events of a file, the newest first. */
    private List<JsonNode> newest(Path file, int limit) throws IOException {
        Deque<JsonNode> newest = new ArrayDeque<>();
        forEachMatch(file, event -> {
            newest.addFirst(event);
            if (newest.size() > limit) {
                newest.removeLast();
            }
        });
        return List.copyOf(newest);
    }

    void forEachMatch(Path file, Consumer<JsonNode> found) throws IOException {
        // This reader does not fail at bytes that are no text.
        try (var lines =
                new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                AuditLine.event(line).filter(this::matches).ifPresent(found);
            }
        }
    }

    private boolean matches(JsonNode event) {
        Instant time = Instant.parse(event.path("time").asText());
        return event.path("number").asLong() < query.before()
                && !time.isBefore(query.since())
                && time.isBefore(query.until())
                && (query.user().isEmpty()
                        || query.user().equals(event.path("user").asText()))
                && query.action().stream()
                        .allMatch(is ->
                                AuditEvent.word(is).equals(event.path("action").asText()))
                && query.outcome().stream()
                        .allMatch(is ->
                                AuditEvent.word(is).equals(event.path("outcome").asText()))
                && (query.text().isEmpty() || event.path("what").toString().contains(query.text()));
    }
}
