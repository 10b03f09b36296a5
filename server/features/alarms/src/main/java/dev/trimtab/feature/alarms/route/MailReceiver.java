package dev.trimtab.feature.alarms.route;

import com.google.common.base.Throwables;
import dev.trimtab.connections.Login;
import dev.trimtab.core.port.alarm.Finding;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.net.ConnectException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends what is new as one mail in plain text.
 *
 * @param settings the route's container {@code mail}
 */
record MailReceiver(URI address, Route.Mail settings, Login login, String portal) implements Receiver {
    private static final int SUBJECT_MAX = 150;
    private static final int TOLD_MAX = 100;

    /** A flood is one mail, which names the first ones. */
    @Override
    public int eventsMax() {
        return 10_000;
    }

    @Override
    public void send(List<Notice.Event> events) throws DeliveryException {
        try {
            var mail = new MimeMessage(Session.getInstance(properties()));
            mail.setFrom(new InternetAddress(settings.from(), true));
            for (String to : settings.to()) {
                mail.addRecipient(Message.RecipientType.TO, new InternetAddress(to, true));
            }
            String more = events.size() == 1 ? "" : " (and " + (events.size() - 1) + " more)";
            mail.setSubject("[Trimtab] " + Finding.printable(headline(events.getFirst()), SUBJECT_MAX) + more, "UTF-8");
            mail.setHeader("Auto-Submitted", "auto-generated");
            mail.setText(text(events), "UTF-8");
            if (login.isPassword()) {
                Transport.send(mail, login.username(), login.secret());
            } else {
                Transport.send(mail);
            }
        } catch (MessagingException e) {
            Throwable cause = Throwables.getRootCause(e);
            throw new DeliveryException(address.getAuthority()
                    + (cause instanceof ConnectException
                            ? " takes no connections"
                            : " does not take the mail: "
                                    + String.valueOf(cause.getMessage()).strip()));
        }
    }

    private Properties properties() {
        String security = settings.security();
        var properties = new Properties();
        properties.put("mail.from", settings.from()); // or the Message-ID names the server's user and host
        Map<String, Object> smtp = Map.of(
                "host", address.getHost(),
                "port", address.getPort(),
                "connectiontimeout", TIMEOUT.toMillis(),
                "timeout", TIMEOUT.toMillis(),
                "writetimeout", TIMEOUT.toMillis(),
                "ssl.enable", security.equals("tls"),
                "starttls.enable", security.equals("starttls"),
                "starttls.required", security.equals("starttls"),
                "ssl.checkserveridentity", true,
                "socketFactory.fallback", false);
        smtp.forEach((name, value) -> properties.put("mail.smtp." + name, value.toString()));
        login.tls()
                .ownContext()
                .ifPresent(tls -> properties.put("mail.smtp.ssl.socketFactory", tls.getSocketFactory()));
        return properties;
    }

    private static String headline(Notice.Event event) {
        Notice notice = event.notice();
        boolean isRaised = notice.subject().equals(Notice.ALARM) && !event.isEnd();
        return (isRaised
                        ? notice.severity()
                        : event.type().replace("alarm.", "").replace('.', ' ')) + ": " + notice.text();
    }

    private String text(List<Notice.Event> events) {
        String told = events.stream().limit(TOLD_MAX).map(this::paragraph).collect(Collectors.joining("\n"));
        return events.size() > TOLD_MAX
                ? told + "\n" + (events.size() - TOLD_MAX) + " more are in the portal.\n"
                : told;
    }

    private String paragraph(Notice.Event event) {
        Notice notice = event.notice();
        Stream<String> details = Stream.of(
                notice.resource(),
                "since " + notice.since(),
                event.isEnd() ? "" : notice.advice(),
                notice.link(portal));
        return headline(event) + "\n"
                + details.filter(line -> !line.isEmpty())
                        .map(line -> "  " + line + "\n")
                        .collect(Collectors.joining());
    }
}
