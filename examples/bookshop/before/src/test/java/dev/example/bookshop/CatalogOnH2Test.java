package dev.example.bookshop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.test.context.support.WithMockUser;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

/** The whole application without servers. */
@Tag("starter")
@SpringBootTest
@ActiveProfiles("h2")
@AutoConfigureMockMvc
@WithMockUser
final class CatalogOnH2Test {
    @Autowired
    MockMvcTester web;

    @Autowired
    JdbcTemplate jdbc;

    @BeforeEach
    void twoBooks() {
        jdbc.update("merge into book (isbn, title, copies) key (isbn) values ('1', 'Emma', 1), ('2', 'Ulysses', 1)");
    }

    @Test
    void a_valid_title_is_saved() {
        assertThat(rename("Persuasion")).hasRedirectedUrl("/books/1");
        assertThat(title()).isEqualTo("Persuasion");
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", "Ulysses"})
    void an_invalid_title_gets_the_form_again(String title) {
        assertThat(rename(title)).hasStatusOk().bodyText().contains("role=\"alert\"");
        assertThat(title()).isEqualTo("Emma");
    }

    private MvcTestResult rename(String title) {
        return web.post().uri("/books/1").param("title", title).with(csrf()).exchange();
    }

    private String title() {
        return jdbc.queryForObject("select title from book where isbn = '1'", String.class);
    }
}
