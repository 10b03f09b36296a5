/** Drives each backend to the intended configuration, and records its answers. */
@NullMarked
package dev.trimtab.southbound.reconcile;

import org.jspecify.annotations.NullMarked;
