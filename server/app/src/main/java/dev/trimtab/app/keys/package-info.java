/** Shows and changes the keys of the server. See ADR 128. */
@NullMarked
package dev.trimtab.app.keys;

import org.jspecify.annotations.NullMarked;
