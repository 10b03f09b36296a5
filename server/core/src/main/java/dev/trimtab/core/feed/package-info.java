/** The present trees of all targets, which readers use without a lock, and the feed of their changes. */
@NullMarked
package dev.trimtab.core.feed;

import org.jspecify.annotations.NullMarked;
