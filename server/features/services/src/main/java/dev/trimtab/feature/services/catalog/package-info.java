/** The services in a configuration of {@code system}, and the targets that each may use. */
@NullMarked
package dev.trimtab.feature.services.catalog;

import org.jspecify.annotations.NullMarked;
