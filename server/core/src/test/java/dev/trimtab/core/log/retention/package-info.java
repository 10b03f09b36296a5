@NullMarked
package dev.trimtab.core.log.retention;

import org.jspecify.annotations.NullMarked;
