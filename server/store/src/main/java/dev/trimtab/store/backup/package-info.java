/** Takes backups, on request and by schedule. */
@NullMarked
package dev.trimtab.store.backup;

import org.jspecify.annotations.NullMarked;
