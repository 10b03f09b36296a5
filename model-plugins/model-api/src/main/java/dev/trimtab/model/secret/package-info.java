/** Recognises passwords, keys and tokens that nobody has marked. The server, the adapters and the models' code all ask here. See ADR 237. */
@NullMarked
package dev.trimtab.model.secret;

import org.jspecify.annotations.NullMarked;
