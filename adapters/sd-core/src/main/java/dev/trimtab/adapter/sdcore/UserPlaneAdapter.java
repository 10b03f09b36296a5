package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.Adapter;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.http.Authorities;
import dev.trimtab.adapter.kit.http.HttpPatience;
import dev.trimtab.adapter.kit.http.JsonHttp;
import dev.trimtab.adapter.kit.http.Login;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.adapter.kit.objects.ObjectsSettings;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.ModelId;
import java.io.IOException;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The adapter {@code upf}: SD-Core's user planes as a backend of their own. A target's {@code sd-core} then leaves them to it. */
public final class UserPlaneAdapter implements Adapter {
    static final String NAME = "upf";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean serves(ModelId model) {
        return new EmbeddedSdCore().serves(model);
    }

    /** Two enterprises must not set the one meter of a user plane. */
    @Override
    public boolean isShared() {
        return true;
    }

    @Override
    public Backend start(AdapterContext context) throws IOException {
        Map<String, String> settings = context.settings();
        if (!Set.of("authorities", "forget").containsAll(settings.keySet())) {
            throw new IllegalArgumentException("the adapter upf has only the settings authorities and forget");
        }
        CoreOptions options = Arguments.ofSettings(settings).options();
        Authorities authorities = options.authorities().map(Authorities::of).orElse(Authorities.OF_JAVA);
        return new ObjectsBackend(
                new UserPlaneTranslation(),
                new Client(new JsonHttp(
                        HttpPatience.defaults(),
                        Login.NONE,
                        authorities,
                        context.access().proxies())),
                ObjectsSettings.defaults(),
                context,
                options.forgotten());
    }

    private record Client(JsonHttp http) implements SystemClient {
        @Override
        public boolean usesProxies() {
            return true;
        }

        @Override
        public List<ObjectKind> kinds() {
            return List.of(Kinds.USER_PLANE_SLICE);
        }

        @Override
        public void put(WantedObject object, boolean isKnown) throws BackendException {
            http.send("POST", Kinds.uri(object.key()), object.body())
                    .orRefuse(object.key().toString());
        }

        @Override
        public void delete(ObjectKey key) {
            throw new IllegalStateException("a user plane deletes no slices");
        }

        @Override
        public Map<ObjectKey, JsonNode> read(URI endpoint, Collection<ObjectKey> keys) {
            throw new IllegalStateException("a user plane cannot be read");
        }

        @Override
        public Optional<String> unverifiable() {
            return Optional.of("a user plane cannot be asked which slices it has");
        }

        @Override
        public void close() {
            http.close();
        }
    }
}
