package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.util.Map;

/** What {@link Translation#state} answered last for a target. Each subscriber asks for it after each change of a system's status. */
record TranslatedState(JsonNode configuration, Map<URI, JsonNode> reports, ObjectNode state) {

    @SuppressWarnings("ReferenceEquality") // neither is replaced unless it has changed
    boolean isOf(JsonNode presentConfiguration, Map<URI, JsonNode> presentReports) {
        return configuration == presentConfiguration
                && reports.keySet().equals(presentReports.keySet())
                && reports.entrySet().stream()
                        .allMatch(report -> report.getValue() == presentReports.get(report.getKey()));
    }
}
