/** The admission chain: who may make which change, beyond rights and the model. {@code authz.Check} declares its order. */
@NullMarked
package dev.trimtab.core.admission;

import org.jspecify.annotations.NullMarked;
