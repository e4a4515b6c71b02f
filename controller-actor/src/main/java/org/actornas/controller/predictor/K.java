package org.actornas.controller.predictor;

public final class K {
  public static double p(String k, double d) {
    String s = System.getProperty(k);
    return s == null ? d : Double.parseDouble(s);
  }
}
