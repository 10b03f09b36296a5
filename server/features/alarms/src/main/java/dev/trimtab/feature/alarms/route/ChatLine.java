package dev.trimtab.feature.alarms.route;

import com.google.common.collect.Iterables;
import dev.trimtab.core.port.alarm.Finding;
import java.util.ArrayList;
import java.util.List;

/** One event in a chat message; its advice and link may be empty. The bounds keep a message below the 28 KB that Teams takes. */
record ChatLine(String headline, String advice, String link) {
    private static final int NAMED_MAX = 8;
    private static final int HEADLINE_MAX = 300;
    private static final int ADVICE_MAX = 250;
    private static final int LINK_MAX = 500;

    /** The first events, and a line that counts the others. */
    static List<ChatLine> of(List<Notice.Event> events, String portal) {
        List<ChatLine> lines = new ArrayList<>();
        for (Notice.Event event : Iterables.limit(events, NAMED_MAX)) {
            String link = event.notice().link(portal);
            lines.add(new ChatLine(
                    Finding.printable(event.headline(), HEADLINE_MAX),
                    Finding.printable(event.advice(), ADVICE_MAX),
                    link.length() > LINK_MAX ? "" : link));
        }
        if (events.size() > NAMED_MAX) {
            lines.add(new ChatLine((events.size() - NAMED_MAX) + " more are in the portal.", "", portal));
        }
        return lines;
    }
}
