package org.actornas.protocol.serialization;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.wire.ArchitectureWire;
import org.jspecify.annotations.Nullable;

/**
 * Turns records into protobuf messages and back. For example, the record {@code RenewLease} becomes
 * the message {@code RenewLeaseWire}, and its component {@code replyTo} becomes the field {@code
 * reply_to}. The component's type decides what the field holds:
 *
 * <pre>
 * number, String, boolean    the same
 * record                     a message
 * sealed interface           a message with a oneof of its implementations; fields outside the
 *                            oneof are components of all implementations
 * enum                       an enum, whose values begin with its name: SEARCH_STAGE_RUNNING
 * List                       a repeated field
 * Optional                   a field that may be absent
 * float[]                    bytes: float32, little-endian
 * Duration                   milliseconds, in a field whose name ends with _millis
 * ActorRef                   the text of Akka's ActorRefResolver
 * </pre>
 *
 * <p>An {@link Architecture} is not a record, so this class converts it explicitly.
 */
final class RecordMapper {
  /** Converts values of one type to and from protobuf field values. */
  record Form(Function<Object, Object> write, Function<Object, Object> read) {}

  private static final Form SAME = new Form(value -> value, value -> value);
  private static final Form MILLIS =
      new Form(value -> ((Duration) value).toMillis(), value -> Duration.ofMillis((long) value));
  private static final Form FLOATS =
      new Form(value -> toBytes((float[]) value), value -> toFloats((ByteString) value));
  private static final Form ARCHITECTURE =
      new Form(value -> toWire((Architecture) value), value -> fromWire((ArchitectureWire) value));

  private final Form actorRef;

  RecordMapper(ActorRefResolver resolver) {
    this.actorRef =
        new Form(
            value -> resolver.toSerializationFormat((ActorRef<?>) value),
            value -> {
              if (value.equals("")) {
                throw new IllegalArgumentException("an actor reference is missing");
              }
              return resolver.resolveActorRef((String) value);
            });
  }

  /**
   * Returns the converter for a record type.
   *
   * @param message an instance of the record's message
   */
  Form recordForm(Class<?> type, Message message) {
    RecordFields fields = new RecordFields(type, message, message, this);
    return new Form(
        value -> {
          Message.Builder builder = message.newBuilderForType();
          fields.write(value, builder, builder);
          return builder.build();
        },
        value -> fields.read((Message) value, (Message) value));
  }

  /**
   * Returns the converter for a component's type. For a list or an optional, returns the converter
   * for the element type.
   *
   * @param message an instance of the message that has the field
   */
  Form formOf(Type type, FieldDescriptor field, Message message) {
    if (type instanceof ParameterizedType generic) {
      return generic.getRawType() == ActorRef.class
          ? actorRef
          : formOf(generic.getActualTypeArguments()[0], field, message);
    }
    Class<?> plain = (Class<?>) type;
    if (plain == Duration.class) {
      return MILLIS;
    }
    if (plain == float[].class) {
      return FLOATS;
    }
    if (plain == Architecture.class) {
      return ARCHITECTURE;
    }
    if (plain.isEnum()) {
      return enumForm(plain, field.getEnumType());
    }
    if (plain.isSealed()) {
      return sealedForm(plain, messageIn(field, message));
    }
    return plain.isRecord() ? recordForm(plain, messageIn(field, message)) : SAME;
  }

  private static Message messageIn(FieldDescriptor field, Message message) {
    return message.newBuilderForType().newBuilderForField(field).build();
  }

  private static Form enumForm(Class<?> type, EnumDescriptor values) {
    Map<Object, EnumValueDescriptor> written = new HashMap<>();
    Map<Object, Object> read = new HashMap<>();
    for (Object constant : type.getEnumConstants()) {
      String name = snakeCase(type.getSimpleName() + "_").toUpperCase(Locale.ROOT) + constant;
      EnumValueDescriptor value = known(values.findValueByName(name), type);
      written.put(constant, value);
      read.put(value, constant);
    }
    return new Form(written::get, value -> known(read.get(value), type));
  }

  /** Pairs an implementation of a sealed interface with the oneof field that holds it. */
  private record Implementation(FieldDescriptor field, RecordFields fields) {}

  private Form sealedForm(Class<?> type, Message message) {
    OneofDescriptor oneof = message.getDescriptorForType().getOneofs().get(0);
    // each implementation has two keys: its class, for writing, and its field, for reading
    Map<Object, Implementation> implementations = new HashMap<>();
    for (Class<?> subtype : type.getPermittedSubclasses()) {
      FieldDescriptor field =
          message.getDescriptorForType().findFieldByName(snakeCase(subtype.getSimpleName()));
      Implementation implementation =
          new Implementation(
              field, new RecordFields(subtype, messageIn(field, message), message, this));
      implementations.put(subtype, implementation);
      implementations.put(field, implementation);
    }
    return new Form(
        value -> {
          Implementation found = known(implementations.get(value.getClass()), type);
          Message.Builder common = message.newBuilderForType();
          found.fields().write(value, common.getFieldBuilder(found.field()), common);
          return common.build();
        },
        value -> {
          Message common = (Message) value;
          Implementation found =
              known(implementations.get(common.getOneofFieldDescriptor(oneof)), type);
          return found.fields().read((Message) common.getField(found.field()), common);
        });
  }

  private static <T> T known(@Nullable T found, Class<?> type) {
    if (found == null) {
      throw new IllegalArgumentException("a %s of no known kind".formatted(type.getSimpleName()));
    }
    return found;
  }

  static String snakeCase(String camelCase) {
    return camelCase.replaceAll("(?<=[a-z])(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
  }

  private static ByteString toBytes(float[] values) {
    ByteBuffer bytes =
        ByteBuffer.allocate(Math.multiplyExact(values.length, Float.BYTES))
            .order(ByteOrder.LITTLE_ENDIAN);
    bytes.asFloatBuffer().put(values);
    return UnsafeByteOperations.unsafeWrap(bytes); // safe, because the buffer is not shared
  }

  private static float[] toFloats(ByteString bytes) {
    if (bytes.size() % Float.BYTES != 0) {
      throw new IllegalArgumentException(bytes.size() + " bytes are not an array of floats");
    }
    float[] values = new float[bytes.size() / Float.BYTES];
    bytes.asReadOnlyByteBuffer().order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().get(values);
    return values;
  }

  private static ArchitectureWire toWire(Architecture architecture) {
    ArchitectureWire.Builder wire = ArchitectureWire.newBuilder();
    for (int decision : architecture.decisions()) {
      wire.addDecisions(decision);
    }
    return wire.build();
  }

  private static Architecture fromWire(ArchitectureWire wire) {
    return Architecture.of(wire.getDecisionsList().stream().mapToInt(Integer::intValue).toArray());
  }
}
