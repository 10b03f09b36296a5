package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.http.Answer;
import dev.trimtab.adapter.kit.http.JsonHttp;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The webconsole's calls for one subscriber. No word of an answer is passed on: it may have keys. Thread-safe; calls block. */
final class SubscriberApi {

    private static final Pattern STATUS = Pattern.compile(" answered ([0-9]{3}):");

    private final JsonHttp http;

    /** What a core has of a card. */
    record Held(String fingerprint, long sqn) {
        @Override
        public String toString() {
            return "keys";
        }
    }

    SubscriberApi(JsonHttp http) {
        this.http = http;
    }

    static URI uri(URI core, String call) {
        return URI.create(core.toString().replaceFirst("/config$", "") + "/api/" + call);
    }

    /** Empty if the core has no keys for the IMSI. Before 3.0, the webconsole has other names for them. */
    Optional<Held> read(URI core, String imsi) throws BackendException {
        Answer answer = send("GET", core, imsi, null, 404);
        JsonNode keys =
                answer.isSuccess() ? answer.json().path("AuthenticationSubscription") : MissingNode.getInstance();
        String k = keys.path("encPermanentKey")
                .asText(keys.at("/permanentKey/permanentKeyValue").asText());
        if (k.isEmpty() && keys.path("authenticationMethod").asText().isEmpty()) {
            return Optional.empty();
        }
        String opc = keys.path("encOpcKey").asText(keys.at("/opc/opcValue").asText());
        String sqn = keys.at("/sequenceNumber/sqn")
                .asText(keys.path("sequenceNumber").asText());
        sqn = sqn.substring(Math.max(0, sqn.length() - 12)); // as the UDM reads it
        return Optional.of(
                new Held(SimKeys.fingerprint(imsi, k, opc), sqn.matches("[0-9a-fA-F]+") ? Long.parseLong(sqn, 16) : 0));
    }

    /** False if the core lists the subscriber. Keys of one whom it does not list are replaced. */
    boolean post(URI core, String imsi, JsonNode keys) throws BackendException {
        return send("POST", core, imsi, keys, 409).isSuccess();
    }

    /** False if the core does not list the subscriber. */
    boolean put(URI core, String imsi, JsonNode keys) throws BackendException {
        return send("PUT", core, imsi, keys, 404).isSuccess();
    }

    /** The core also takes the IMSI out of its groups. */
    void delete(URI core, String imsi) throws BackendException {
        send("DELETE", core, imsi, null, 404);
    }

    /** @param expected the one status besides success that is no refusal */
    private Answer send(String method, URI core, String imsi, @Nullable JsonNode body, int expected)
            throws BackendException {
        URI uri = uri(core, "subscriber/imsi-" + imsi);
        Answer answer;
        try {
            answer = method.equals("GET") ? CoreReads.get(http, uri) : http.send(method, uri, body);
        } catch (BackendUnavailableException e) {
            throw withoutWords(method + " " + uri, e);
        } finally {
            http.forgetUnanswered(uri);
        }
        if (!answer.isSuccess() && answer.status() != expected) {
            throw new BackendRefusedException(method + " " + uri + " was refused with " + answer.status());
        }
        return answer;
    }

    private static BackendUnavailableException withoutWords(String request, BackendUnavailableException e) {
        Matcher status = STATUS.matcher(e.reason());
        return e.isSilence()
                ? new BackendUnavailableException(request + " does not answer", new IOException("no answer"))
                : new BackendUnavailableException(
                        request + (status.find() ? " answered " + status.group(1) : " failed"));
    }
}
