/** Services: models whose instances configure other targets through a template. See ADR 110. */
@NullMarked
package dev.trimtab.feature.services;

import org.jspecify.annotations.NullMarked;
