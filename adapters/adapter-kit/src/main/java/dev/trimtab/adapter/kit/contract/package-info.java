/** The test that every adapter has to pass: it destroys nothing by accident. It needs no test library. */
@NullMarked
package dev.trimtab.adapter.kit.contract;

import org.jspecify.annotations.NullMarked;
