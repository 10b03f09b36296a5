package dev.trimtab.access.oidc;

import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.Nonce;
import java.net.URI;

/**
 * A sign-in in a browser that waits for the provider.
 *
 * @param back where the provider sends the browser
 * @param page the page that the person wants
 */
record BegunSignIn(URI back, String page, State state, Nonce nonce, CodeVerifier verifier) {
    static BegunSignIn of(URI back, String page) {
        return new BegunSignIn(back, page, new State(), new Nonce(), new CodeVerifier());
    }
}
