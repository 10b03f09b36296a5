/** What the adapters of the model {@code provisioning} share. */
@NullMarked
package dev.trimtab.adapter.provisioning;

import org.jspecify.annotations.NullMarked;
