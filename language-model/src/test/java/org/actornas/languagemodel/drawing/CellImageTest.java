package org.actornas.languagemodel.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.languagemodel.form.Activation;
import org.actornas.languagemodel.form.RecurrentCell;
import org.junit.jupiter.api.Test;

class CellImageTest {
  @Test
  void the_picture_has_the_size_and_the_colours_of_the_svg() {
    RecurrentCell cell = RecurrentCell.of(0, 0, 1, 0, 2, 0, 3);
    BufferedImage image = CellImage.draw(cell).orElseThrow();

    assertThat(CellSvg.draw(cell))
        .contains("width=\"%d\" height=\"%d".formatted(image.getWidth(), image.getHeight()));
    Set<Integer> colours =
        IntStream.range(0, image.getWidth() * image.getHeight())
            .map(i -> image.getRGB(i % image.getWidth(), i / image.getWidth()) & 0xffffff)
            .boxed()
            .collect(Collectors.toSet());
    for (Activation activation : Activation.values()) {
      assertThat(colours).contains(Integer.decode(Palette.of(activation).fill()));
    }
  }
}
