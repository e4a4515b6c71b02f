package org.actornas.text.subword;

/** Two neighbouring tokens that become a new one. */
record Merge(int left, int right) implements Comparable<Merge> {
  /** The usual hash code of a record gives many pairs of small numbers the same value. */
  @Override
  public int hashCode() {
    return left * 0x9E3779B1 + right;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Merge merge && left == merge.left && right == merge.right;
  }

  @Override
  public int compareTo(Merge other) {
    return left == other.left
        ? Integer.compare(right, other.right)
        : Integer.compare(left, other.left);
  }
}
