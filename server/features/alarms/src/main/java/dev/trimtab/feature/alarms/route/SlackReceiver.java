package dev.trimtab.feature.alarms.route;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.connections.HttpClients;
import dev.trimtab.connections.Tls;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Posts what is new as one message to an incoming webhook of Slack. */
record SlackReceiver(URI address, String portal, HttpClients clients) implements Receiver {
    @Override
    public void send(List<Notice.Event> events) throws DeliveryException, InterruptedException {
        String text = ChatLine.of(events, portal).stream()
                .map(line -> Stream.of(line.headline(), line.advice(), line.link())
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining("\n")))
                .collect(Collectors.joining("\n\n"));
        // These three begin mentions and links, and texts come from other systems.
        String escaped = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
        ObjectNode body =
                Json.object().put("text", escaped).put("mrkdwn", false).put("unfurl_links", false);
        Receiver.post(clients, HttpRequest.newBuilder(address), body.toString(), Tls.DEFAULT);
    }
}
