package dev.trimtab.feature.alarms.route;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.connections.HttpClients;
import dev.trimtab.connections.Tls;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.List;

/** Posts what is new as one Adaptive Card to a workflow of Microsoft Teams. Its text runs, unlike text blocks, are not read as Markdown. */
record TeamsReceiver(URI address, String portal, HttpClients clients) implements Receiver {
    @Override
    public void send(List<Notice.Event> events) throws DeliveryException, InterruptedException {
        ObjectNode message = Json.object().put("type", "message");
        ArrayNode body = message.putArray("attachments")
                .addObject()
                .put("contentType", "application/vnd.microsoft.card.adaptive")
                .putNull("contentUrl")
                .putObject("content")
                .put("$schema", "http://adaptivecards.io/schemas/adaptive-card.json")
                .put("type", "AdaptiveCard")
                .put("version", "1.2")
                .putArray("body");
        for (ChatLine line : ChatLine.of(events, portal)) {
            ObjectNode headline = paragraph(body, line.headline()).put("weight", "Bolder");
            if (!line.link().isEmpty()) {
                headline.putObject("selectAction").put("type", "Action.OpenUrl").put("url", line.link());
            }
            if (!line.advice().isEmpty()) {
                paragraph(body, line.advice());
            }
        }
        Receiver.post(clients, HttpRequest.newBuilder(address), message.toString(), Tls.DEFAULT);
    }

    private static ObjectNode paragraph(ArrayNode body, String text) {
        return body.addObject()
                .put("type", "RichTextBlock")
                .putArray("inlines")
                .addObject()
                .put("type", "TextRun")
                .put("text", text);
    }
}
