package org.actornas.languagemodel.drawing;

import org.actornas.languagemodel.form.Activation;

/**
 * The colours of activations and parts. They are light tints of the Okabe-Ito palette, which is
 * safe for colour-blind readers. They also differ in lightness, for black-and-white print.
 */
enum Palette {
  BLUE("#97c8ee", "#0072b2"),
  ORANGE("#fbdcb4", "#b85a00"),
  GREY("#f4f4f4", "#5a5a5a"),
  GREEN("#6cbb9f", "#00795a"),
  PURPLE("#ebc9dc", "#9c4a78"),
  YELLOW("#f9f4b3", "#857c00"),
  WHITE("#ffffff", "#222222");

  private final String fill;
  private final String stroke;

  Palette(String fill, String stroke) {
    this.fill = fill;
    this.stroke = stroke;
  }

  static Palette of(Activation activation) {
    return switch (activation) {
      case TANH -> BLUE;
      case RELU -> ORANGE;
      case IDENTITY -> GREY;
      case SIGMOID -> GREEN;
    };
  }

  String fill() {
    return fill;
  }

  String stroke() {
    return stroke;
  }
}
