/** The alarm list: its entries, how sources change them, and where they are stored and shown. */
@NullMarked
package dev.trimtab.feature.alarms.list;

import org.jspecify.annotations.NullMarked;
