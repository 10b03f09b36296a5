/**
 * The kernel. A change passes its packages in this order: {@code command}, {@code transaction}, {@code candidate}, {@code admission},
 * {@code commit}, {@code log}, {@code feed}. Readers use {@code read}.
 */
@NullMarked
package dev.trimtab.core;

import org.jspecify.annotations.NullMarked;
