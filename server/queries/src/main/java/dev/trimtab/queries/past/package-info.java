/** What targets were like: their configurations at earlier revisions, made by undoing the transactions since then. */
@NullMarked
package dev.trimtab.queries.past;

import org.jspecify.annotations.NullMarked;
