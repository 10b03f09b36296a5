/** What workflows need of the server to reach CI: credentials, and the check of source repositories. */
@NullMarked
package dev.trimtab.app.ci;

import org.jspecify.annotations.NullMarked;
