/** Changes of the data key and of the key file. See ADR 128. */
@NullMarked
package dev.trimtab.store.keys;

import org.jspecify.annotations.NullMarked;
