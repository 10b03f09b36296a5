/** Models, their migrations and their OpenAPI documents. */
@NullMarked
package dev.trimtab.app.rest.model;

import org.jspecify.annotations.NullMarked;
