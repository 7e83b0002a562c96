package ${package};

import dev.paysaga.events.PaymentSaga;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.ApplicationPidFileWriter;
import org.springframework.context.annotation.Import;

@SpringBootApplication
@Import(PaymentSaga.class) // the topics, keys and schemas of Paysaga's events
public class ShippingApplication {

    public static void main(String[] args) {
        var application = new SpringApplication(ShippingApplication.class);
        application.addListeners(new ApplicationPidFileWriter());
        application.run(args);
    }
}
