package dev.paysaga.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;

/**
 * The answer of a service.
 *
 * @param headers by name, in any case
 * @param body JSON; a missing node if there is no body
 */
public record Answer(int status, Map<String, List<String>> headers, JsonNode body) {

    static Answer of(HttpResponse<String> response) {
        return new Answer(response.statusCode(), response.headers().map(), Services.json(response.body()));
    }

    /** Status 2xx. */
    public boolean ok() {
        return status / 100 == 2;
    }

    /** The text of a member of the body; empty if it has none. */
    public String text(String member) {
        return body.path(member).asText("");
    }

    /** The number of a member of the body; 0 if it has none. */
    public long number(String member) {
        return body.path(member).asLong();
    }

    /** The last part of the problem's type, such as {@code out-of-stock}; empty if it is no problem. */
    public String problem() {
        return text("type").replaceFirst("^urn:paysaga:problem:", "");
    }

    @Override
    public String toString() {
        return status + " " + body;
    }
}
