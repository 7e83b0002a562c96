package dev.paysaga.saga.web;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.MappingMatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.web.MockHttpServletMapping;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

final class AddressesTest {

    @AfterEach
    void forget() {
        RequestContextHolder.resetRequestAttributes();
    }

    @ParameterizedTest
    @CsvSource({"'', ''", "/shop, ''", "'', /api", "/shop, /api"})
    void what_comes_before_a_services_own_paths_is_no_part_of_them(String contextPath, String servletPath) {
        var request = new MockHttpServletRequest("POST", contextPath + servletPath + "/v1/things");
        request.setContextPath(contextPath);
        if (!servletPath.isEmpty()) {
            request.setServletPath(servletPath);
            request.setHttpServletMapping(
                    new MockHttpServletMapping("v1/things", servletPath + "/*", "api", MappingMatch.PATH));
        }
        RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(request));

        assertThat(Addresses.pathWithin(request).value()).isEqualTo("/v1/things");
        assertThat(Addresses.of("/v1/things/1")).hasToString(contextPath + servletPath + "/v1/things/1");
    }

    @Test
    void without_a_request_a_path_is_its_own_address() {
        assertThat(Addresses.of("/v1/things/1")).hasToString("/v1/things/1");
    }
}
