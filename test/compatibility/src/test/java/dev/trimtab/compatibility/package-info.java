/** Checks that the stored data and the interfaces of earlier releases keep working. See docs/contributing/run-the-tests.md. */
@NullMarked
package dev.trimtab.compatibility;

import org.jspecify.annotations.NullMarked;
