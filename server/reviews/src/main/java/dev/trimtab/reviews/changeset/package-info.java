/**
 * Drafts: what somebody is going to change, kept on the server until it is committed as one transaction or discarded.
 *
 * <p>A change set belongs to one principal and does not exist for others. It is a record of the store, no transaction and no part of any
 * configuration, and may be invalid for as long as its owner likes. See ADR 0020.
 */
@NullMarked
package dev.trimtab.reviews.changeset;

import org.jspecify.annotations.NullMarked;
