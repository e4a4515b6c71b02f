package org.actornas.languagemodel.inference;

import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.regex.Pattern;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.corpus.TextDecoder;

/** The form in which a model knows accents. Both forms look the same, but have other bytes. */
public enum Accents {
  /** An accent and its letter are one character (NFC). */
  COMPOSED,
  /** An accent is a character of its own (NFD). */
  SEPARATE,
  /** The model has seen both forms, or it reads words, which have their own rules. */
  ANY;

  /**
   * The accents of Latin, Greek, Cyrillic and Japanese letters, and the parts of Korean syllables.
   */
  private static final Pattern MARK =
      Pattern.compile("[\\u0300-\\u036f\\u3099\\u309a\\u1161-\\u11c2]");

  /**
   * The learned tokens stand in for the training text, so that the models of all releases have an
   * answer.
   */
  public static Accents of(Lexicon lexicon) {
    if (!lexicon.reading().isRaw()) {
      return ANY;
    }
    String tokens = new TextDecoder(lexicon).text(lexicon.subwords().orElseThrow().learnedTokens());
    if (Normalizer.isNormalized(tokens, Form.NFC) && !MARK.matcher(tokens).find()) {
      return COMPOSED;
    }
    return Normalizer.isNormalized(tokens, Form.NFD) ? SEPARATE : ANY;
  }

  String applyTo(String text) {
    return switch (this) {
      case COMPOSED -> Normalizer.normalize(text, Form.NFC);
      case SEPARATE -> Normalizer.normalize(text, Form.NFD);
      case ANY -> text;
    };
  }
}
