package dev.paysaga.sandbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** URL-encoded parameters. Reading one removes it, so that those left over can be refused. */
final class Form {
    private final Map<String, String> values = new TreeMap<>();

    Form(String encoded) {
        try {
            for (String pair : encoded.split("&")) {
                if (!pair.isEmpty()) {
                    String[] parts = pair.split("=", 2);
                    String name = URLDecoder.decode(parts[0], UTF_8).replace("[]", "[" + values.size() + "]");
                    values.put(name, parts.length == 1 ? "" : URLDecoder.decode(parts[1], UTF_8));
                }
            }
        } catch (IllegalArgumentException e) {
            throw new ApiError(400, null, "The parameters are not URL-encoded.");
        }
    }

    /** Equal for equal parameters in any order. */
    String fingerprint(String route) {
        return UUID.nameUUIDFromBytes((route + Json.write(values)).getBytes(UTF_8))
                .toString();
    }

    boolean has(String name) {
        return values.containsKey(name);
    }

    @Nullable
    String optional(String name) {
        return values.remove(name);
    }

    String required(String name) {
        String value = optional(name);
        if (value == null || value.isEmpty()) {
            throw new ApiError(400, "parameter_missing", "Missing parameter: " + name);
        }
        return value;
    }

    void expect(String name, String only) {
        if (!required(name).equals(only)) {
            throw new ApiError(400, null, "The sandbox supports only " + name + "=" + only);
        }
    }

    @Nullable
    Long optionalNumber(String name) {
        return has(name) ? number(name) : null;
    }

    long number(String name) {
        String text = required(name);
        if (!text.matches("[0-9]{1,18}")) {
            throw new ApiError(400, "parameter_invalid_integer", name + " must be a whole number.");
        }
        return Long.parseLong(text);
    }

    /** The parameters {@code name[key]}, by key. */
    Map<String, String> map(String name) {
        var found = new HashMap<String, String>();
        for (String key : List.copyOf(values.keySet())) {
            if (key.startsWith(name + "[") && key.endsWith("]")) {
                found.put(key.substring(name.length() + 1, key.length() - 1).intern(), required(key));
            }
        }
        return Map.copyOf(found);
    }

    void refuseOthers() {
        if (!values.isEmpty()) {
            throw new ApiError(400, "parameter_unknown", "Unknown parameters: " + String.join(", ", values.keySet()));
        }
    }
}
