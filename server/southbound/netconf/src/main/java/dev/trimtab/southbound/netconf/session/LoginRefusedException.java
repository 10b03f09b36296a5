package dev.trimtab.southbound.netconf.session;

import java.io.IOException;

/** The device does not accept the credentials. To try them again and again could lock the account. */
public final class LoginRefusedException extends IOException {
    private static final long serialVersionUID = 1;

    LoginRefusedException(String message) {
        super(message);
    }
}
