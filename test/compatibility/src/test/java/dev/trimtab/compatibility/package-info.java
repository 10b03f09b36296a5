/** Checks that the stored data and the interfaces of earlier releases keep working. See docs/how-to/upgrade.md. */
@NullMarked
package dev.trimtab.compatibility;

import org.jspecify.annotations.NullMarked;
