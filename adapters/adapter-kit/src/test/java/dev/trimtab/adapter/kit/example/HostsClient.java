package dev.trimtab.adapter.kit.example;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.http.Answer;
import dev.trimtab.adapter.kit.http.HttpPatience;
import dev.trimtab.adapter.kit.http.JsonHttp;
import dev.trimtab.adapter.kit.http.Login;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Speaks to a name server that has its records at {@code /records/NAME}. PATCH creates a record, or changes its fields. */
final class HostsClient implements SystemClient {
    private final JsonHttp http = new JsonHttp(HttpPatience.defaults(), Login.NONE);

    @Override
    public List<ObjectKind> kinds() {
        return List.of(HostsTranslation.RECORD);
    }

    @Override
    public void put(WantedObject object, boolean isKnown) throws BackendException {
        http.send("PATCH", uri(object.key()), object.body())
                .orRefuse(object.key().toString());
    }

    @Override
    public void delete(ObjectKey key) throws BackendException {
        Answer answer = http.send("DELETE", uri(key), null);
        if (answer.status() != 404) {
            answer.orRefuse(key.toString());
        }
    }

    @Override
    public Map<ObjectKey, JsonNode> read(URI server, Collection<ObjectKey> keys) throws BackendException {
        Map<ObjectKey, JsonNode> held = new HashMap<>();
        for (ObjectKey key : keys) {
            Answer answer = http.send("GET", uri(key), null);
            if (answer.status() != 404) {
                held.put(key, answer.orRefuse(key.toString()).json());
            }
        }
        return held;
    }

    private static URI uri(ObjectKey key) {
        return URI.create(key.endpoint() + "/records/" + key.name());
    }

    @Override
    public void close() {
        http.close();
    }
}
