package dev.trimtab.access.oidc;

import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.Nonce;
import java.net.URI;

/**
 * A sign-in in a browser that waits for the provider, or for the command that has begun it.
 *
 * @param back where the provider sends the browser
 * @param page the page that the person wants, or the command's address
 * @param challenge the command's PKCE challenge; empty for a sign-in to the portal
 * @param code the provider's authorization code; empty until the browser is sent on to the command
 */
record BegunSignIn(
        URI back, String page, State state, Nonce nonce, CodeVerifier verifier, String challenge, String code) {
    static BegunSignIn of(URI back, String page, String challenge) {
        return new BegunSignIn(back, page, new State(), new Nonce(), new CodeVerifier(), challenge, "");
    }

    BegunSignIn withCode(String given) {
        return new BegunSignIn(back, page, state, nonce, verifier, challenge, given);
    }
}
