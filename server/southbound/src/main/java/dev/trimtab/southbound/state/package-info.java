/** What backends report, and how it is shown as state. */
@NullMarked
package dev.trimtab.southbound.state;

import org.jspecify.annotations.NullMarked;
