package dev.paysaga.account.settlement.imports;

import dev.paysaga.saga.web.FieldError;
import dev.paysaga.saga.web.InvalidRequest;
import dev.paysaga.statements.StatementFiles;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import org.apache.tomcat.util.http.fileupload.FileItemIterator;
import org.apache.tomcat.util.http.fileupload.FileItemStream;
import org.apache.tomcat.util.http.fileupload.FileUpload;
import org.apache.tomcat.util.http.fileupload.InvalidFileNameException;
import org.apache.tomcat.util.http.fileupload.servlet.ServletRequestContext;
import org.springframework.http.MediaType;
import org.springframework.util.StringUtils;

/** The body of an import: a file, or a multipart form of files. The servlet API would store all parts first, past the body limit. */
record Upload(InputStream body, HttpServletRequest request) {

    private static final int MAX_PART_HEADER_BYTES = 4096;

    interface Receiving<T> {
        T get() throws IOException;
    }

    void addTo(StatementFiles files, Spool spool) throws IOException {
        if (StringUtils.startsWithIgnoreCase(request.getContentType(), MediaType.MULTIPART_FORM_DATA_VALUE)) {
            addParts(files, spool);
        } else {
            files.add("", spool.store(body));
        }
    }

    private void addParts(StatementFiles files, Spool spool) throws IOException {
        var form = new FileUpload();
        form.setPartHeaderSizeMax(MAX_PART_HEADER_BYTES);
        FileItemIterator parts = receive(() -> form.getItemIterator(new ServletRequestContext(request)));
        while (receive(parts::hasNext)) {
            FileItemStream part = receive(parts::next);
            // A dryRun that was sent as a field must not import the files.
            if (part.isFormField()) {
                throw new InvalidRequest("body", "must contain only files; put other values in the query");
            }
            files.add(receive(part::getName), spool.store(receive(part::openStream)));
        }
        // The parser takes a connection that breaks right after a boundary for the end of the form.
        discardRest();
    }

    /** Fails if the body is incomplete. Without it, a client that is still sending would not get a refusal. */
    void discardRest() {
        receive(() -> body.transferTo(OutputStream.nullOutputStream()));
    }

    static <T> T receive(Receiving<T> step) {
        try {
            return step.get();
        } catch (IOException | InvalidFileNameException e) {
            throw new InvalidRequest(List.of(new FieldError("body", "could not be read to its end")), e);
        }
    }
}
