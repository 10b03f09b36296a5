/** What a restore holds and pauses. */
@NullMarked
package dev.trimtab.api.restore;

import org.jspecify.annotations.NullMarked;
