package dev.trimtab.connections;

/** Credentials cannot be used. The message names the file. It never quotes the content, and there is no cause that could. */
public final class CredentialsException extends IllegalArgumentException {
    public CredentialsException(String message) {
        super(message);
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
