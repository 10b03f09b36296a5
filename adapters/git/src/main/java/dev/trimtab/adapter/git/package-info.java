/** Files in a Git repository as the objects of an adapter, and the adapter {@code git}. */
@NullMarked
package dev.trimtab.adapter.git;

import org.jspecify.annotations.NullMarked;
