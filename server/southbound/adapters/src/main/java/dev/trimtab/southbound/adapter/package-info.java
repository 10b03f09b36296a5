/** Runs adapters inside the server: finds them, starts them for their targets, and gives them storage and access. */
@NullMarked
package dev.trimtab.southbound.adapter;

import org.jspecify.annotations.NullMarked;
