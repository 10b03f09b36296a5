/** Installs the machines of the model {@code provisioning} on request, once. See ADR 142. */
@NullMarked
package dev.trimtab.feature.machines;

import org.jspecify.annotations.NullMarked;
