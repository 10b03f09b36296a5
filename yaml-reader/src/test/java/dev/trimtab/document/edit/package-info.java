@NullMarked
package dev.trimtab.document.edit;

import org.jspecify.annotations.NullMarked;
