/** The routes that only the clients of Aether's ROC use. */
@NullMarked
package dev.trimtab.feature.roc;

import org.jspecify.annotations.NullMarked;
