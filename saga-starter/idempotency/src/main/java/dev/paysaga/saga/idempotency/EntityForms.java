package dev.paysaga.saga.idempotency;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.InitBinder;

/**
 * Finds forms that are bound to a managed JPA entity. A request with a key would save their input even if the controller refuses it.
 */
@ControllerAdvice
final class EntityForms {
    @InitBinder
    void watch(WebDataBinder binder, HttpServletRequest request) {
        Object form = binder.getTarget();
        if (form == null
                || !ControllerOutcome.savesEveryChange(request)
                || AnnotationUtils.findAnnotation(form.getClass(), Entity.class) == null) {
            return;
        }
        for (Object resource :
                TransactionSynchronizationManager.getResourceMap().values()) {
            if (resource instanceof EntityManagerHolder holder && manages(holder.getEntityManager(), form)) {
                ControllerOutcome.watch(request, binder);
                binder.addValidators(noFlushAfterErrors(holder.getEntityManager()));
            }
        }
    }

    /** {@code contains} throws for a class of another persistence unit, which marks the transaction rollback-only. */
    private static boolean manages(EntityManager entities, Object form) {
        return entities.getMetamodel().getEntities().stream()
                        .anyMatch(type -> type.getJavaType().isInstance(form))
                && entities.contains(form);
    }

    /** A query of the controller would flush the invalid entity, and fail instead of showing the form. */
    private static Validator noFlushAfterErrors(EntityManager entities) {
        return Validator.forInstanceOf(Object.class, (Object form, Errors errors) -> {
            if (errors.hasErrors()) {
                entities.setFlushMode(FlushModeType.COMMIT);
            }
        });
    }
}
