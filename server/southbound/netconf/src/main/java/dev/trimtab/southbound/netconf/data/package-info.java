/** A model's data in XML: filters, replies, and the edits between two trees. Pure. Source: RFC 7950, and ADR 109. */
@NullMarked
package dev.trimtab.southbound.netconf.data;

import org.jspecify.annotations.NullMarked;
