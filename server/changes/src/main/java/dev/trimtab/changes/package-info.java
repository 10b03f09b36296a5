/**
 * The way of a change, below both edges and above the core and delivery. Every way in decodes its request into a {@link
 * dev.trimtab.changes.Change}, calls {@link dev.trimtab.changes.ChangeService#make}, and encodes the {@link dev.trimtab.changes.Answer}. Begin
 * with that service. Source: ADR 238.
 */
@NullMarked
package dev.trimtab.changes;

import org.jspecify.annotations.NullMarked;
