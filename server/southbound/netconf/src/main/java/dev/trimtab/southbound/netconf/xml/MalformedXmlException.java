package dev.trimtab.southbound.netconf.xml;

import java.io.IOException;

/** A message is not well-formed XML. */
public final class MalformedXmlException extends IOException {
    private static final long serialVersionUID = 1;

    MalformedXmlException(String message, Throwable cause) {
        super(message, cause);
    }
}
