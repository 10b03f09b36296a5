/**
 * The adapter {@code open5gs}: it keeps the subscribers of an Aether enterprise in the MongoDB of Open5GS. Source: ADR 129.
 *
 * <p>{@link dev.trimtab.adapter.open5gs.Open5gsTranslation} makes a {@code Subscriber} of each SIM card. {@code SubscriberDocument} reads
 * one from a document, and {@code SubscriberBatch} writes the difference. {@code SiteImport} goes the other way.
 */
@NullMarked
package dev.trimtab.adapter.open5gs;

import org.jspecify.annotations.NullMarked;
