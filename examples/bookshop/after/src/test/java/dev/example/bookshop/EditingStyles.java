package dev.example.bookshop;

import dev.paysaga.saga.outbox.EventPublisher;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.Valid;
import org.hibernate.Session;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.validation.BindingResult;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Ways in which controllers treat a form that is bound to a loaded entity. */
class EditingStyles implements WebMvcConfigurer {
    private final Books books;
    private final JdbcTemplate jdbc;
    private final EntityManager entities;
    private final TransactionTemplate transaction;
    private final TransactionTemplate separate;
    private final ApplicationEventPublisher listeners;
    private final EventPublisher events;

    EditingStyles(
            Books books,
            JdbcTemplate jdbc,
            EntityManager entities,
            PlatformTransactionManager transactions,
            ApplicationEventPublisher listeners,
            EventPublisher events) {
        this.books = books;
        this.jdbc = jdbc;
        this.entities = entities;
        this.listeners = listeners;
        this.events = events;
        transaction = new TransactionTemplate(transactions);
        separate = new TransactionTemplate(transactions);
        separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    }

    @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
    void review(Book book) {
        book.setTitle("Reviewed");
    }

    @TransactionalEventListener
    void count(Checkout.BookSold sale) {
        separate.executeWithoutResult(status -> entities.persist(new Purchase(sale.isbn(), sale.copies())));
    }

    @TransactionalEventListener(fallbackExecution = true)
    void store(Purchase purchase) {
        transaction.executeWithoutResult(status -> entities.persist(purchase));
    }

