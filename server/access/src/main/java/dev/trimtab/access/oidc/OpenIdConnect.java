package dev.trimtab.access.oidc;

import dev.trimtab.access.identity.CredentialVerifier;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.connections.proxy.OutboundProxy;
import dev.trimtab.core.log.RecordStore;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;

/**
 * The identity provider that the settings name, as the rest of the server uses it.
 *
 * @param verifiers know its access tokens, and the sessions of those who signed in through it
 */
public record OpenIdConnect(SignIns signIns, List<CredentialVerifier> verifiers) {
    public OpenIdConnect {
        verifiers = List.copyOf(verifiers);
    }

    /** The provider, before there is a store for its sessions. */
    @FunctionalInterface
    public interface Connected {
        OpenIdConnect on(RecordStore store);
    }

    /**
     * Asks the provider who it is. If it does not answer, it is asked again when somebody signs in.
     *
     * @throws IllegalStateException in one sentence, if a setting is wrong
     */
    public static Connected connect(OidcSettings settings, OutboundProxy proxy, InstantSource clock) {
        try {
            var http = new ProviderHttp(settings.tls(), proxy);
            var provider = new Provider(settings.issuer(), http, clock);
            provider.introduce();
            var tokens = new ProviderTokens(settings, provider, clock);
            var client = new ProviderClient(settings, provider, http);
            return store -> {
                var seal = SignInSeal.of(store, clock);
                var sessions = new ProviderSessions(client, tokens, new SessionRecords(store, clock), seal, clock);
                var signIns = new SignIns(client, sessions, seal, clock);
                return new OpenIdConnect(signIns, List.of(sessions, tokens));
            };
        } catch (IOException | CredentialsException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }
}
