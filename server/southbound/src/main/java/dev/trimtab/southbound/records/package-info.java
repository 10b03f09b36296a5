/** What the server remembers of each backend. Observing and planning read it. */
@NullMarked
package dev.trimtab.southbound.records;

import org.jspecify.annotations.NullMarked;
