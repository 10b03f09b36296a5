/** The port to work that a restored server goes on with. */
@NullMarked
package dev.trimtab.core.port.resume;

import org.jspecify.annotations.NullMarked;
