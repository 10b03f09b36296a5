package com.example.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.entries.Entries;
import dev.trimtab.adapter.kit.entries.EntryAdapter;
import dev.trimtab.adapter.kit.entries.EntrySystem;
import dev.trimtab.adapter.kit.http.HttpPatience;
import dev.trimtab.adapter.kit.http.JsonHttp;
import dev.trimtab.adapter.kit.http.Login;
import java.net.URI;
import java.util.List;
import java.util.Set;

/** The adapter {@code hosts}. Its system is a name server that has its records at {@code /records/NAME}. */
public final class HostsAdapter implements EntryAdapter {
    @Override
    public String name() {
        return "hosts";
    }

    @Override
    public EntrySystem open(AdapterContext context) {
        if (!context.settings().keySet().equals(Set.of("url"))) {
            throw new IllegalArgumentException("the adapter hosts needs the setting adapters.hosts.url, and no other");
        }
        return new Records(context.settings().get("url"), new JsonHttp(HttpPatience.defaults(), Login.NONE));
    }

    private record Records(String url, JsonHttp http) implements EntrySystem {
        @Override
        public List<Entries> lists() {
            return List.of(Entries.of(
                    "/hosts:host",
                    call -> send("GET", "", null).valueStream().toList(),
                    (call, host) -> send("PATCH", host.path("name").asText(), host),
                    (call, host) -> send("DELETE", host.path("name").asText(), null)));
        }

        private JsonNode send(String method, String name, JsonNode body) throws BackendException {
            URI uri = URI.create(url + "/records/" + name);
            return http.send(method, uri, body).orRefuse(uri.getPath()).json();
        }

        @Override
        public void close() {
            http.close();
        }
    }
}
