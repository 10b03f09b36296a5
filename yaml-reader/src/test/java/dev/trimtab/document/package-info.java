@NullMarked
package dev.trimtab.document;

import org.jspecify.annotations.NullMarked;
