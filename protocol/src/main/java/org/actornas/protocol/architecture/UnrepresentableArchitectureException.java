package org.actornas.protocol.architecture;

/**
 * Thrown if a text form cannot represent a cell. The message gives the reason and suggests other
 * forms.
 */
public final class UnrepresentableArchitectureException extends IllegalArgumentException {
  public UnrepresentableArchitectureException(String message) {
    super(message);
  }
}
