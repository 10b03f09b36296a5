package dev.trimtab.api.rest.http;

import java.io.IOException;

/** The client has closed the connection while its answer was sent; nobody is left to be told. */
public final class ClientLeftException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ClientLeftException(IOException cause) {
        super("the client has left before the end of its answer", cause);
    }
}
