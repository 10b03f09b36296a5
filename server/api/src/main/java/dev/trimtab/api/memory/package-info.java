/** The heap that requests may use while they are read. */
@NullMarked
package dev.trimtab.api.memory;

import org.jspecify.annotations.NullMarked;
