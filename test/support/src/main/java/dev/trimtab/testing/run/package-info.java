/** Runs the tests of one module in one JVM, for {@code ./trimtab test}. */
@NullMarked
package dev.trimtab.testing.run;

import org.jspecify.annotations.NullMarked;
