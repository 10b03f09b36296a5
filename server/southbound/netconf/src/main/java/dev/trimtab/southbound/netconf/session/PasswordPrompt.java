package dev.trimtab.southbound.netconf.session;

import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.sshd.client.auth.keyboard.UserInteraction;
import org.apache.sshd.client.session.ClientSession;
import org.jspecify.annotations.Nullable;

/** Answers one hidden question of a keyboard-interactive login with the password, whatever its words. Source: RFC 4256. */
final class PasswordPrompt implements UserInteraction {
    private final String password;
    private final AtomicBoolean isAnswered = new AtomicBoolean();

    PasswordPrompt(String password) {
        this.password = password;
    }

    @Override
    public String @Nullable [] interactive(
            ClientSession session, String name, String instruction, String language, String[] prompts, boolean[] echo) {
        return prompts.length == 1 && !echo[0] && !isAnswered.getAndSet(true) ? new String[] {password} : null;
    }

    /** An expired password is not changed. */
    @Override
    public @Nullable String getUpdatedPassword(ClientSession session, String prompt, String language) {
        return null;
    }
}
