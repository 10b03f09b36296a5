/** Certificates and keys in PEM files. */
@NullMarked
package dev.trimtab.store.tls;

import org.jspecify.annotations.NullMarked;
