package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Sets;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.http.Answer;
import dev.trimtab.adapter.kit.http.JsonHttp;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import java.net.URI;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Ends the sessions of subscribers who lose their service, at the AMF. The object lists who is admitted at a site, and who is barred; the
 * AMF is told only of those who leave the first list or join the second. So what is still to be ended survives a restart. Thread-safe. Source: ADR 83.
 */
final class Registrations {
    static final String ENDPOINT = "trimtab-aether:amf-endpoint";

    private static final String BARRED = "barred";

    private final JsonHttp http;
    private final CoreObjects objects;

    Registrations(JsonHttp http, CoreObjects objects) {
        this.http = http;
        this.objects = objects;
    }

    static ObjectNode body(URI core, Set<String> imsis, Set<String> barred) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("core", core.toString());
        imsis.forEach(body.putArray("imsis")::add);
        barred.forEach(imsi -> body.withArrayProperty(BARRED).add(imsi));
        return body;
    }

    /** @param now a missing node if the object is deleted */
    void put(ObjectKey key, JsonNode now) throws BackendException {
        JsonNode before =
                objects.accepted(key.endpoint(), key.kind()).getOrDefault(key.name(), MissingNode.getInstance());
        Set<String> left = Bodies.imsis(before);
        left.addAll(Sets.difference(barred(now), barred(before)));
        left.removeAll(Bodies.imsis(now));
        if (left.isEmpty()) {
            return;
        }
        // They may have moved to another site, or only the AMF's endpoint was removed.
        objects.all(URI.create(before.path("core").asText(now.path("core").asText())), Kinds.DEVICE_GROUP, Map.of())
                .values()
                .forEach(group -> left.removeAll(Bodies.imsis(group)));
        for (String imsi : left) {
            purge(URI.create(Kinds.uri(key) + "/imsi-" + imsi));
        }
    }

    private static Set<String> barred(JsonNode body) {
        return body.path(BARRED).valueStream().map(JsonNode::asText).collect(Collectors.toSet());
    }

    /** A failure is never a refusal: that would take the change back, and let the subscriber in again. */
    private void purge(URI context) throws BackendException {
        Answer answer = http.send("DELETE", context, null);
        http.forgetUnanswered(context);
        boolean isNotRegistered =
                answer.status() == 404 && answer.reason().equals("null"); // an unknown path has a text
        if (!answer.isSuccess() && !isNotRegistered) {
            throw new BackendUnavailableException(
                    "a session is not ended yet: " + context + " answered " + answer.status() + ": " + answer.reason()
                            + "; amf-endpoint has to be the AMF's service interface");
        }
    }
}
