package org.actornas.protocol.work;

/**
 * A worker that requests work.
 *
 * @param id a name that is unique among the live workers, such as {@code worker-1}
 * @param device {@code cpu} or {@code gpu:N}
 * @param corpusHash the hash of the corpus that the worker has read. It must equal the hash of the
 *     search's corpus
 */
public record WorkerDescription(String id, String device, String corpusHash) {
  /** Returns the name of a worker's node, which precedes the last hyphen of its id. */
  public static String nodeOf(String id) {
    return id.substring(0, Math.max(0, id.lastIndexOf('-')));
  }
}
