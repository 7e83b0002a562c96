package dev.paysaga.notification.client;

import dev.paysaga.notification.domain.WebhookText;
import dev.paysaga.notification.domain.WebhookType;
import jakarta.mail.SendFailedException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.mail.MailException;
import org.springframework.mail.MailSendException;
import org.springframework.mail.MailSender;
import org.springframework.mail.SimpleMailMessage;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends webhooks to {@code mailto:} addresses, as plain text. */
public final class MailChannel {

    /** Replies to RCPT TO that are about the mailbox (RFC 5321, 4.2.2). Others, such as 530, are about our settings. */
    private static final Pattern ADDRESS_REFUSED = Pattern.compile("55[0-3]");

    private static final Logger log = LoggerFactory.getLogger(MailChannel.class);

    private final MailSender sender;
    private final String from;

    public MailChannel(MailSender sender, String from) {
        this.sender = sender;
        this.from = from;
    }

    WebhookResponse send(WebhookRequest webhook) {
        long begin = System.nanoTime();
        JsonNode body = JsonMapper.shared().readTree(webhook.body());
        var text = new WebhookText(
                WebhookType.of(body.path("type").asString()).orElseThrow(),
                JsonMapper.shared().readerForMapOf(Object.class).readValue(body.path("data")));
        var message = new SimpleMailMessage();
        message.setFrom(from);
        message.setTo(webhook.url().getSchemeSpecificPart());
        message.setSubject("Paysaga: " + text.summary());
        message.setText(text.summary() + ".\n\n" + text.details() + "Time: "
                + body.path("timestamp").asString("") + "\n\nwebhook-id: " + webhook.id() + "\n");
        String problem = null;
        try {
            sender.send(message);
        } catch (MailException e) {
            log.warn(
                    "Could not send webhook {} as an e-mail: {}",
                    webhook.id(),
                    e.getMostSpecificCause().toString().replaceAll("\\s+", " "));
            problem = problem(e);
        }
        int took = (int) TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin);
        return new WebhookResponse(problem == null ? 250 : null, null, problem, false, null, took);
    }

    /** Without the server's own text, which can name internal hosts. */
    private static String problem(MailException failure) {
        if (failure instanceof MailSendException send) {
            for (Exception cause : send.getMessageExceptions()) {
                // Jakarta Mail reports refused recipients with this very class, and other commands with subclasses.
                if (cause.getClass() == SendFailedException.class
                        && cause.getCause() instanceof SendFailedException reply) {
                    Matcher code = ADDRESS_REFUSED.matcher(String.valueOf(reply.getMessage()));
                    if (code.lookingAt()) {
                        return "the mail server refused the address (" + code.group() + ")";
                    }
                }
            }
        }
        return "the mail server did not take the message";
    }
}
