package dev.paysaga.saga.outbox;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.std.ContainerDeserializerBase;
import tools.jackson.databind.json.JsonMapper;

/** Finds the fields of a type for which Jackson has no way to create a value. It would report them only when it reads one. */
@JsonDeserialize(using = UnreadableParts.Search.class)
final class UnreadableParts {
    /** Ends the search in generic types that expand without limit. */
    private static final int DEEPEST = 30;

    private final DeserializationContext context;
    private final Set<JavaType> visited = new HashSet<>();
    private final List<String> found = new ArrayList<>();

    private UnreadableParts(DeserializationContext context) {
        this.context = context;
    }

    static List<String> of(JavaType type, JsonMapper mapper) {
        UnreadableParts parts = mapper.readerFor(UnreadableParts.class)
                .withAttribute(UnreadableParts.class, type)
                .readValue("0");
        return parts.found;
    }

    /** Only a deserializer gets access to the other deserializers. */
    static final class Search extends ValueDeserializer<UnreadableParts> {
        @Override
        public UnreadableParts deserialize(JsonParser parser, DeserializationContext context) {
            var type = (JavaType) Objects.requireNonNull(context.getAttribute(UnreadableParts.class));
            var parts = new UnreadableParts(context);
            parts.visit(type, null, type.getRawClass().getSimpleName(), 0);
            return parts;
        }
    }

    /** @param declared the deserializer of the field; null for that of the type */
    private void visit(JavaType type, @Nullable ValueDeserializer<?> declared, String path, int depth) {
        if (depth > DEEPEST) {
            return;
        }
        try {
            ValueDeserializer<?> reader =
                    declared != null ? declared : context.findContextualValueDeserializer(type, null);
            if (reader instanceof AbstractDeserializer) {
                visitSubtypes(type, path, depth);
            } else if (reader instanceof BeanDeserializerBase bean) {
                visitFields(type, bean, path, depth);
            } else if (reader instanceof ContainerDeserializerBase<?> container) {
                visit(container.getContentType(), container.getContentDeserializer(), path + "[]", depth + 1);
            } else if (type.isReferenceType()) {
                visit(type.getReferencedType(), null, path, depth + 1);
            }
        } catch (DatabindException e) {
            found.add(path + ": " + e.getOriginalMessage());
        }
    }

    private void visitSubtypes(JavaType type, String path, int depth) {
        if (!isPolymorphic(type)) {
            found.add(path + " is the abstract type " + type.getRawClass().getSimpleName() + " without @JsonTypeInfo");
        } else if (type.getRawClass().isSealed()) {
            for (Class<?> subtype : type.getRawClass().getPermittedSubclasses()) {
                if (subtype.isRecord()) {
                    visit(context.constructSpecializedType(type, subtype), null, path, depth + 1);
                }
            }
        }
    }

    private void visitFields(JavaType type, BeanDeserializerBase bean, String path, int depth) {
        if (!bean.getValueInstantiator().canInstantiate()) {
            if (!isPolymorphic(type)) {
                found.add(path + " is a " + type.getRawClass().getSimpleName()
                        + ", which has no default constructor and no @JsonCreator");
            }
        } else if (visited.add(type)) {
            bean.properties()
                    .forEachRemaining(field -> visit(
                            field.getType(), field.getValueDeserializer(), path + "." + field.getName(), depth + 1));
        }
    }

    /** By {@code @JsonTypeInfo} on the field or on the type. */
    private boolean isPolymorphic(JavaType type) {
        return type.getTypeHandler() != null || context.findTypeDeserializer(type) != null;
    }
}
