/** Group commit: one entry of the log for all commands that wait, while the next entry is built on top of it. Also replays the log. */
@NullMarked
package dev.trimtab.core.commit;

import org.jspecify.annotations.NullMarked;
