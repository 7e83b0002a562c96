package dev.example.bookshop;

import jakarta.persistence.EntityManager;
import jakarta.validation.Valid;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DataAccessException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.validation.BindingResult;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.ModelAndView;

/** Ways in which applications use transactions. A book's copies stand for a balance, and its purchases for payouts and fees. */
class TransactionStyles {

    /** A request that reaches {@link #pause} waits while a test holds this advisory lock. */
    static final int PAUSE = 1;

    static final String TENANT = "pg_read_all_settings";

    private final Books books;
    private final JdbcTemplate jdbc;
    private final EntityManager entities;
    private final ApplicationEventPublisher listeners;
    private final TransactionTemplate transaction;
    private final TransactionTemplate separate;
    private final TransactionTemplate serializable;
    private final CyclicBarrier bothHaveRead = new CyclicBarrier(2);

    TransactionStyles(
            Books books,
            JdbcTemplate jdbc,
            EntityManager entities,
            ApplicationEventPublisher listeners,
            PlatformTransactionManager transactions) {
        this.books = books;
        this.jdbc = jdbc;
        this.entities = entities;
        this.listeners = listeners;
        transaction = new TransactionTemplate(transactions);
        separate = new TransactionTemplate(transactions);
        separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        serializable = new TransactionTemplate(transactions);
        serializable.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);
    }

    record Added(Book book) {}

    @TransactionalEventListener
    void saveAgain(Added added) {
        separate.executeWithoutResult(status -> books.save(added.book()));
    }

    private void buy(String isbn, int copies) {
        entities.persist(new Purchase(isbn, copies));
    }

    private void insert(String isbn) {
        jdbc.update("insert into purchase values (?, ?, 1)", UUID.randomUUID(), isbn);
    }

    private void pause() {
        jdbc.execute("select pg_advisory_xact_lock_shared(" + PAUSE + ")");
    }

    @Bean
    Transactions transactionRoutes() {
        return new Transactions();
    }

    @Bean
    Drafts draftRoutes() {
        return new Drafts();
    }

    /** Not static, so that the component scan of other tests skips it. */
    @RestController("transactionRoutes")
    @RequestMapping(path = "/styles/{isbn}", produces = "text/plain")
    class Transactions {

        @PostMapping("/isolation")
        @Transactional(isolation = Isolation.SERIALIZABLE)
        String isolation(@PathVariable String isbn) {
            buy(isbn, 1);
            return jdbc.queryForObject("show transaction_isolation", String.class);
        }

        @PostMapping("/isolation-after-query")
        String isolationAfterQuery(@PathVariable String isbn) {
            books.findById(isbn);
            return serializable.execute(status -> isolation(isbn));
        }

        @PostMapping("/inner-isolation")
        @Transactional
        String innerIsolation(@PathVariable String isbn) {
            books.findById(isbn);
            return serializable.execute(status -> isolation(isbn));
        }

        /** The role can reach no table, and the schema has none. */
        @PostMapping("/tenant")
        @Transactional
        void tenant(@PathVariable String isbn) {
            insert(isbn);
            jdbc.execute("set local search_path = pg_catalog; set local role " + TENANT);
        }

        @PostMapping("/read-only-with-id")
        @Transactional(readOnly = true)
        void readOnlyWithId() {
            jdbc.execute("select pg_current_xact_id()");
        }

        @PostMapping("/rollback-as-sql")
        void rollbackAsSql(@PathVariable String isbn) throws SQLException {
            execute(true, "begin", insertion(isbn), "rollback");
        }

        /** The driver prepares a statement on the server at its fifth use. */
        @PostMapping("/outdated-plan")
        void outdatedPlan(@PathVariable String isbn) throws SQLException {
            String view = "\"" + UUID.fromString(isbn) + "\"";
            inAnotherThread(() -> jdbc.execute("create or replace view " + view + " as select 1 as a"));
            try (Connection connection = jdbc.getDataSource().getConnection();
                    PreparedStatement query = connection.prepareStatement("select * from " + view)) {
                for (int use = 0; use < 6; use++) {
                    query.execute();
                }
                inAnotherThread(() -> jdbc.execute("create or replace view " + view + " as select 1 as a, 2 as b"));
                query.execute();
            }
        }

        private static void inAnotherThread(Runnable work) {
            CompletableFuture.runAsync(work).join();
        }

        /** Two requests both find no earlier payout. */
        @PostMapping("/pay-out")
        @Transactional(isolation = Isolation.SERIALIZABLE)
        void payOut(@PathVariable String isbn) throws Exception {
            boolean covered = jdbc.queryForList("select from purchase where isbn = ?", isbn)
                    .isEmpty();
            bothHaveRead.await(1, TimeUnit.MINUTES);
            if (covered) {
                buy(isbn, 80);
            }
        }

        /** Two requests overlap, and read nothing. */
        @PostMapping("/unrelated")
        @Transactional(isolation = Isolation.SERIALIZABLE)
        void unrelated(@PathVariable String isbn) throws Exception {
            jdbc.execute("select pg_current_xact_id()");
            bothHaveRead.await(1, TimeUnit.MINUTES);
        }

        @PostMapping("/wrong-pin")
        @Transactional
        ResponseEntity<String> wrongPin(@PathVariable String isbn) {
            buy(isbn, 1);
            return ResponseEntity.status(HttpStatus.FORBIDDEN).body("wrong PIN");
        }

        @PostMapping("/decline")
        @Transactional(noRollbackFor = ResponseStatusException.class)
        void decline(@PathVariable String isbn) {
            buy(isbn, 1);
            throw new ResponseStatusException(HttpStatus.PAYMENT_REQUIRED);
        }

        @PostMapping("/import")
        void importThree(@PathVariable String isbn) {
            for (int copies : List.of(1, 0, 1)) {
                try {
                    transaction.executeWithoutResult(status -> buy(isbn, copies));
                } catch (DataAccessException refused) {
                    // The other items are kept.
                }
            }
        }

        @PostMapping("/confirm-separately")
        void confirmSeparately(@PathVariable String isbn) {
            transaction.executeWithoutResult(status -> buy(isbn, 1));
            separate.executeWithoutResult(status -> confirm(isbn));
        }

        @PostMapping("/confirm-in-thread")
        void confirmInThread(@PathVariable String isbn) {
            transaction.executeWithoutResult(status -> buy(isbn, 1));
            inAnotherThread(() -> confirm(isbn));
        }

        private void confirm(String isbn) {
            jdbc.update(
                    "update book set title = 'Confirmed' where isbn in (select isbn from purchase where isbn = ?)",
                    isbn);
        }

        @PostMapping("/add-twice")
        void addTwice(@PathVariable String isbn) {
            transaction.executeWithoutResult(status -> listeners.publishEvent(new Added(addTen(isbn))));
            transaction.executeWithoutResult(status -> addTen(isbn));
        }

        @PostMapping("/add-again-separately")
        void addAgainSeparately(@PathVariable String isbn) {
            transaction.executeWithoutResult(status -> addTen(isbn));
            separate.executeWithoutResult(status -> addTen(isbn));
        }

        private Book addTen(String isbn) {
            Book book = books.findById(isbn).orElseThrow();
            book.copies += 10;
            return book;
        }

        @PostMapping("/fee-then-crash")
        @Transactional
        void feeThenCrash(@PathVariable String isbn) {
            separate.executeWithoutResult(status -> buy(isbn, 1));
            throw new IllegalStateException("after the fee");
        }

        @PostMapping("/batch")
        void batch(@PathVariable String isbn) {
            jdbc.batchUpdate(
                    "insert into purchase values (gen_random_uuid(), ?, 1)",
                    List.of(new Object[] {isbn}, new Object[] {isbn}));
        }

        @PostMapping("/fetch-size")
        String fetchSize() {
            var cursor = new JdbcTemplate(jdbc.getDataSource());
            cursor.setFetchSize(2);
            return cursor.queryForList("select generate_series(1, 5)", Integer.class)
                    .toString();
        }

        @PostMapping("/vacuum")
        void vacuum() {
            jdbc.execute("vacuum book");
        }

        @PostMapping("/buy")
        @Transactional
        void buyOne(@PathVariable String isbn) {
            buy(isbn, 1);
        }

        @PostMapping("/pause/{where}")
        void pauseAt(@PathVariable String isbn, @PathVariable String where) throws SQLException {
            switch (where) {
                case "before-commit" ->
                    transaction.executeWithoutResult(status -> {
                        insert(isbn);
                        pause();
                    });
                case "after-commit" -> transaction.executeWithoutResult(status -> buy(isbn, 1));
                case "between-transactions" -> {
                    transaction.executeWithoutResult(status -> buy(isbn, 1));
                    pause();
                    transaction.executeWithoutResult(status -> buy(isbn, 1));
                }
                case "after-separate" ->
                    transaction.executeWithoutResult(status -> {
                        separate.executeWithoutResult(other -> buy(isbn, 1));
                        pause();
                    });
                case "after-auto-commit" -> insert(isbn);
                case "after-procedure" -> execute(true, "do $$ begin " + insertion(isbn) + "; commit; end $$");
                case "after-implicit-commit" -> commitByTurningAutoCommitOn(isbn);
                case "after-begin-as-sql" -> execute(true, "begin", insertion(isbn), "commit");
                case "after-commit-as-sql" -> execute(false, insertion(isbn), "commit");
                case "after-updatable-row" -> insertRow(isbn);
                case "after-reading" -> {
                    transaction.executeWithoutResult(status -> books.findById(isbn));
                    pause();
                    transaction.executeWithoutResult(status -> buy(isbn, 1));
                }
                default -> throw new IllegalArgumentException(where);
            }
            pause();
        }

        private static String insertion(String isbn) {
            return "insert into purchase values (gen_random_uuid(), '%s', 1)".formatted(UUID.fromString(isbn));
        }

        private void execute(boolean autoCommit, String... statements) throws SQLException {
            try (Connection connection = jdbc.getDataSource().getConnection();
                    Statement sql = connection.createStatement()) {
                connection.setAutoCommit(autoCommit);
                for (String statement : statements) {
                    sql.execute(statement);
                }
            }
        }

        private void commitByTurningAutoCommitOn(String isbn) throws SQLException {
            try (Connection connection = jdbc.getDataSource().getConnection();
                    Statement sql = connection.createStatement()) {
                connection.setAutoCommit(false);
                sql.execute(insertion(isbn));
                connection.getMetaData().getConnection().setAutoCommit(true);
            }
        }

        private void insertRow(String isbn) throws SQLException {
            try (Connection connection = jdbc.getDataSource().getConnection();
                    Statement sql =
                            connection.createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE);
                    ResultSet rows = sql.executeQuery("select id, isbn, copies from purchase where false")) {
                rows.moveToInsertRow();
                rows.updateObject("id", UUID.randomUUID());
                rows.updateString("isbn", isbn);
                rows.updateInt("copies", 1);
                rows.insertRow();
            }
        }
    }

    /** Each route stores something, and shows the form again with its errors. */
    @RestController("draftRoutes")
    @RequestMapping("/styles/{isbn}")
    class Drafts {

        @ModelAttribute
        Book book(@PathVariable String isbn) {
            return books.findById(isbn).orElseThrow();
        }

        @PostMapping("/draft")
        @Transactional
        ModelAndView draft(Book book, BindingResult errors) {
            buy(book.isbn, 1);
            return refuse(errors);
        }

        @PostMapping("/draft-without-transaction")
        ModelAndView draftWithoutTransaction(@Valid Book book, BindingResult errors) {
            insert(book.isbn);
            return refuse(errors);
        }

        @PostMapping("/form-as-draft")
        ModelAndView formAsDraft(Book book, BindingResult errors) {
            books.save(book);
            return refuse(errors);
        }

        private static ModelAndView refuse(BindingResult errors) {
            errors.rejectValue("title", "incomplete", "is only a draft");
            return new ModelAndView("book", "isbn", "draft");
        }
    }
}
