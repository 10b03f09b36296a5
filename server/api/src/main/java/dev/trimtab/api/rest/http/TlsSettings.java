package dev.trimtab.api.rest.http;

import java.nio.file.Path;

/** PEM files: the certificate chain and its key. */
public record TlsSettings(Path certificate, Path key) {}
