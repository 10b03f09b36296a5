package dev.trimtab.access.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A provider that answers through HTTP what a client of OpenID Connect asks first, and signs any token that a test wants. */
public final class TestProvider implements AutoCloseable {
    private final Instant now;
    private final AtomicInteger questions = new AtomicInteger();
    private final AtomicInteger devices = new AtomicInteger();
    private volatile ECKey key = newKey();
    private volatile int tokenStatus = 200;
    private volatile String tokenError = "";
    private volatile Supplier<String> accessTokens = this::token;
    private volatile Supplier<String> idTokens = () -> idToken(claims -> claims);
    private volatile String deviceRequest = "";
    private volatile int userInfoStatus = 200;
    private volatile String userInfo = "{\"sub\": \"4711\"}";
    private volatile BiFunction<String, Boolean, String> clientRefusal = (_, _) -> "";
    private HttpServer server;

    public TestProvider(Instant now) throws IOException {
        this.now = now;
        this.server = listen(0);
    }

    private HttpServer listen(int port) throws IOException {
        HttpServer started = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        started.createContext("/.well-known/openid-configuration", exchange -> {
            questions.incrementAndGet();
            answer(exchange, """
                    {"issuer": "%1$s", "jwks_uri": "%1$s/keys", "subject_types_supported": ["public"],
                     "authorization_endpoint": "%1$s/authorize", "token_endpoint": "%1$s/token",
                     "device_authorization_endpoint": "%1$s/device", "userinfo_endpoint": "%1$s/userinfo",
                     "end_session_endpoint": "%1$s/logout"}""".formatted(issuer()));
        });
        started.createContext("/device", exchange -> {
            devices.incrementAndGet();
            deviceRequest = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            answer(exchange, """
                    {"device_code": "long", "user_code": "short", "verification_uri": "%s/confirm", "expires_in": 600}""".formatted(issuer()));
        });
        started.createContext("/keys", exchange -> answer(exchange, new JWKSet(key.toPublicJWK()).toString()));
        started.createContext("/token", this::answerWithTokens);
        started.createContext("/userinfo", exchange -> {
            boolean hasToken = exchange.getRequestHeaders().containsKey("Authorization");
            answer(exchange, hasToken ? userInfoStatus : 401, userInfo);
        });
        started.createContext("/realms", exchange -> answer(exchange, 404, "{\"error\": \"Realm does not exist\"}"));
        started.start();
        return started;
    }

    private void answerWithTokens(HttpExchange exchange) throws IOException {
        String form = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String refusal = clientRefusal.apply(form, exchange.getRequestHeaders().containsKey("Authorization"));
        if (refusal.isEmpty()) {
            answer(exchange, tokenStatus, tokenStatus == 200 ? tokens() : tokenError);
        } else {
            answer(exchange, 401, "{\"error\": \"invalid_client\", \"error_description\": \"" + refusal + "\"}");
        }
    }

    /** The function gets a request's form and whether it has a secret. It gives the reason of a refusal, or an empty text. */
    void refuseClient(BiFunction<String, Boolean, String> refusal) {
        clientRefusal = refusal;
    }

    void answerUserInfoWith(int status, String body) {
        userInfoStatus = status;
        userInfo = body.replace('\'', '"');
    }

    /** As many groups as Entra ID puts into a token: {@code operator}, and 199 object IDs. */
    public static JWTClaimsSet.Builder manyGroups(JWTClaimsSet.Builder claims) {
        return claims.claim(
                "groups",
                IntStream.range(0, 200)
                        .mapToObj(i -> i == 0 ? "operator" : new UUID(i, i).toString())
                        .toList());
    }

    private String tokens() {
        String idToken = idTokens.get();
        return """
                {"token_type": "Bearer", "refresh_token": "again", "expires_in": 300, "access_token": "%s"%s}""".formatted(accessTokens.get(), idToken.isEmpty() ? "" : ", \"id_token\": \"" + idToken + "\"");
    }

    /** Gives these tokens from now on; an empty ID token is left out. */
    public void issue(String accessToken, String idToken) {
        tokenStatus = 200;
        accessTokens = () -> accessToken;
        idTokens = () -> idToken;
    }

    /** Gives no tokens from now on, but this status and body. */
    public void answerRequestsForTokensWith(int status, String body) {
        tokenStatus = status;
        tokenError = body.replace('\'', '"');
    }

    /** The form with which the last sign-in on another device was begun. */
    String deviceRequest() {
        return deviceRequest;
    }

    /** An ID token of {@code olga} that has only the claims that it must have, and her name and groups. */
    public String idToken(UnaryOperator<JWTClaimsSet.Builder> change) {
        return token(claims -> change.apply(claims.claim("scope", null)));
    }

    private static void answer(HttpExchange exchange, String body) throws IOException {
        answer(exchange, 200, body);
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    public String issuer() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** How often it was asked who it is. */
    int questions() {
        return questions.get();
    }

    /** How many sign-ins on another device it was asked for. */
    public int devices() {
        return devices.get();
    }

    /** Signs with another key from now on, and forgets the present one. */
    void changeKey() {
        key = newKey();
    }

    void goDown() {
        server.stop(0);
    }

    void comeBack() throws IOException {
        server = listen(server.getAddress().getPort());
    }

    private static ECKey newKey() {
        try {
            return new ECKeyGenerator(Curve.P_256)
                    .keyID(UUID.randomUUID().toString())
                    .generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    /** What a token says if a test does not change it. */
    private JWTClaimsSet claims(UnaryOperator<JWTClaimsSet.Builder> change) {
        return change.apply(new JWTClaimsSet.Builder()
                        .issuer(issuer())
                        .audience("trimtab")
                        .subject("4711")
                        .claim("scope", "openid profile")
                        .claim("preferred_username", "olga")
                        .claim("groups", List.of("operator"))
                        .expirationTime(Date.from(now.plusSeconds(300))))
                .build();
    }

    /** A good token of {@code olga}, who is in the group {@code operator}. */
    public String token() {
        return token(claims -> claims);
    }

    public String token(UnaryOperator<JWTClaimsSet.Builder> change) {
        return signed(key, key.getKeyID(), change);
    }

    /** Signed by somebody else, who names the provider's key. */
    public String forged() {
        return signed(newKey(), key.getKeyID(), claims -> claims);
    }

    /** Signed with a key that the provider does not have. */
    public String ofUnknownKey() {
        return signed(newKey(), "unknown", claims -> claims);
    }

    private String signed(ECKey with, String keyId, UnaryOperator<JWTClaimsSet.Builder> change) {
        try {
            var token = new SignedJWT(
                    new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(keyId).build(), claims(change));
            token.sign(new ECDSASigner(with));
            return token.serialize();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The provider's public key taken for a shared secret: what a server accepts that lets a token choose its algorithm. */
    public String signedWithPublicKeyAsSecret() {
        try {
            var token = new SignedJWT(
                    new JWSHeader.Builder(JWSAlgorithm.HS256)
                            .keyID(key.getKeyID())
                            .build(),
                    claims(claims -> claims));
            token.sign(new MACSigner(key.toECPublicKey().getEncoded()));
            return token.serialize();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    public String unsigned() {
        return new PlainJWT(claims(claims -> claims)).serialize();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
