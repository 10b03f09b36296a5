package dev.trimtab.access.oidc;

import com.google.common.hash.Hashing;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationSuccessResponse;
import com.nimbusds.oauth2.sdk.device.DeviceCode;
import com.nimbusds.oauth2.sdk.device.DeviceCodeGrant;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import dev.trimtab.access.identity.SignInLimit;
import dev.trimtab.access.identity.SignInThrottle;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs people in through the provider: in this browser with a code (OpenID Connect Core, section 3.1; PKCE, RFC 7636), or on another device
 * (RFC 8628). Thread-safe.
 */
public final class SignIns {
    private static final Logger log = LoggerFactory.getLogger(SignIns.class);
    private static final Duration RETRY = Duration.ofSeconds(5);
    /** Questions of one kind to the provider at one time that anybody can make this server ask. */
    private static final int QUESTIONS_MAX = 8;

    private static final Duration QUESTION_WAIT_MAX = Duration.ofSeconds(2);

    private final ProviderClient client;
    private final ProviderSessions sessions;
    private final SignInSeal seal;
    private final SignInThrottle devices;
    /** Each kind has turns of its own: who asks for one without end keeps nobody from the others. */
    private final SignInLimit codes = new SignInLimit(QUESTIONS_MAX, QUESTION_WAIT_MAX);

    private final SignInLimit deviceBeginnings = new SignInLimit(QUESTIONS_MAX, QUESTION_WAIT_MAX);
    private final SignInLimit deviceEnds = new SignInLimit(QUESTIONS_MAX, QUESTION_WAIT_MAX);

    /**
     * A sign-in that has begun.
     *
     * @param provider where the browser goes next
     * @param kept what the browser has to show when it comes back
     * @param patience how long it may take
     */
    public record Beginning(URI provider, String kept, Duration patience) {}

    /**
     * A sign-in that is finished.
     *
     * @param session proves from now on who they are
     * @param page the page that they wanted
     */
    public record Finished(String session, String page) {
        @Override
        public String toString() {
            return "Finished[..., " + page + "]";
        }
    }

    /**
     * A sign-in with the device flow.
     *
     * @param address the page to open there
     * @param complete the same with the code in it
     * @param code to be typed there
     * @param request what to ask {@link #finishOnOtherDevice} with
     * @param interval at least so long between two questions
     */
    public record Device(URI address, URI complete, String code, String request, Duration interval, Duration lifetime) {
        @Override
        public String toString() {
            return "Device[" + address + "]";
        }
    }

    /**
     * Whether a person has confirmed on the other device.
     *
     * @param session the text of their session; empty if they have not yet
     * @param slowDown whether the provider wants five seconds more between all further polls (RFC 8628, section 3.5)
     */
    public record Poll(Optional<String> session, boolean slowDown) {
        @Override
        public String toString() {
            return "Poll[..., slowDown=" + slowDown + "]";
        }
    }

    SignIns(ProviderClient client, ProviderSessions sessions, SignInSeal seal, InstantSource clock) {
        this.client = client;
        this.sessions = sessions;
        this.seal = seal;
        this.devices = new SignInThrottle(clock);
    }

    /**
     * Begins a sign-in in a browser.
     *
     * @param back where the provider sends the browser
     * @param page which page the person wants
     */
    public Beginning begin(URI back, String page) {
        return begin(BegunSignIn.of(back, page, ""));
    }

    /** Begins a sign-in in a browser, for a command that listens on the browser's machine (RFC 8252, section 7.3). */
    public Beginning beginForCommand(URI back, int port, String challenge) {
        return begin(BegunSignIn.of(back, "http://127.0.0.1:" + port + "/" + challenge, challenge));
    }

    private Beginning begin(BegunSignIn begun) {
        return ask(() -> new Beginning(client.signInPage(begun), seal.close(begun), SignInSeal.PATIENCE));
    }

    /**
     * Returns the address that takes the provider's answer to the command which has begun a sign-in, or empty for a sign-in to the portal.
     * The command gets the provider's code under this server's seal. So its code is valid once, and the server remembers nothing.
     *
     * @param code empty if the provider has refused
     */
    public Optional<URI> handOver(String kept, String state, String code) {
        return returned(kept, state)
                .filter(begun -> !begun.challenge().isEmpty())
                .map(begun -> URI.create(begun.page()
                        + (code.isBlank() ? "?error=refused" : "?code=" + seal.close(begun.withCode(code)))));
    }

    private Optional<BegunSignIn> returned(String kept, String state) {
        return seal.open(kept).filter(begun -> begun.state().getValue().equals(state));
    }

