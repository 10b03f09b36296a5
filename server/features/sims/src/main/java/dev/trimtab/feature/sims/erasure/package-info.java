/** Erases secrets from everything that the server keeps of the past. */
@NullMarked
package dev.trimtab.feature.sims.erasure;

import org.jspecify.annotations.NullMarked;
