/** The versions of the server and of what comes with it. */
@NullMarked
package dev.trimtab.app.version;

import org.jspecify.annotations.NullMarked;
