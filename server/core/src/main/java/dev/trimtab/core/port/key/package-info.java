/** The port for keys that are records of the store. */
@NullMarked
package dev.trimtab.core.port.key;

import org.jspecify.annotations.NullMarked;
