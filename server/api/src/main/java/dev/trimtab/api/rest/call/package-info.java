/** The request that the handler of a declared endpoint gets, checked against the declaration. */
@NullMarked
package dev.trimtab.api.rest.call;

import org.jspecify.annotations.NullMarked;
