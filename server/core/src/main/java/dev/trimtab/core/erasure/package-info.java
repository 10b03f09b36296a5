/** Erases secrets from everything that the server keeps of the past. */
@NullMarked
package dev.trimtab.core.erasure;

import org.jspecify.annotations.NullMarked;
