/** XML without a schema: a bounded reader, and a writer in which text stays text. */
@NullMarked
package dev.trimtab.southbound.netconf.xml;

import org.jspecify.annotations.NullMarked;
