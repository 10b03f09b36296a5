/** The encryption of everything that a server keeps on disk, with one key that lies elsewhere. */
@NullMarked
package dev.trimtab.core.log.encryption;

import org.jspecify.annotations.NullMarked;
