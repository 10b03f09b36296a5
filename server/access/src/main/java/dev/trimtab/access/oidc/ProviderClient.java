package dev.trimtab.access.oidc;

import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.SignedJWT;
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
import com.nimbusds.oauth2.sdk.token.AccessToken;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.LogoutRequest;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.UserInfoSuccessResponse;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import dev.trimtab.connections.CredentialFile;
import dev.trimtab.connections.CredentialsException;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The server as a client of the provider: what it asks there in the name of people. Thread-safe. */
final class ProviderClient {
    static final String SLOW_DOWN = "slow_down";

    /** With which providers refuse: RFC 6749 has the first two, and some use the others. */
    private static final Set<Integer> REFUSING = Set.of(400, 401, 403, 428);

    private static final Set<String> TEMPORARY = Set.of("server_error", "temporarily_unavailable");

    /** Entra ID takes a device login for that of a public client, and refuses a secret with this code. */
    private static final String CLIENT_IS_PUBLIC = "AADSTS700025";

    /** An ID token with many groups is too long for a URL. */
    private static final int HINT_CHARACTERS_MAX = 4000;

    private final Provider provider;
    private final ProviderHttp http;
    private final ClientID id;
    private final Optional<ClientAuthentication> secret;
    private final Scope scope;

    /** The provider says no, to a code or a session, or its answer is not accepted here. */
    static final class RefusedException extends Exception {
        private static final long serialVersionUID = 1;

        /** The error code is as RFC 6749 and RFC 8628 write it, such as {@code authorization_pending}. */
        private final String code;

        RefusedException(ErrorObject error) {
            super("the identity provider refuses the sign-in: " + error.getCode()
                    + (error.getDescription() == null ? "" : ": " + error.getDescription()));
            this.code = String.valueOf(error.getCode());
        }

        RefusedException(String reason) {
            super("the server refuses the sign-in: " + reason);
            this.code = "invalid_token";
        }

        RefusedException(Exception cause) {
            super("the server refuses the sign-in for its ID token: " + cause.getMessage(), cause);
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
                .map(page -> idToken.getParsedString().length() <= HINT_CHARACTERS_MAX
                        ? new LogoutRequest(page, idToken, back, null)
                        : new LogoutRequest(page, null, null, id, back, null, null))
                .map(LogoutRequest::toURI);
    }

    /** Tokens for what a person has been given: a code, or an earlier token. */
    OIDCTokens tokens(AuthorizationGrant grant) throws IOException, RefusedException {
        URI endpoint = provider.metadata().getTokenEndpointURI();
        if (secret.isPresent()) {
            try {
                return tokens(new TokenRequest.Builder(endpoint, secret.get(), grant).build());
            } catch (RefusedException e) {
                if (!String.valueOf(e.getMessage()).contains(CLIENT_IS_PUBLIC)) {
                    throw e;
                }
            }
        }
        return tokens(new TokenRequest.Builder(endpoint, id, grant).build());
    }

    private OIDCTokens tokens(TokenRequest request) throws IOException, RefusedException {
        try {
            return OIDCTokenResponse.parse(send(request.toHTTPRequest())).getOIDCTokens();
        } catch (ParseException e) {
            throw new IOException("the provider's answer is not one: " + e.getMessage(), e);
        }
    }

    /**
     * The claims at UserInfo; none if the provider has no such endpoint. Source: OpenID Connect Core, section 5.3.
     *
     * @param isForThisServer whether this server is the token's audience. Then UserInfo need not take it, and Entra ID's does not
     */
    Map<String, Object> userInfo(AccessToken token, String subject, boolean isForThisServer)
            throws IOException, RefusedException {
        URI endpoint = provider.metadata().getUserInfoEndpointURI();
        if (endpoint == null) {
            return Map.of();
        }
        HTTPResponse answer = http.send(new UserInfoRequest(endpoint, token).toHTTPRequest());
        if (REFUSING.contains(answer.getStatusCode())) {
            if (isForThisServer) {
                return Map.of();
            }
            throw new RefusedException("the tokens have no claim that setting oidc-groups-claim names, and UserInfo"
                    + " answers with status " + answer.getStatusCode());
        }
        Map<String, Object> claims = userClaims(answer);
        if (!subject.equals(claims.get("sub"))) {
            throw new RefusedException("the claim sub at UserInfo is not that of the ID token");
        }
        return claims;
    }

    /** A signed answer is trusted as a plain one is: for the connection that it came on. */
    private static Map<String, Object> userClaims(HTTPResponse answer) throws IOException {
        try {
            UserInfoSuccessResponse info = UserInfoSuccessResponse.parse(answer);
            return info.getUserInfo() != null
                    ? info.getUserInfo().toJSONObject()
                    : SignedJWT.parse(answer.getBody()).getJWTClaimsSet().toJSONObject();
        } catch (ParseException | java.text.ParseException e) {
            throw new IOException("UserInfo answers with status " + answer.getStatusCode() + ", and without claims", e);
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
