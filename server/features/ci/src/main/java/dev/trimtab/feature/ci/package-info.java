/** What workflows need of the server to reach other systems: credentials, source repositories and probes. */
@NullMarked
package dev.trimtab.feature.ci;

import org.jspecify.annotations.NullMarked;
