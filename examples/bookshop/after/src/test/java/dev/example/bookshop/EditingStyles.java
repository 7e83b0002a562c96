package dev.example.bookshop;

import dev.paysaga.saga.outbox.EventPublisher;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.validation.Valid;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.validation.BindingResult;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Ways in which controllers treat a form that is bound to a loaded entity. */
class EditingStyles {
    private final Books books;
    private final EntityManager entities;
    private final TransactionTemplate transaction;
    private final TransactionTemplate separate;
    private final ApplicationEventPublisher listeners;
    private final EventPublisher events;

    EditingStyles(
            Books books,
            EntityManager entities,
            PlatformTransactionManager transactions,
            ApplicationEventPublisher listeners,
            EventPublisher events) {
        this.books = books;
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
        void listener(Book book, boolean mask) {
            transaction.executeWithoutResult(status -> listeners.publishEvent(books.save(book)));
            readBack(book, mask);
        }

        @PostMapping("/lock")
        void lock(Book book, boolean mask) {
            transaction.executeWithoutResult(
                    status -> entities.lock(books.save(book), LockModeType.OPTIMISTIC_FORCE_INCREMENT));
            readBack(book, mask);
        }

        private void readBack(Book book, boolean mask) {
            Book loaded = book(book.isbn);
            if (mask) {
                loaded.setTitle("***");
            }
        }

        @ExceptionHandler(DataIntegrityViolationException.class)
        @ResponseStatus(HttpStatus.CONFLICT)
        void violated() {}
    }
}
