package org.actornas.protocol.serialization;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Maps the components of a record to the fields of protobuf messages. If the record implements a
 * sealed interface, its fields are split between two messages. One is specific to the record, and
 * the other is shared by all implementations. Any other record uses a single message.
 */
final class RecordFields {
  private final Constructor<?> constructor;
  private final List<Component> components = new ArrayList<>();

  private record Component(Method accessor, FieldDescriptor field, RecordMapper.Form form) {
    /** Returns whichever of the two messages declares the field. */
    <M extends MessageOrBuilder> M holder(M own, M common) {
      return field.getContainingType() == own.getDescriptorForType() ? own : common;
    }
  }

  /**
   * @throws IllegalArgumentException if a component has no field
   */
  RecordFields(Class<?> type, Message own, Message common, RecordMapper mapper) {
    RecordComponent[] all = type.getRecordComponents();
    try {
      this.constructor =
          type.getConstructor(
              Arrays.stream(all).map(RecordComponent::getType).toArray(Class<?>[]::new));
    } catch (NoSuchMethodException e) {
      throw new IllegalArgumentException(type + " is not public", e);
    }
    for (RecordComponent component : all) {
      String name = RecordMapper.snakeCase(component.getName());
      String fieldName = component.getType() == Duration.class ? name + "_millis" : name;
      Message message =
          own.getDescriptorForType().findFieldByName(fieldName) == null ? common : own;
      FieldDescriptor field = field(message, fieldName);

      components.add(
          new Component(
              component.getAccessor(),
              field,
              mapper.formOf(component.getGenericType(), field, message)));
    }
  }

  private FieldDescriptor field(MessageOrBuilder message, String name) {
    FieldDescriptor field = message.getDescriptorForType().findFieldByName(name);
    if (field == null) {
      throw new IllegalArgumentException(
          "%s has no field %s for %s"
              .formatted(
                  message.getDescriptorForType().getName(), name, constructor.getDeclaringClass()));
    }
    return field;
  }

  void write(Object record, Message.Builder own, Message.Builder common) {
    for (Component component : components) {
      FieldDescriptor field = component.field();
      Message.Builder message = component.holder(own, common);
      Function<Object, Object> write = component.form().write();
      Object value = valueOf(component.accessor(), record);
      if (value instanceof List<?> list) {
        list.forEach(element -> message.addRepeatedField(field, write.apply(element)));
      } else if (value instanceof Optional<?> optional) {
        optional.ifPresent(present -> message.setField(field, write.apply(present)));
      } else {
        message.setField(field, write.apply(value));
      }
    }
  }

  private static Object valueOf(Method accessor, Object record) {
    try {
      return accessor.invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read " + accessor, e);
    }
  }

  /**
   * @throws IllegalArgumentException if a field has an invalid value
   */
  Object read(Message own, Message common) {
    Object[] values =
        components.stream()
            .map(component -> read(component, component.holder(own, common)))
            .toArray();
    try {
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(
          "cannot make a %s".formatted(constructor.getDeclaringClass().getSimpleName()), e);
    }
  }

  private static Object read(Component component, Message message) {
    FieldDescriptor field = component.field();
    Function<Object, Object> read = component.form().read();
    Object value = message.getField(field);
    Class<?> type = component.accessor().getReturnType();
    if (type == List.class) {
      return ((List<?>) value).stream().map(read).toList();
    }
    if (type == Optional.class) {
      return message.hasField(field) ? Optional.of(read.apply(value)) : Optional.empty();
    }

    return read.apply(value);
  }
}
