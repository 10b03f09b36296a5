/** The resources below {@code /api/v1/services}. */
@NullMarked
package dev.trimtab.feature.services.rest;

import org.jspecify.annotations.NullMarked;
