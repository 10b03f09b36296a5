/** Models, their migrations and their OpenAPI documents. */
@NullMarked
package dev.trimtab.api.rest.model;

import org.jspecify.annotations.NullMarked;
