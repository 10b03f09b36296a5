/** Keeps the values of services: restores them after an override, and names the allocated ones. */
@NullMarked
package dev.trimtab.feature.services.override;

import org.jspecify.annotations.NullMarked;
