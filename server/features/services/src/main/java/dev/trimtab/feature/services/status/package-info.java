/** The status of service instances, from the backends that hold their values. */
@NullMarked
package dev.trimtab.feature.services.status;

import org.jspecify.annotations.NullMarked;
