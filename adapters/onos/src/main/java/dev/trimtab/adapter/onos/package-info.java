/** Gives ONOS the slices of the model {@code aether}, and the switches and routes of the model {@code fabric}. */
@NullMarked
package dev.trimtab.adapter.onos;

import org.jspecify.annotations.NullMarked;
