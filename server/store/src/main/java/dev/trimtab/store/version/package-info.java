/** The versions of the server and of what comes with it. */
@NullMarked
package dev.trimtab.store.version;

import org.jspecify.annotations.NullMarked;
