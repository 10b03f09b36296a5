package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.objects.WantedObject;

/** Decides whether a card may take over the document that a database has under its IMSI. */
final class Adoption {
    private Adoption() {}

    /** Answers what the document has. An adoption may change what a group decides, but nothing that is the card's or the device's own. */
    static Subscriber check(SubscriberDocument found, Subscriber wanted) throws BackendRefusedException {
        Subscriber held = found.readOrRefuse();
        requireSameCard(found, wanted);
        if (!(isMasked(wanted) || held.keys().equals(wanted.keys()))
                || !held.amf().equals(wanted.amf())) {
            throw refusal(found, "another OPc, OP or AMF");
        }
        if (!wanted.addresses().containsAll(held.seenAs(wanted).addresses())) {
            throw refusal(found, "a fixed address or network that its device lacks");
        }
        if (held.sessions().size() > wanted.sessions().size()) {
            throw refusal(found, "more sessions than its groups give it");
        }
        return held;
    }

    /** Only the holder of a card knows its K. So a document with that K is this card's, and one with another is not. */
    static void requireSameCard(SubscriberDocument found, Subscriber wanted) throws BackendRefusedException {
        Secrets secrets = wanted.secrets();
        if (secrets != null
                && !isMasked(wanted)
                && !secrets.k().equals(found.secrets().k())) {
            throw refusal(found, "another key");
        }
    }

    /** For a preview. */
    static String line(WantedObject object, JsonNode found) {
        Subscriber wanted = Subscriber.of(object.body());
        Subscriber held = Subscriber.of(found);
        String imsi = object.key().name();
        return wanted.isServedBy(held) && wanted.isSuspended() == held.isSuspended()
                ? "adopt subscriber " + imsi
                : "adopt and change subscriber " + imsi + ", which " + (held.isSuspended() ? "is suspended and " : "")
                        + "has " + held.seenAs(wanted).service();
    }

    private static boolean isMasked(Subscriber wanted) {
        return wanted.secrets() != null && wanted.secrets().k().equals(Secrets.MASK);
    }

    private static BackendRefusedException refusal(SubscriberDocument found, String difference) {
        return new BackendRefusedException(
                "the database has the subscriber %s with %s; 'trimtab import' takes it over as it is"
                        .formatted(found.imsi(), difference));
    }
}
