package dev.example.bookshop;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.EntityManager;
import jakarta.validation.Valid;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.http.HttpStatus;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.validation.BindingResult;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Idempotency keys with form login, JPA and open-in-view, and one transaction per request. */
final class IdempotentPurchaseIT {
    private static final String KEY = "Idempotency-Key";
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final TestShop SHOP = new TestShop();

    private static volatile String[] roles = {};

    @BeforeAll
    static void start() {
        SHOP.properties.put("saga.idempotency.excluded-paths", "/previews/**");
        SHOP.properties.put("saga.idempotency.transactions", "request");
        SHOP.start(Additions.class);
    }

    @AfterAll
    static void stop() {
        SHOP.close();
    }

    @Test
    void a_key_belongs_to_its_user_across_sessions() throws Exception {
        String isbn = SHOP.bookWithCopies(10);

        var first = SHOP.visitor().signIn("user").buy(isbn, KEY, "k").get();
        var repeated = SHOP.visitor().signIn("user").buy(isbn, KEY, "k").get();
        var ofOther = SHOP.visitor().signIn("other").buy(isbn, KEY, "k").get();

        assertThat(repeated.body()).isEqualTo(first.body()).isNotEqualTo(ofOther.body());
        assertThat(SHOP.visitor().buy(isbn, KEY, "k").get().statusCode()).isEqualTo(302);
        assertThat(SHOP.jdbc.queryForList("select id from purchase where isbn = ?", isbn))
                .hasSize(2);
        SHOP.awaitCopies(isbn, 6);
    }

    @Test
    void a_user_who_has_lost_the_role_for_a_method_does_not_get_its_stored_response() throws Exception {
        roles = new String[] {"CLERK"};
        assertThat(voucher()).isEqualTo("secret");
        roles = new String[] {"CLERK", "MANAGER"};
        assertThat(voucher()).isEqualTo("secret");

        roles = new String[] {"MANAGER"};

        assertThat(voucher()).contains("already-executed").doesNotContain("secret");
    }

    private static String voucher() throws Exception {
        return SHOP.visitor()
                .signIn("clerk")
                .post("/vouchers", FORM, "", KEY, "k")
                .get()
                .body();
    }

    @Test
    void a_constraint_that_fails_at_the_flush_reaches_the_applications_exception_handler() throws Exception {
        var response = SHOP.visitor()
                .signIn("user")
                .post("/gifts", "text/plain", "unknown", KEY, "late")
                .get();

        assertThat(response.statusCode()).isEqualTo(409);
        assertThat(response.body()).isEqualTo("refused");
    }

    @Test
    void a_refused_purchase_publishes_nothing() throws Exception {
        assertThat(SHOP.visitor()
                        .signIn("user")
                        .buy("unknown", KEY, "refused")
                        .get()
                        .statusCode())
                .isEqualTo(422);
        assertThat(SHOP.jdbc.queryForList("select id from outbox where aggregate_id = 'unknown'"))
                .isEmpty();
    }

    /** The title is refused by Bean Validation or by the controller, which shows the form again or redirects. */
    @ParameterizedTest
    @CsvSource({"/books/, '', 200", "/books/, Taken, 200", "/titles/flash/, '', 302", "/titles/silent/, '', 500"})
    void a_refused_form_is_not_saved_and_leaves_its_key_free(String path, String title, int status) throws Exception {
        SHOP.jdbc.update("update book set title = 'Taken' where isbn = ?", SHOP.bookWithCopies(1));
        String isbn = SHOP.bookWithCopies(1);
        Customer editor = SHOP.visitor().signIn("user");

        var refused =
                editor.post(path + isbn, FORM, "title=" + title, KEY, isbn).get();

        assertThat(refused.statusCode()).isEqualTo(status);
        assertThat(refused.body().contains("role=\"alert\"")).isEqualTo(status == 200);
        assertThat(titleOf(isbn)).isEqualTo("Untitled");
        assertThat(editor.post(path + isbn, FORM, "title=" + isbn, KEY, isbn)
                        .get()
                        .statusCode())
                .isEqualTo(302);
        assertThat(titleOf(isbn)).isEqualTo(isbn);
    }

    @Test
    void a_preview_on_an_excluded_route_is_not_saved() throws Exception {
        String isbn = SHOP.bookWithCopies(1);
        Customer editor = SHOP.visitor().signIn("user");

        var preview =
                editor.post("/previews/" + isbn, FORM, "title=Draft", KEY, isbn).get();

        assertThat(preview.body()).isEqualTo("Draft");
        assertThat(titleOf(isbn)).isEqualTo("Untitled");
    }

    @Test
    void a_change_is_saved_without_a_transaction_of_the_application() throws Exception {
        String isbn = SHOP.bookWithCopies(1);

        SHOP.visitor()
                .signIn("user")
                .post("/implicit/" + isbn, FORM, "title=Final", KEY, isbn)
                .get();

        assertThat(titleOf(isbn)).isEqualTo("Final");
    }

    private static String titleOf(String isbn) {
        return SHOP.jdbc.queryForObject("select title from book where isbn = ?", String.class, isbn);
    }

    @EnableMethodSecurity
    static class Additions {
        @Bean
        Titles titles(Books books) {
            return new Titles(books);
        }

        @Controller("titles")
        class Titles {
            private final Books books;

            Titles(Books books) {
                this.books = books;
            }

            @ModelAttribute
            Book book(@PathVariable String isbn) {
                return books.findById(isbn).orElseThrow();
            }

            @PostMapping(
                    path = {"/previews/{isbn}", "/implicit/{isbn}"},
                    produces = "text/plain")
            @ResponseBody
            String preview(@Valid @ModelAttribute Book book) {
                return book.getTitle();
            }

            /** Always redirects, with the errors or without them. */
            @PostMapping("/titles/{mode}/{isbn}")
            String rename(
                    @Valid @ModelAttribute Book book,
                    BindingResult errors,
                    @PathVariable String mode,
                    RedirectAttributes redirect) {
                if (!errors.hasErrors()) {
                    books.save(book);
                } else if (mode.equals("flash")) {
                    redirect.addFlashAttribute("errors", errors);
                }
                return "redirect:/books/{isbn}";
            }
        }

        @Bean
        UserDetailsService users() {
            return name -> User.withUsername(name)
                    .password("{noop}test")
                    .roles(name.equals("clerk") ? roles : new String[0])
                    .build();
        }

        @Bean
        Gifts gifts(EntityManager entities) {
            return new Gifts(entities);
        }

        /** Not static, so that the component scan of other tests skips it. */
        @RestController("gifts")
        class Gifts {
            private final EntityManager entities;

            Gifts(EntityManager entities) {
                this.entities = entities;
            }

            @PostMapping("/gifts")
            @Transactional
            String give(@RequestBody String isbn) {
                entities.persist(new Purchase(isbn, 1));
                return "given";
            }

            @PostMapping("/vouchers")
            @PreAuthorize("hasRole('CLERK')")
            String voucher() {
                return "secret";
            }

            @ExceptionHandler(DataIntegrityViolationException.class)
            @ResponseStatus(HttpStatus.CONFLICT)
            String refused() {
                return "refused";
            }
        }
    }
}
