/** One file with everything that a server keeps: written while it serves, and unpacked into an empty data folder. */
@NullMarked
package dev.trimtab.core.log.backup;

import org.jspecify.annotations.NullMarked;
