/** The one interface through which a feature adds to the server. */
@NullMarked
package dev.trimtab.api.feature;

import org.jspecify.annotations.NullMarked;
