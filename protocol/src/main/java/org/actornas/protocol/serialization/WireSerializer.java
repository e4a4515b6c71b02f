package org.actornas.protocol.serialization;

import static java.util.Map.entry;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.ByteBufferSerializer;
import akka.serialization.SerializerWithStringManifest;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.UncheckedIOException;
import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.HostProtocol;
import org.actornas.protocol.NodeProtocol;
import org.actornas.protocol.WireMessage;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.wire.ArchitectureWire;

/**
 * Serializes every {@link WireMessage} for Akka. A manifest names the type of the message, and
 * {@link RecordMapper} converts the message to protobuf. The serializer writes directly to Akka's
 * network buffers, and reads from them.
 *
 * <p>Unknown manifests and invalid bytes are rejected with a {@link NotSerializableException}. Akka
 * logs the exception and drops the message.
 */
public final class WireSerializer extends SerializerWithStringManifest
    implements ByteBufferSerializer {
  /** Identifies this serializer in messages between nodes, so it must never change. */
  public static final int IDENTIFIER = 790_438;

  /**
   * The message types by manifest. Never reuse a manifest, nor the retired C3, C7, C12, K1, H1, H9
   * and H12.
   */
  static final Map<String, Class<? extends WireMessage>> MESSAGES =
      Map.ofEntries(
          entry("C1", ControllerProtocol.RequestWork.class),
          entry("C2", ControllerProtocol.RenewLease.class),
          entry("C13", ControllerProtocol.WorkDone.class),
          entry("C4", ControllerProtocol.WorkFailed.class),
          entry("C5", ControllerProtocol.GetStatus.class),
          entry("C6", ControllerProtocol.StopSearch.class),
          entry("C15", ControllerProtocol.Status.class),
          entry("C8", ControllerProtocol.PauseSearch.class),
          entry("C9", ControllerProtocol.ContinueSearch.class),
          entry("C17", ControllerProtocol.ReserveTasks.class),
          entry("C10", ControllerProtocol.WithdrawRequest.class),
          entry("C11", ControllerProtocol.ReachedRung.class),
          entry("C18", ControllerProtocol.StepsTaken.class),
          entry("K8", WorkerProtocol.EndLease.class),
          entry("K7", WorkerProtocol.LeaseGranted.class),
          entry("K2", WorkerProtocol.LeaseRevoked.class),
          entry("K3", WorkerProtocol.WorkerRejected.class),
          entry("K4", WorkerProtocol.SearchEnded.class),
          entry("K5", WorkerProtocol.Dismissed.class),
          entry("K6", WorkerProtocol.StopEvaluation.class),
          entry("H13", HostProtocol.Enlist.class),
          entry("H2", HostProtocol.Submit.class),
          entry("H3", HostProtocol.Pause.class),
          entry("H4", HostProtocol.Continue.class),
          entry("H14", HostProtocol.Amend.class),
          entry("H5", HostProtocol.Stop.class),
          entry("H6", HostProtocol.DrainNode.class),
          entry("H7", HostProtocol.GetOverview.class),
          entry("H8", HostProtocol.Answered.class),
          entry("H16", HostProtocol.Overview.class),
          entry("H10", HostProtocol.Prioritize.class),
          entry("H11", HostProtocol.Weigh.class),
          entry("C16", ControllerProtocol.ExpectNodes.class),
          entry("H17", HostProtocol.Remove.class),
          entry("H18", HostProtocol.GetStage.class),
          entry("H19", HostProtocol.StageOfRun.class),
          entry("N1", NodeProtocol.Assigned.class),
          entry("N2", NodeProtocol.Unassigned.class),
          entry("H20", HostProtocol.StoreLog.class),
          entry("N3", NodeProtocol.Drain.class),
          entry("N4", NodeProtocol.KeepTrials.class));

  private final Map<String, WireForm> byManifest = new HashMap<>();
  private final Map<Class<?>, WireForm> byType = new HashMap<>();

  /**
   * @param empty an instance of the protobuf message
   */
  private record WireForm(String manifest, Class<?> type, Message empty, RecordMapper.Form form) {}

  /** Called by Akka. */
  public WireSerializer(ExtendedActorSystem system) {
    RecordMapper mapper = new RecordMapper(ActorRefResolver.get(Adapter.toTyped(system)));
    MESSAGES.forEach(
        (manifest, type) -> {
          Message empty = emptyMessage(type);
          WireForm form = new WireForm(manifest, type, empty, mapper.recordForm(type, empty));
          byManifest.put(manifest, form);
          byType.put(type, form);
        });
  }

  private static Message emptyMessage(Class<?> type) {
    String name = ArchitectureWire.class.getPackageName() + "." + type.getSimpleName() + "Wire";
    try {
      return (Message) Class.forName(name).getMethod("getDefaultInstance").invoke(null);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("%s has no protobuf message %s".formatted(type, name), e);
    }
  }

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  @Override
  public String manifest(Object message) {
    return formOf(message).manifest();
  }

  @Override
  public byte[] toBinary(Object message) {
    return toWire(message).toByteArray();
  }

  @Override
  public void toBinary(Object message, ByteBuffer frame) {
    CodedOutputStream output = CodedOutputStream.newInstance(frame);
    try {
      toWire(message).writeTo(output);
      output.flush();
    } catch (CodedOutputStream.OutOfSpaceException e) {
      // Akka expects this exception for a message that is larger than a frame
      BufferOverflowException overflow = new BufferOverflowException();
      overflow.initCause(e);
      throw overflow;
    } catch (IOException e) {
      throw new UncheckedIOException("writing to a buffer failed", e);
    }
  }

  private Message toWire(Object message) {
    return (Message) formOf(message).form().write().apply(message);
  }

  private WireForm formOf(Object message) {
    WireForm form = byType.get(message.getClass());
    if (form == null) {
      throw new IllegalArgumentException(message.getClass().getName() + " has no manifest");
    }
    return form;
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
    return fromBinary(ByteBuffer.wrap(bytes), manifest);
  }

  @Override
  public Object fromBinary(ByteBuffer bytes, String manifest) throws NotSerializableException {
    WireForm form = byManifest.get(manifest);
    if (form == null) {
      throw new NotSerializableException("unknown manifest '" + manifest + "'");
    }
    int size = bytes.remaining();
    try {
      return form.form().read().apply(form.empty().getParserForType().parseFrom(bytes));
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      NotSerializableException rejected =
          new NotSerializableException(
              "%d bytes are not a %s: %s"
                  .formatted(size, form.type().getSimpleName(), e.getMessage()));
      rejected.initCause(e);
      throw rejected;
    }
  }
}
