package dev.example.bookshop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.argThat;
import static org.mockito.Mockito.verify;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;

import jakarta.persistence.EntityManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.http.MediaType;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.security.test.context.support.WithMockUser;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

@Tag("starter")
@WebMvcTest(Checkout.class)
@WithMockUser
final class CheckoutWebTest {
    @MockitoBean
    EntityManager entities;

    @MockitoBean
    KafkaTemplate<String, String> kafka;

    @Test
    void a_cart_becomes_a_purchase(@Autowired MockMvcTester web) {
        assertThat(web.post()
                        .uri("/purchases")
                        .contentType(MediaType.APPLICATION_JSON)
                        .content("{\"isbn\": \"1\", \"number_of_copies\": 2}")
                        .with(csrf()))
                .hasStatus(201);

        verify(entities).persist(argThat((Purchase purchase) -> purchase.copies == 2));
    }
}
