/** What the tests of several modules share. */
@NullMarked
package dev.trimtab.testing;

import org.jspecify.annotations.NullMarked;
