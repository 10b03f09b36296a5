package dev.trimtab.adapter.sdcore;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.http.Answer;
import dev.trimtab.adapter.kit.http.JsonHttp;
import java.net.URI;

/** Reads from a webconsole, and recognises one that cannot be read at all, so that no change waits for it. */
final class CoreReads {
    static final String UNREADABLE =
            "A webconsole in 4G mode, or one from before October 2023, cannot be read, so Trimtab cannot manage it.";

    private CoreReads() {}

    /** In 4G mode the webconsole has no database. Each read then ends in a 500 without a body, while a database that fails is named. */
    static Answer get(JsonHttp http, URI uri) throws BackendException {
        try {
            return http.send("GET", uri, null);
        } catch (BackendUnavailableException e) {
            if (e.reason().strip().endsWith(" answered 500")) {
                throw new BackendRefusedException(uri + " answered 500 without a reason. " + UNREADABLE);
            }
            throw e;
        }
    }
}