    /**
     * Returns the session for the code of {@link #handOver}.
     *
     * @throws FailureException with {@code Unauthenticated} if the code is used, too old, or of another command
     */
    public String finishForCommand(String code, String verifier) {
        String challenge = Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(Hashing.sha256()
                        .hashString(verifier, StandardCharsets.UTF_8)
                        .asBytes());
        BegunSignIn one = seal.open(code)
                .filter(begun -> !begun.code().isEmpty() && begun.challenge().equals(challenge))
                .orElseThrow(SignIns::notBegun);
        return session(one, one.code());
    }

    private static FailureException notBegun() {
        return new Failure.Unauthenticated("this sign-in was not begun here, or too long ago: try again").asException();
    }

    /**
     * Finishes a sign-in with the code that the provider gave to the browser, and takes only once.
     *
     * @param kept what {@link #begin} gave to this browser
     * @param state what the provider sent back with the code
     * @throws FailureException with {@code Unauthenticated} if it was not begun here, or the provider does not accept the code
     */
    public Finished finish(String kept, String state, String code) {
        BegunSignIn one = returned(kept, state)
                .filter(begun -> begun.challenge().isEmpty())
                .orElseThrow(SignIns::notBegun);
        return new Finished(session(one, code), one.page());
    }

    private String session(BegunSignIn begun, String code) {
        return askInTurn(codes, () -> {
            OIDCTokens tokens = client.tokens(
                    new AuthorizationCodeGrant(new AuthorizationCode(code), begun.back(), begun.verifier()));
            return sessions.begin(tokens, Optional.of(begun.nonce()));
        });
    }

    /**
     * Begins a sign-in on another device.
     *
     * @param from the address of who asks
     * @throws FailureException with {@code Throttled} if too many were begun from there and not confirmed
     */
    public Device beginOnOtherDevice(String from) {
        return askInTurn(deviceBeginnings, () -> {
            devices.begin(from);
            DeviceAuthorizationSuccessResponse answer = client.device();
            URI complete = answer.getVerificationURIComplete();
            return new Device(
                    answer.getVerificationURI(),
                    complete == null ? answer.getVerificationURI() : complete,
                    answer.getUserCode().getValue(),
                    answer.getDeviceCode().getValue(),
                    Duration.ofSeconds(answer.getInterval()),
                    Duration.ofSeconds(answer.getLifetime()));
        });
    }

    /**
     * Asks whether a person has confirmed on the other device.
     *
     * @param from the address of who asks
     * @throws FailureException with {@code Unauthenticated} if they refused, or too much time has passed
     */
    public Poll finishOnOtherDevice(String request, String from) {
        return askInTurn(deviceEnds, () -> {
            try {
                OIDCTokens tokens = client.tokens(new DeviceCodeGrant(new DeviceCode(request)));
                String session = sessions.begin(tokens, Optional.empty());
                devices.succeeded(from);
                return new Poll(Optional.of(session), false);
            } catch (ProviderClient.RefusedException e) {
                return switch (e.code()) {
                    case "authorization_pending" -> new Poll(Optional.empty(), false);
                    case ProviderClient.SLOW_DOWN -> new Poll(Optional.empty(), true);
                    default -> throw e;
                };
            }
        });
    }

    /**
     * Ends a session here.
     *
     * @param back where the provider sends the browser afterwards
     * @return the page that ends it at the provider too; empty if there is none
     */
    public Optional<URI> end(String session, URI back) {
        return sessions.end(session).flatMap(idToken -> ask(() -> client.signOutPage(idToken, back)));
    }

    /** Ends a session that nobody has been given. */
    public void discard(String session) {
        sessions.end(session);
    }

    /** A question to the provider. */
    private interface Question<T> {
        T ask() throws IOException, ProviderClient.RefusedException;
    }

    /** Asks the provider in turns, for what somebody who is not signed in can have asked as often as they like. */
    private static <T> T askInTurn(SignInLimit turns, Question<T> question) {
        return turns.next(() -> ask(question));
    }

    private static <T> T ask(Question<T> question) {
        try {
            return question.ask();
        } catch (IOException e) {
            log.atWarn()
                    .addKeyValue("reason", e.getMessage())
                    .log("a sign-in got no answer from the identity provider");
            throw new Failure.Unavailable("the identity provider", RETRY).asException();
        } catch (ProviderClient.RefusedException e) {
            throw new Failure.Unauthenticated(String.valueOf(e.getMessage())).asException();
        }
    }
}
