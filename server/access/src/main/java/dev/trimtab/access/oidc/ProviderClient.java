package dev.trimtab.access.oidc;

import com.nimbusds.jwt.JWT;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationRequest;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationSuccessResponse;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.LogoutRequest;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import dev.trimtab.connections.CredentialFile;
import dev.trimtab.connections.CredentialsException;
import java.io.IOException;
import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The server as a client of the provider: what it asks there in the name of people. Thread-safe. */
final class ProviderClient {
    static final String SLOW_DOWN = "slow_down";

    /** With which providers refuse: RFC 6749 has the first two, and some use the others. */
    private static final Set<Integer> REFUSING = Set.of(400, 401, 403, 428);

    private static final Set<String> TEMPORARY = Set.of("server_error", "temporarily_unavailable");

    private final Provider provider;
    private final ProviderHttp http;
    private final ClientID id;
    private final Optional<ClientAuthentication> secret;
    private final Scope scope;

    /** The provider says no: to a code, a session that has ended, somebody who has not confirmed yet. */
    static final class RefusedException extends Exception {
        private static final long serialVersionUID = 1;

        /** As RFC 6749 and RFC 8628 write it, such as {@code authorization_pending}. */
        private final String code;

        RefusedException(ErrorObject error) {
            super(error.getCode() + ": " + error.getDescription());
            this.code = String.valueOf(error.getCode());
        }

        RefusedException(String reason) {
            super(reason);
            this.code = "invalid_token";
        }

        RefusedException(Exception cause) {
            super(cause.getMessage(), cause);
            this.code = "invalid_token";
        }

        String code() {
            return code;
        }
    }

    /** @throws CredentialsException if the file with the client's secret cannot be read */
    ProviderClient(OidcSettings settings, Provider provider, ProviderHttp http) {
        this.provider = provider;
        this.http = http;
        this.id = new ClientID(settings.client());
        this.secret = settings.clientSecret().isEmpty()
                ? Optional.empty()
                : Optional.of(new ClientSecretBasic(
                        id,
                        new Secret(CredentialFile.read(settings.clientSecret().get())
                                .text())));
        this.scope = Scope.parse(settings.scopes());
    }

    /** The provider's sign-in page, which redirects to {@code back}. */
    URI signInPage(BegunSignIn begun) throws IOException {
        return new AuthenticationRequest.Builder(new ResponseType("code"), scope, id, begun.back())
                .endpointURI(provider.metadata().getAuthorizationEndpointURI())
                .state(begun.state())
                .nonce(begun.nonce())
                .codeChallenge(begun.verifier(), CodeChallengeMethod.S256)
                .build()
                .toURI();
    }

    /** The provider's sign-out page, which redirects to {@code back}; empty if it has none. */
    Optional<URI> signOutPage(JWT idToken, URI back) throws IOException {
        return Optional.ofNullable(provider.metadata().getEndSessionEndpointURI())
                .map(page -> new LogoutRequest(page, idToken, back, null).toURI());
    }

    /** Tokens for what a person has been given: a code, or an earlier token. */
    OIDCTokens tokens(AuthorizationGrant grant) throws IOException, RefusedException {
        URI endpoint = provider.metadata().getTokenEndpointURI();
        TokenRequest request = secret.isPresent()
                ? new TokenRequest.Builder(endpoint, secret.get(), grant).build()
                : new TokenRequest.Builder(endpoint, id, grant).build();
        try {
            return OIDCTokenResponse.parse(send(request.toHTTPRequest())).getOIDCTokens();
        } catch (ParseException e) {
            throw new IOException("the provider's answer is not one: " + e.getMessage(), e);
        }
    }

    /**
     * The provider's refusal.
     *
     * @throws IOException if the answer is no error of OAuth: then a proxy has answered, or the provider cannot answer now
     */
    private static RefusedException refusal(HTTPResponse answer) throws IOException {
        ErrorObject error = ErrorObject.parse(answer);
        String code = Objects.requireNonNullElse(error.getCode(), "");
        boolean refuses =
                REFUSING.contains(answer.getStatusCode()) && code.matches("[a-z_]+") && !TEMPORARY.contains(code);
        if (!refuses && !code.equals(SLOW_DOWN)) {
            throw new IOException("the provider's address answers with status " + answer.getStatusCode());
        }
        return new RefusedException(error);
    }

    private HTTPResponse send(HTTPRequest request) throws IOException, RefusedException {
        HTTPResponse answer = http.send(request);
        if (answer.getStatusCode() != HTTPResponse.SC_OK) {
            throw refusal(answer);
        }
        return answer;
    }

    /** Begins a sign-in on another device. Source: RFC 8628. */
    DeviceAuthorizationSuccessResponse device() throws IOException, RefusedException {
        URI endpoint = provider.metadata().getDeviceAuthorizationEndpointURI();
        if (endpoint == null) {
            throw new RefusedException(new ErrorObject("unsupported", "the provider has no sign-in on another device"));
        }
        var request = secret.isPresent()
                ? new DeviceAuthorizationRequest.Builder(secret.get())
                        .customParameter("client_id", id.getValue()) // some providers look for it only in the form
                        .endpointURI(endpoint)
                        .scope(scope)
                        .build()
                : new DeviceAuthorizationRequest.Builder(id)
                        .endpointURI(endpoint)
                        .scope(scope)
                        .build();
        try {
            return DeviceAuthorizationSuccessResponse.parse(send(request.toHTTPRequest()));
        } catch (ParseException e) {
            throw new IOException("the provider's answer is not one: " + e.getMessage(), e);
        }
    }
}