    /** Loads the book before open-in-view begins. */
    @Override
    public void addInterceptors(InterceptorRegistry interceptors) {
        HandlerInterceptor loading = new HandlerInterceptor() {
            @Override
            public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
                loadEarly(request);
                return true;
            }
        };
        interceptors
                .addInterceptor(loading)
                .addPathPatterns("/styles/*/intercepted")
                .order(-1);
    }

    /** Loads the book before the request's transaction begins. */
    @Bean
    @Order(1)
    Filter loadingFilter() {
        return (request, response, chain) -> {
            if (request instanceof HttpServletRequest http
                    && http.getRequestURI().endsWith("/filtered")) {
                loadEarly(http);
            }
            chain.doFilter(request, response);
        };
    }

    private void loadEarly(HttpServletRequest request) {
        String isbn = request.getRequestURI().split("/", -1)[2];
        request.setAttribute("early", books.findById(isbn).orElseThrow());
    }

    @Bean
    Routes routes() {
        return new Routes();
    }

    /** Not static, so that the component scan of other tests skips it. */
    @RestController("routes")
    @RequestMapping(path = "/styles/{isbn}", produces = "text/plain")
    class Routes {
        @ModelAttribute
        Book book(@PathVariable String isbn) {
            return books.findById(isbn).orElseThrow();
        }

        @PostMapping("/save")
        String save(Book book) {
            return "version " + books.save(book).version;
        }

        @PostMapping("/preview")
        String preview(Book book) {
            return book.title;
        }

        @PostMapping("/query")
        String query(Book book) {
            return entities.createQuery("select title from Book where isbn = ?1", String.class)
                    .setParameter(1, book.isbn)
                    .getSingleResult();
        }

        @PostMapping("/load-again")
        String loadAgain(Book book) {
            return entities.find(Book.class, book.isbn).title;
        }

        @PostMapping("/hide-errors")
        String hideErrors(@Valid Book book, BindingResult errors) {
            return errors.hasErrors() ? "" : save(book);
        }

        @PostMapping("/refuse")
        ResponseEntity<String> refuse(Book book) {
            return ResponseEntity.unprocessableContent().body(book.title);
        }

        @PostMapping("/mask")
        void mask(Book book) {
            books.save(book).setTitle("***");
        }

        @PostMapping("/save-twice")
        void saveTwice(Book book) {
            Book saved = books.save(book);
            saved.setTitle("Second");
            books.save(saved);
        }

        @PostMapping("/save-another")
        void saveAnother(Book book) {
            transaction.executeWithoutResult(status -> entities.persist(new Purchase(book.isbn, 1)));
        }

        @PostMapping("/dirty-check")
        @Transactional
        void dirtyCheck(Book book) {
            Book loaded = book(book.isbn);
            books.save(loaded);
            loaded.setTitle("Changed");
        }

        @PostMapping("/read-own-write")
        @Transactional
        String readOwnWrite(Book book) {
            return query(books.save(book));
        }

        @PostMapping("/read-only")
        @Transactional(readOnly = true)
        String readOnly(Book book) {
            return query(book);
        }

        @PostMapping("/supports")
        @Transactional(propagation = Propagation.SUPPORTS)
        String supports(Book book) {
            return query(book);
        }

        @PostMapping("/separate")
        void separate(Book book) {
            books.save(book);
            separate.executeWithoutResult(status -> entities.persist(new Purchase(book.isbn, 1)));
        }

        @PostMapping("/save-separately")
        void saveSeparately(Book book) {
            separate.executeWithoutResult(status -> books.save(book));
        }

        @PostMapping("/change-separately")
        void changeSeparately(Book book) {
            separate.executeWithoutResult(status -> book.setTitle("Separate"));
        }

        @PostMapping("/no-transaction")
        void noTransaction(Book book) {
            entities.merge(book);
        }

        @PostMapping("/violate")
        @Transactional
        void violate(Book book) {
            entities.persist(new Purchase(books.save(book).isbn, 0));
        }

        @PostMapping("/publish-and-mask")
        void publishAndMask(Book book) {
            transaction.executeWithoutResult(status -> {
                books.save(book);
                events.publish("sale-events", book.isbn, new Checkout.BookSold(book.isbn, 0));
            });
            book(book.isbn).setTitle("***");
        }

        @PostMapping("/listener")
        void listener(Book book) {
            transaction.executeWithoutResult(status -> listeners.publishEvent(books.save(book)));
            book(book.isbn).setTitle("***");
        }

        @PostMapping("/listener-and-save")
        void listenerAndSave(Book book) {
            transaction.executeWithoutResult(status -> listeners.publishEvent(books.save(book)));
            jdbc.update("update book set copies = 0 where isbn = ?", book.isbn);
            Book loaded = book(book.isbn);
            loaded.setTitle("Second");
            books.save(loaded);
        }

        @PostMapping("/after-commit")
        @Transactional
        void afterCommit(Book book) {
            listeners.publishEvent(new Checkout.BookSold(books.save(book).isbn, 1));
        }

        @PostMapping("/fallback")
        void fallback(Book book) {
            listeners.publishEvent(new Purchase(books.save(book).isbn, 1));
        }

        @PostMapping({"/intercepted", "/filtered"})
        void intercepted(Book book, @RequestAttribute Book early) {
            early.copies = 0;
            books.save(book);
        }

        @PostMapping("/lock")
        void lock(Book book) {
            transaction.executeWithoutResult(
                    status -> entities.lock(book(book.isbn), LockModeType.OPTIMISTIC_FORCE_INCREMENT));
            book(book.isbn).setTitle("***");
        }

        @PostMapping("/lose-lock")
        void loseLock(Book book, LockModeType mode) {
            transaction.executeWithoutResult(status -> {
                entities.lock(book(book.isbn), mode);
                separate.executeWithoutResult(other -> book(book.isbn).setTitle("Other"));
                entities.persist(new Purchase(book.isbn, 1));
            });
            book(book.isbn).setTitle("***");
        }

        @PostMapping("/callback")
        void callback(Book book, boolean again) {
            transaction.executeWithoutResult(status ->
                    TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                        @Override
                        public void beforeCommit(boolean readOnly) {
                            books.save(book);
                        }
                    }));
            if (again) {
                saveAnother(book);
            }
        }

        @PostMapping("/callback-if-possible")
        void callbackIfPossible(Book book) {
            var callback = new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    saveAnother(book);
                }
            };
            if (TransactionSynchronizationManager.isSynchronizationActive()) {
                TransactionSynchronizationManager.registerSynchronization(callback);
            } else {
                callback.beforeCommit(false);
            }
        }

        @PostMapping("/lock-and-clear")
        void lockAndClear(Book book) {
            lock(book);
            entities.clear();
        }

        @PostMapping("/read-only-session")
        void readOnlySession(Book book) {
            transaction.executeWithoutResult(
                    status -> entities.unwrap(Session.class).setDefaultReadOnly(true));
            books.save(book);
        }

        @PostMapping("/catch-duplicate")
        ResponseEntity<String> catchDuplicate(Book book) {
            try {
                jdbc.update("insert into book values (?, 1)", book.isbn);
                return ResponseEntity.ok("inserted");
            } catch (DataIntegrityViolationException e) {
                return ResponseEntity.status(HttpStatus.CONFLICT).body("exists");
            }
        }

        @PostMapping("/fail-commit")
        void failCommit(Book book) {
            books.save(book);
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    throw new TransactionSystemException("Spring does not roll back after this type");
                }
            });
        }

        @PostMapping("/second-database")
        void secondDatabase(Book book) {
            var second =
                    new TransactionTemplate(new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));
            second.executeWithoutResult(outer ->
                    transaction.executeWithoutResult(inner -> book(book.isbn).setTitle("Changed")));
            book.setTitle("***");
            second.executeWithoutResult(status -> {});
        }

        @ExceptionHandler(DataIntegrityViolationException.class)
        @ResponseStatus(HttpStatus.CONFLICT)
        void violated() {}
    }
}
