/** A node of a cluster: its address, its settings and its certificates. */
@NullMarked
package dev.trimtab.store.node;

import org.jspecify.annotations.NullMarked;
