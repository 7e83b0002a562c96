package dev.paysaga.notification.client;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParser;

/**
 * Limits the total size of a response's status line and headers. HttpClient limits only the length and the number of lines, and
 * generous values for both would let one receiver fill the heap.
 */
final class ResponseHeadLimit extends FilterInputStream {

    static final int KIB = 128;
    private static final int BYTES = KIB * 1024;

    /** Trailers follow the body, so exceeding this only closes the connection. */
    private static final int MOST_TRAILERS = 4;

    private int left = BYTES;

    private ResponseHeadLimit(InputStream socket) {
        super(socket);
    }

    static ManagedHttpClientConnectionFactory connections() {
        Http1Config head = Http1Config.custom()
                .setMaxLineLength(BYTES)
                .setMaxHeaderCount(-1)
                .build();
        return ManagedHttpClientConnectionFactory.builder()
                .http1Config(
                        Http1Config.copy(head).setMaxHeaderCount(MOST_TRAILERS).build())
                .responseParserFactory(ignored -> (buffer, socket) ->
                        new DefaultHttpResponseParser(head).parse(buffer, new ResponseHeadLimit(socket)))
                .build();
    }

    /** The only method that HttpClient's buffer calls. */
    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (left <= 0) {
            throw new MessageConstraintException("response headers too large");
        }
        int read = in.read(bytes, offset, Math.min(length, left));
        left -= Math.max(read, 0);
        return read;
    }
}
